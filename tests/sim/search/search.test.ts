/**
 * The search for counterexamples, and their shrinking.
 *
 * @module-tag long
 */
import { describe, expect, it } from 'vitest';
import { ZERO_ID } from '../../../src/base/index.ts';
import { checkSavedRun } from '../../../src/cli/sim/checkRunFile.ts';
import { DEFAULT_RANGE_OPTIONS } from '../../../src/engine/kv/index.ts';
import type { ApiRequest } from '../../../src/engine/server/index.ts';
import { readRunFile, runOfCounterexample, writeRunFile } from '../../../src/runs/index.ts';
import { type Action, freshScenario, isSupportingRule, runSearchTask, SECOND, withSwitches } from '../../../src/sim/index.ts';
import { counterexampleOf } from '../../../src/sim/search/counterexample.ts';
import { executeJournal, executeSchedule } from '../../../src/sim/search/execute.ts';
import { drawSchedule, type Schedule, type ScheduleStep } from '../../../src/sim/search/schedule.ts';
import { shrink } from '../../../src/sim/search/shrink.ts';
import { multiplyingMessages, STORM_SCENARIO } from '../../multiplyingMessages.ts';
import { scaled } from '../../scale.ts';

const step = (wait: ScheduleStep['wait'], operation: ScheduleStep['operation'], target: ScheduleStep['target']): ScheduleStep => ({
  wait,
  operation,
  target,
  seed: 1,
});

/** A write is acknowledged and lost, among steps that do not matter. */
const LOST_WRITE: Schedule = {
  scenario: withSwitches({ ...freshScenario(5, 1), oneEntry: true }, ['answer-before-commit']),
  steps: [
    step(3 * SECOND, 'put', 'leader'),
    step('answered', 'get', 'follower'),
    step(SECOND / 2, 'isolate', 'leader'),
    step(0, 'put', 'same'),
    step('elected', 'get', 'trigger'),
  ],
};

describe('a schedule', () => {
  it('does not depend on the switches', () => {
    const { scenario, steps } = drawSchedule(1, 5, ['no-fsync', 'no-check-quorum']);
    expect({ scenario: withSwitches(scenario, []), steps }).toEqual(drawSchedule(1, 5, []));
  });

  it('is recorded as a journal that gives the same violation', () => {
    const { scenario, journal, violation, duration } = executeSchedule(LOST_WRITE);
    expect(violation?.rule).toBe('lostWrite');
    expect(executeJournal(scenario, journal, duration).violation).toEqual(violation);
  });
});

describe('the search', () => {
  it('finds nothing without a switch', () => {
    const report = runSearchTask({ type: 'batch', unsafe: [], seed: 1, first: 1, count: scaled(8) }, () => {});
    expect(report).toMatchObject({ tries: scaled(8), find: undefined });
  });

  it('does not blame a switch for a violation that etcd has without it', () => {
    // In etcd 3.6, only the member that received a txn runs its ranges, so the others apply a txn that failed there.
    const put = {
      type: 'put',
      key: 'x',
      value: '1',
      lease: ZERO_ID,
      prevKv: false,
      ignoreValue: false,
      ignoreLease: false,
    } as const;
    const request: ApiRequest = {
      type: 'txn',
      compare: [],
      success: [put, { type: 'range', key: 'x', rangeEnd: '', serializable: false, ...DEFAULT_RANGE_OPTIONS, revision: 99 }],
      failure: [],
    };
    const action: Action = {
      type: 'call',
      client: 1,
      call: 1,
      endpoints: [1],
      request,
      timeout: SECOND,
      requireLeader: false,
      text: '',
    };
    const scenario = withSwitches(freshScenario(3, 1), ['forget-vote']);
    const execution = executeJournal(scenario, [{ at: 3 * SECOND, order: 0, action }], 4 * SECOND);
    expect(execution.violation?.rule).toBe('replicaAgreement');
    expect(counterexampleOf(execution)).toBeUndefined();
  });

  it('continues past a commit without a majority until an invariant is violated', () => {
    const scenario = withSwitches(freshScenario(4, 1), ['half-is-quorum']);
    const { violation } = executeSchedule({
      scenario,
      steps: [step(3 * SECOND, 'partition', 'leader'), step(0, 'put', 'same'), step(4 * SECOND, 'put', 'leader')],
    });
    expect(violation && isSupportingRule(violation.rule)).toBe(false);
  });
});

describe('the row budget', () => {
  it('ends a schedule whose messages multiply, and its batch goes on', () => {
    expect(executeSchedule(drawSchedule(881_001, 425, ['always-truncate']))).toMatchObject({
      isCutShort: true,
      violation: undefined,
    });
    const report = runSearchTask({ type: 'batch', unsafe: ['always-truncate'], seed: 881_001, first: 425, count: 2 }, () => {});
    expect(report).toMatchObject({ tries: 2, find: undefined });
  });

  it.each([100, 20])('ends a journal without a switch that duplicates %i percent', (percent) => {
    const { isCutShort, duration } = executeJournal(STORM_SCENARIO, multiplyingMessages(2 * SECOND, percent), 60 * SECOND);
    expect([isCutShort, duration < 4 * SECOND]).toEqual([true, true]);
  });

  it('accepts no counterexample if it ends the run with the rules restored', () => {
    const { violation } = executeSchedule(LOST_WRITE);
    const scenario = withSwitches(STORM_SCENARIO, ['forget-vote']);
    const execution = {
      scenario,
      journal: [],
      duration: 0,
      violation,
      stall: undefined,
      succeededCalls: new Set<number>(),
      isCutShort: false,
    };
    expect(counterexampleOf(execution)).toBeDefined();
    expect(counterexampleOf({ ...execution, journal: multiplyingMessages(2 * SECOND, 100) })).toBeUndefined();
  });
});

describe('shrinking', () => {
  it('leaves a short, readable run file that violates only with its switch', () => {
    const found = shrink(LOST_WRITE, () => {});
    const { oneEntry, members } = found.scenario;
    expect({ oneEntry, members }).toEqual({ oneEntry: undefined, members: 3 });
    expect(found.journal).toHaveLength(2);
    expect(found.journal.find(({ action }) => action.type === 'call')?.action).toMatchObject({ call: 1, text: 'put x 1' });
    expect(found.journal.every(({ at }) => at % 1_000 === 0 && at < 3 * SECOND)).toBe(true);

    const read = readRunFile(writeRunFile(runOfCounterexample(found, '', String)));
    if (!read.ok) throw new Error(JSON.stringify(read.error));
    const { run } = read.value;
    expect(checkSavedRun(run).violations).toContainEqual(found.violation);
    expect(checkSavedRun({ ...run, scenario: withSwitches(run.scenario, []) }).violations).toEqual([]);
  });
});
