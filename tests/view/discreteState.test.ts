/**
 * In random runs with all faults, what the page derives once per discrete state equals what it derives from a new copy of each
 * exact frame, for which nothing is cached. Each selector has its own pass, so that the predicates of one cannot make up for those
 * of another.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { between, createPrng, deepEqual } from '../../src/base/index.ts';
import { drawSteps, END, START } from '../../src/cli/sim/claims/drawSteps.ts';
import { drawPlan } from '../../src/cli/sim/claims/moments.ts';
import { actInline, advanceInline, createInlineRun, isAtRowBudget, SECOND } from '../../src/sim/index.ts';
import { memberView } from '../../src/ui/regions/stage/members/memberView.ts';
import { canServe, modelOf, toleranceOf } from '../../src/view/availability/index.ts';
import { hasExpired, withHeartbeats } from '../../src/view/frame/discreteState.ts';
import {
  dataTable,
  explain,
  type Frame,
  followedRange,
  islandAbility,
  keyInQuestion,
  leaderHeardByOthers,
  logGrid,
  nowOf,
  phaseRowOf,
  recoveryOf,
} from '../../src/view/index.ts';
import { cutOffLeaderOf } from '../../src/view/speed/cutOffLeader.ts';
import { seedsOf } from '../scale.ts';
import { createSceneRun, openInlineRun } from '../ui/inlineRun.ts';
import { pageSentences } from './pageSentences.tsx';

const SELECTORS: Record<string, (frame: Frame) => unknown> = {
  headline: (frame) => explain(frame, { exampleCalls: 0 }),
  key: (frame) => keyInQuestion(frame, false),
  now: (frame) => [nowOf(frame), recoveryOf(frame)],
  log: (frame) => [logGrid(frame, { columns: 4, last: undefined }), followedRange(frame, 3)],
  data: (frame) => dataTable(frame, 3, 'x'),
  stage: (frame) => [
    frame.members.map((member) =>
      memberView(frame, member, { key: 'x', miniColumns: { count: 4, pitch: 25, width: 100 }, shaded: false, roleText: String }),
    ),
    frame.islands.map((island) => islandAbility(frame, island)),
    pageSentences(frame, ['call', 'refusal']),
  ],
  model: (frame) => [
    frame.members.map((member) => canServe(modelOf(frame), member, 'write')),
    toleranceOf(modelOf(frame))?.tolerated,
    cutOffLeaderOf(frame)?.ordinal,
  ],
  heardLeader: (frame) => frame.members.map((member) => leaderHeardByOthers(frame, member)?.ordinal),
  phases: (frame) => [phaseRowOf(frame, 0), explain(frame, { isPlaying: true })],
};

function openRandomRun(seed: number) {
  const { scenario, disturbances } = drawPlan(seed);
  const run = createInlineRun(scenario, { maxRows: 50_000 });
  for (const { at, actions } of [...drawSteps(seed, scenario.members, disturbances), { at: END + SECOND, actions: () => [] }]) {
    advanceInline(run, Math.max(at, run.kernel.now + 1));
    if (isAtRowBudget(run.kernel)) break;
    for (const action of actions(run)) actInline(run, action);
  }
  return openInlineRun(scenario, run.kernel.journal, run.kernel.now);
}

test.each([
  ['heartbeats', 'open', 2 * SECOND, 5_000, 2],
  ['heartbeats to a crashed member', 'stopped', 2.5 * SECOND, 5_000, 2],
  ['an election', 'election', 2.06 * SECOND, 30_000, 8],
] as const)('40 steps of %s have few discrete states', (_, scene, from, step, limit) => {
  const run = createSceneRun(scene);
  const states = new Set<Frame>();
  for (let i = 0; i < 40; i++) {
    run.seek(from + i * step);
    for (const select of Object.values(SELECTORS)) select(run.discreteFrame());
    states.add(run.discreteFrame());
  }
  expect(states.size).toBeLessThanOrEqual(limit);
});

test.each(Object.entries(SELECTORS).map((entry, i) => [...entry, i] as const))('%s', (_, select, offset) => {
  let steps = 0;
  let reused = 0;
  for (const seed of seedsOf(2).map((each) => offset * 1_000 + each - 1)) {
    const run = openRandomRun(seed);
    const prng = createPrng(seed, 'playhead');
    let cached: { frame: Frame; value: unknown } | undefined;
    for (let time = START; time < run.live(); time += between(prng, 0, 200) === 0 ? -50_000 : between(prng, 1, 200) ** 2) {
      run.seek(time);
      steps++;
      if (cached?.frame === run.discreteFrame()) reused++;
      else {
        cached = { frame: run.discreteFrame(), value: select(run.discreteFrame()) };
        if (cached.frame === run.frame()) continue;
      }
      const exact = select({ ...run.frame() });
      if (!deepEqual(cached.value, exact))
        expect(cached.value, `seed ${seed}, from ${cached.frame.time} at ${time}`).toEqual(exact);
    }
    run.dispose();
  }
  expect(reused / steps).toBeGreaterThan(0.5);
});

test.each<[string, (frame: Frame) => unknown]>([
  ['the heartbeats in flight', (frame) => withHeartbeats(frame).flights.length],
  ['a deadline that they postpone', (frame) => hasExpired(frame, (frame.members[1]?.timerFrom ?? 0) + 50_000)],
])('a selector can follow %s', (_, select) => {
  const run = createSceneRun('open');
  const values = new Set<unknown>();
  for (let time = 2 * SECOND; time < 2.3 * SECOND; time += 3_000) {
    run.seek(time);
    expect(select(run.discreteFrame()), `at ${time}`).toBe(select({ ...run.frame() }));
    values.add(select(run.discreteFrame()));
  }
  expect(values.size).toBeGreaterThan(1);
});
