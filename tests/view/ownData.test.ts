/**
 * In random runs with wipes, learners, unsafe switches and all faults, each member's labels and revision are those of its own
 * store.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { between, createPrng, pick } from '../../src/base/index.ts';
import { DISTURBANCES, drawSteps, END, type PlanStep, START } from '../../src/cli/sim/claims/drawSteps.ts';
import { callAt } from '../../src/cli/sim/claims/fork.ts';
import { drawPlan } from '../../src/cli/sim/claims/moments.ts';
import { currentRevision, getKey } from '../../src/engine/kv/index.ts';
import {
  type Action,
  actInline,
  advanceInline,
  createInlineRun,
  type InlineRun,
  isAtRowBudget,
  leaderInline,
  MILLISECOND,
  ordinalsUpTo,
  packRows,
  plainPut,
  SECOND,
  shuffled,
} from '../../src/sim/index.ts';
import { appliedValue, createFrameBuilder, createRecording, type Frame, project, record } from '../../src/view/index.ts';
import { restoreRecording } from '../../src/view/restoreRecording.ts';
import { memberRevision } from '../../src/view/selectors/storeLag.ts';
import { createTimelineBuilder } from '../../src/view/timelineBuilder.ts';
import { createViewCheckpoint, createViewCheckpointContext, updateViewCheckpoint } from '../../src/view/viewCheckpoint.ts';
import { seedsOf } from '../scale.ts';

const KEYS = ['x', 'y', 'z'];

/**
 * A minority misses some writes. Then all crash, and it starts again with enough wiped members to elect a leader. The others return
 * later.
 */
function drawLoss(seed: number, size: number): PlanStep[] {
  const prng = createPrng(seed, 'loss');
  const members = shuffled(prng, ordinalsUpTo(size));
  const behind = members.slice(0, (size - 1) >> 1);
  const wiped = members.slice(behind.length, (size >> 1) + 1);
  const each = (type: 'crash' | 'wipe' | 'restart' | 'startExisting', group: number[]): Action[] =>
    group.map((member) => ({ type, member }));
  const stages = [
    each('crash', behind),
    [...each('crash', members), ...each('wipe', wiped), ...each('restart', behind)],
    each('startExisting', wiped),
    each('restart', members),
  ];
  const times = [4, 7, 7.5, between(prng, 10, 13)];
  const put = (at: number) => (run: InlineRun) => [
    callAt(run, leaderInline(run) || 1, plainPut(pick(prng, KEYS), `v${at}`), SECOND, 1),
  ];
  return [
    ...stages.map((actions, i) => ({ at: (times[i] ?? 0) * SECOND, actions: () => actions })),
    ...Array.from({ length: 40 }, (_, i) => ({ at: START - SECOND + i * 350 * MILLISECOND, actions: put(i) })),
  ];
}

function shownIn(frame: Frame) {
  const running = frame.members.filter(({ health }) => health === 'up');
  return running.map((member) => [member.ordinal, ...KEYS.map((key) => appliedValue(frame, member, key).value)]);
}

/** @returns whether committed entries were lost */
function checkSeed(seed: number): boolean {
  const { scenario, disturbances } = drawPlan(seed);
  const faults = [...disturbances, seed % 2 === 0 ? 'learner' : (DISTURBANCES[(seed >> 1) % DISTURBANCES.length] ?? 'wipe')];
  const steps = [...drawSteps(seed, scenario.members, faults), ...drawLoss(seed, scenario.members)].sort((a, b) => a.at - b.at);
  const run = createInlineRun(scenario, { maxRows: 100_000 });
  const createBuilder = () => createFrameBuilder(createRecording(scenario.members, scenario));
  const builder = createBuilder();
  const checkpoint = createViewCheckpoint(scenario.members);
  const context = createViewCheckpointContext(checkpoint, scenario, (order) => builder.recording.actions.get(order));
  const moments: [time: number, own: unknown][] = [];
  let hasLoss = false;
  for (const { at, actions } of [...steps, { at: END + 6 * SECOND, actions: () => [] }]) {
    const released = advanceInline(run, Math.max(at, run.kernel.now + 1));
    if (isAtRowBudget(run.kernel)) return hasLoss;
    record(builder.recording, { ...released, rows: packRows(released.rows) }, run.kernel.now);
    updateViewCheckpoint(checkpoint, released, context);
    const frame = project(builder, run.kernel.now - 1);
    const hosts = [...run.hosts].sort(([a], [b]) => a - b);
    const own = hosts.map(([ordinal, { member }]) => [ordinal, ...KEYS.map((key) => getKey(member.kv, key)?.value)]);
    const where = `seed ${seed} at ${frame.time}`;
    expect(shownIn(frame), where).toEqual(own);
    for (const [ordinal, { member }] of hosts) {
      const shown = frame.members[ordinal - 1];
      expect([undefined, currentRevision(member.kv)], where).toContain(shown && memberRevision(frame, shown));
    }
    moments.push([frame.time, own]);
    hasLoss ||= frame.members.some(({ lost }) => lost !== undefined);
    for (const action of actions(run)) actInline(run, action);
  }
  const restored = createBuilder();
  restoreRecording(restored, createTimelineBuilder(scenario.members), checkpoint, run.kernel.journal, run.kernel.now);
  expect(shownIn(project(restored, run.kernel.now - 1)), `seed ${seed}, restored`).toEqual(moments.at(-1)?.[1]);
  for (const [time, own] of moments) expect(shownIn(project(builder, time)), `seed ${seed}, back at ${time}`).toEqual(own);
  return hasLoss;
}

test('each member is labelled with its own data: live, after a rewind and after a checkpoint', () => {
  const seeds = seedsOf(3);
  expect(seeds.filter(checkSeed).length).toBeGreaterThan(seeds.length / 8);
});
