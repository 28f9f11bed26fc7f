/**
 * The search on the Raft paper's cluster, and the verdict "stuck". Known schedule numbers of seed 1 keep it quick.
 *
 * @module-tag long
 */
import { describe, expect, it } from 'vitest';
import { assert } from '../../../src/base/index.ts';
import { checkSavedRun } from '../../../src/cli/sim/checkRunFile.ts';
import { counterexampleSearch } from '../../../src/i18n/en/counterexampleSearch.ts';
import { readRunFile, runOfCounterexample, writeRunFile } from '../../../src/runs/index.ts';
import {
  type Action,
  type Counterexample,
  clusterKindOf,
  linksAmong,
  runSearchTask,
  SECOND,
  type UnsafeSwitch,
} from '../../../src/sim/index.ts';
import { counterexampleOf } from '../../../src/sim/search/counterexample.ts';
import { executeSchedule, executeUntilCommit } from '../../../src/sim/search/execute.ts';
import { drawPaperSchedule } from '../../../src/sim/search/paperSchedule.ts';
import { shrink } from '../../../src/sim/search/shrink.ts';
import { scaled } from '../../scale.ts';

function find(unsafe: readonly UnsafeSwitch[], first: number): Counterexample | undefined {
  const report = runSearchTask({ type: 'batch', unsafe, seed: 1, first, count: 1 }, () => {});
  return report.type === 'batch' ? report.find?.counterexample : undefined;
}

describe('the schedules for the paper’s cluster', () => {
  it('do not depend on the switches', () => {
    const { scenario, steps } = drawPaperSchedule(1, 5, ['keep-vote']);
    expect(clusterKindOf(scenario)).toBe('paper');
    expect({ scenario: { ...scenario, unsafe: undefined }, steps }).toEqual(drawPaperSchedule(1, 5, []));
  });

  it.each([
    ['longest-log-wins', 3, 'leaderCompleteness'],
    ['last-term-only', 81, 'leaderCompleteness'],
    ['never-step-down', 2, 'electionSafety'],
    ['match-from-log-length', 3, 'leaderCompleteness'],
    ['keep-match-index', 91, 'stateMachineSafety'],
    ['obey-old-leader', 376, 'stateMachineSafety'],
    ['append-clears-vote', 128, 'electionSafety'],
    ['count-stale-votes', 318, 'electionSafety'],
  ] as const)('find %s unsafe at schedule %i', (name, schedule, rule) => {
    expect(find([name], schedule)?.violation?.rule).toBe(rule);
  });

  it.each([
    ['strictly-newer-log', 2, 'because their logs are equal'],
    ['keep-vote', 1, 'because each keeps its vote'],
    ['commit-scan-stops', 2, 'because that entry is from an older term'],
    ['term-and-length', 3, 'has the later last term'],
  ] as const)('find %s stuck at schedule %i', (name, schedule, reason) => {
    const stall = find([name], schedule)?.stall;
    expect(stall && counterexampleSearch.stuck(stall)).toContain(reason);
    expect(stall && stall.time - stall.since).toBe(30 * SECOND);
  });

  it.each([[[]], [['next-index-from-1']], [['ignore-rejection-hint']]] as const)('end with a successful put with %j', (unsafe) => {
    for (let schedule = 1; schedule <= scaled(10); schedule++) {
      const execution = executeSchedule(drawPaperSchedule(1, schedule, unsafe));
      expect(counterexampleOf(execution)).toBeUndefined();
      const last = execution.journal.at(-1)?.action;
      expect(last?.type === 'call' && execution.succeededCalls.has(last.call)).toBe(true);
    }
  });
});

describe('a stuck run', () => {
  const scenario = { ...drawPaperSchedule(1, 1, ['strictly-newer-log']).scenario, members: 3 };
  const stallAfter = (...actions: Action[]) =>
    executeUntilCommit(
      scenario,
      actions.map((action, order) => ({ at: 1, order, action })),
    ).stall;

  it('needs a majority that is running and connected', () => {
    const links = linksAmong([1, 2, 3]);
    expect(stallAfter({ type: 'crash', member: 1 })?.members).toEqual([2, 3]);
    expect(stallAfter({ type: 'crash', member: 1 }, { type: 'crash', member: 2 })).toBeUndefined();
    expect(stallAfter({ type: 'cut', cause: 'hand', links })).toBeUndefined();
    expect(stallAfter({ type: 'hold', message: 'MsgVote', links })).toBeUndefined();
  });

  it('counts only if a put succeeds with the rule restored', () => {
    const execution = executeUntilCommit(scenario, []);
    expect(counterexampleOf(execution)?.stall).toBeDefined();
    expect(counterexampleOf({ ...execution, scenario: { ...scenario, latency: 10 * SECOND } })).toBeUndefined();
  });

  it('does not count with an unsafe switch', () => {
    expect(find(['strictly-newer-log', 'never-step-down'], 2)).toBeUndefined();
  });

  it('is shrunk to a run file with its explanation, and without a violation', () => {
    const found = shrink(drawPaperSchedule(1, 1, ['keep-vote']), () => {});
    const read = readRunFile(writeRunFile(runOfCounterexample(found, '', counterexampleSearch.stuck)));
    assert(read.ok, 'the file is valid');
    const { run } = read.value;
    expect(run.journal).toHaveLength(3);
    expect(run.marks).toMatchObject([{ at: run.end, text: expect.stringContaining('refuse each other’s votes') }]);
    expect(checkSavedRun(run).violations).toEqual([]);
  });
});
