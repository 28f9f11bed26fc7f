/**
 * The row budget ends a run inside an advance, at a time that depends on the run alone.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import {
  type Action,
  advanceInline,
  createInlineRun,
  digestsInline,
  freshScenario,
  isAtRowBudget,
  MAX_RUN_ROWS,
  MILLISECOND,
  type Scenario,
  type SchedulingMode,
  SECOND,
  traceDigest,
} from '../../src/sim/index.ts';
import { enqueue, sortedInbox } from '../../src/sim/kernel/inbox.ts';
import { createKernel, memberOf, type QueuedDelivery } from '../../src/sim/kernel/state.ts';

const WORKLOAD: Action = { type: 'workload', rate: 100, reads: 50, keys: 10 };
const DAY = 86_400 * SECOND;

const RUNS: readonly (readonly [string, Scenario, readonly Action[]])[] = [
  ['an idle cluster', freshScenario(5, 1), []],
  ['a workload', freshScenario(3, 2), [WORKLOAD]],
  ['a single member', freshScenario(1, 3), [WORKLOAD]],
  ['uneven links', { ...freshScenario(3, 4), uneven: { '1>3': SECOND, '2>3': SECOND } }, [WORKLOAD]],
];

test.each(RUNS)(
  '%s ends at the same time however it is advanced, as the run without a budget would be then',
  (_, scenario, actions) => {
    const journal = actions.map((action, order) => ({ at: 2 * SECOND, order, action }));
    for (const maxRows of [700, 1_003, 1_501]) {
      const ended = (stride: number, pacing: SchedulingMode) => {
        const run = createInlineRun(scenario, { journal, maxRows, pacing });
        while (!isAtRowBudget(run.kernel)) advanceInline(run, run.kernel.now + stride);
        return run;
      };
      const whole = ended(DAY, 'horizons');
      const { now, hash } = whole.kernel;
      expect(hash.rows).toBeGreaterThanOrEqual(maxRows);
      expect(hash.rows).toBeLessThan(maxRows + 200);
      expect(advanceInline(whole, DAY).rows).toEqual([]);
      const unlimited = createInlineRun(scenario, { journal });
      advanceInline(unlimited, now);
      for (const run of [ended(7 * MILLISECOND, 'horizons'), ended(SECOND, 'oneByOne'), unlimited])
        expect([run.kernel.now, traceDigest(run.kernel.hash), digestsInline(run)]).toEqual([
          now,
          traceDigest(hash),
          digestsInline(whole),
        ]);
    }
  },
);

test('an inbox that is filled far out of order is read in order, and equal entries keep theirs', () => {
  const member = memberOf(createKernel(freshScenario(1, 1)), 1);
  const entries = Array.from(
    { length: 300 },
    (_, ref) => ({ time: (ref * 37) % 100, source: 1, sequence: 0, ref }) as QueuedDelivery,
  ); // only these are read
  for (const entry of entries) enqueue(member, entry);
  expect(sortedInbox(member)).toEqual(entries.toSorted((a, b) => a.time - b.time));
});

test.each([
  [MAX_RUN_ROWS, true],
  [2 * MAX_RUN_ROWS, false],
])('with a budget of %i, a million rows in one second end the run: %s', (maxRows, isEnded) => {
  const run = createInlineRun(freshScenario(5, 1), { maxRows });
  advanceInline(run, 3.5 * SECOND);
  run.kernel.hash.rows += 1_000_000; // in place of simulating them
  advanceInline(run, 5 * SECOND);
  expect(isAtRowBudget(run.kernel)).toBe(isEnded);
});
