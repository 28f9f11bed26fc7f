/**
 * The lower bound of a run's rows holds, refuses runs far above the budget, and leaves room for a class.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { fail, ok } from '../../src/base/index.ts';
import { minRows, readRunFile, type SavedRun, withinRowBudget } from '../../src/runs/index.ts';
import { advanceInline, createInlineRun, MAX_RUN_ROWS, SECOND } from '../../src/sim/index.ts';

function runOf(fields: object): SavedRun {
  const read = readRunFile(JSON.stringify({ format: 'etcdscope run 2', ...fields }));
  if (!read.ok) throw new Error(JSON.stringify(read.error));
  return read.value.run;
}

/** The simulated rows per second from 40 s on, and those of the lower bound. */
function ratesOf(fields: object): { readonly simulated: number; readonly bound: number } {
  const saved = runOf(fields);
  const run = createInlineRun(saved.scenario, { journal: saved.journal });
  advanceInline(run, 40 * SECOND);
  const before = run.kernel.hash.rows;
  advanceInline(run, 42 * SECOND);
  return {
    simulated: (run.kernel.hash.rows - before) / 2,
    bound: (minRows(saved, 200 * SECOND) - minRows(saved, 100 * SECOND)) / 100,
  };
}

const PUTS = { at: 37, workload: 100, reads: 0 };
const stop = (member: number) => ({ at: 3, stop: member });

test.each([
  ['one member', { members: 1 }, [PUTS]],
  ['the slowest links and disks that count as ordinary', { members: 5, latency: 0.05, jitter: 0.005, diskSync: 0.005 }, [PUTS]],
  ['reads', { members: 2 }, [{ ...PUTS, reads: 100 }]],
  ['a minority stopped', {}, [stop(1), stop(2), PUTS]],
  ['a majority stopped', { members: 3 }, [stop(1), stop(2), PUTS]],
  ['every member stopped', { members: 1 }, [stop(1), PUTS]],
  ['every link cut', { members: 3 }, [{ at: 3, cut: '1-2,3' }, { at: 3, cut: '2-3' }, PUTS]],
  ['a healed cut', { members: 3 }, [{ at: 3, cut: '1-2,3' }, { at: 5, heal: 'all' }, PUTS]],
  ['lost messages', { members: 3 }, [{ at: 3, loss: '1,2-3', percent: 100 }, { at: 3, loss: '1-2', percent: 100 }, PUTS]],
  ['slow disks', { members: 3, diskSync: 0.5 }, [PUTS]],
  ['a full store', { members: 3, quotaBytes: 1 }, [PUTS]],
  ['a workload that was stopped', { members: 3 }, [PUTS, { at: 38, workload: 0 }]],
])('the bound holds with %s', (_, scenario, journal) => {
  const { simulated, bound } = ratesOf({ scenario, journal });
  expect(bound).toBeGreaterThan(0);
  expect(bound).toBeLessThanOrEqual(simulated);
});

test('five members fit 30 minutes of 100 puts a second, and three idle hours', () => {
  expect(ratesOf({ journal: [PUTS] }).simulated * 30 * 60).toBeLessThan(MAX_RUN_ROWS);
  expect(ratesOf({}).simulated * 3 * 3_600).toBeLessThan(MAX_RUN_ROWS);
});

test.each([
  ['a day of workload', { journal: [{ at: 1, workload: 100 }], end: 86_400 }, false],
  ['two hours of workload', { journal: [{ at: 1, workload: 100 }], end: 7_200 }, false],
  ['a day of workload without a quorum', { journal: [stop(1), stop(2), stop(3), PUTS], end: 86_400 }, false],
  ['an idle day of nine members', { scenario: { members: 9 }, end: 86_400 }, false],
  ['half an hour of workload', { journal: [{ at: 1, workload: 100 }], end: 1_800 }, true],
  ['an idle day of three members', { scenario: { members: 3 }, end: 86_400 }, true],
  ['a day of a stopped cluster', { journal: [1, 2, 3, 4, 5].map(stop), end: 86_400 }, true],
])('%s', (_, fields, isAccepted) => {
  const read = ok({ run: runOf(fields) });
  expect(withinRowBudget(read)).toEqual(isAccepted ? read : fail({ code: 'rows', most: MAX_RUN_ROWS }));
});
