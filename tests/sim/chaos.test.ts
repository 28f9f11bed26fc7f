/**
 * A slice of `sim --faults chaos` under all checkers, and the same trace with any pacing.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { runExperiment } from '../../src/cli/sim/executePlan.ts';
import { drawMix, FAULT_KINDS, planRun } from '../../src/cli/sim/randomPlan.ts';
import { checkAction, FAULTS } from '../../src/runs/index.ts';
import { advanceInline, CHAOS_KINDS, createInlineRun, describeViolation, SECOND, traceDigest } from '../../src/sim/index.ts';
import { scaled, seedsOf } from '../scale.ts';

const WORK = { clients: 4, rate: 10 };

test('random mixes of faults break no invariant', () => {
  const kinds = new Set<string>();
  // Together these seeds draw every kind of fault.
  for (const seed of seedsOf(2, [4, 7])) {
    const plan = planRun({ ...drawMix(seed), ...WORK, seed, duration: 15 * SECOND });
    const { violations, counts } = runExperiment(plan);
    expect(violations.map(describeViolation), `npm run sim -- --faults chaos --seed ${seed} --duration 15s`).toEqual([]);
    expect(counts.writesAnswered).toBeGreaterThan(10);
    for (const kind of plan.faults) kinds.add(kind);
  }
  expect([...kinds].sort()).toEqual(CHAOS_KINDS.toSorted());
});

test('chaos draws valid actions of every type that etcd is meant to survive', () => {
  const { journal } = planRun({ seed: 1, members: 5, duration: 600 * SECOND, faults: new Set(FAULT_KINDS), clients: 2, rate: 0 });
  expect(journal.flatMap(({ action }) => checkAction(action) ?? [])).toEqual([]);
  const undrawn = Object.keys(FAULTS).filter((type) => journal.every(({ action }) => action.type !== type));
  const destructive = ['wipe', 'startExisting', 'forceNewCluster', 'restore'];
  // These name a message by its id, which is not known in advance.
  const single = ['dropMessage', 'delayMessage', 'duplicateMessage'];
  expect(undrawn.sort()).toEqual([...destructive, ...single, 'healMessages', 'timeoutFirst', 'workload'].sort());
});

test.each([1, 2])('all faults give the same trace with horizons and one instant at a time: seed %i', (seed) => {
  const duration = scaled(30) * SECOND;
  const { scenario, journal } = planRun({ ...drawMix(seed), ...WORK, seed, duration, faults: new Set(FAULT_KINDS) });
  const [withHorizons, oneByOne] = (['horizons', 'oneByOne'] as const).map((pacing) => {
    const run = createInlineRun(scenario, { journal, pacing });
    advanceInline(run, duration + 3 * SECOND);
    return traceDigest(run.kernel.hash);
  });
  expect(oneByOne).toBe(withHorizons);
});

test('a member writes no snapshot of its own while a newer one from the leader is pending', () => {
  const { violations } = runExperiment(planRun({ ...drawMix(2014), ...WORK, seed: 2014, duration: 60 * SECOND }));
  expect(violations.map(describeViolation)).toEqual([]);
});
