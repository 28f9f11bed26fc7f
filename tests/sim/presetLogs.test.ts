/**
 * Clusters that start with the logs of Figures 7 and 8 of the Raft paper on disk. The engine must repair them. The checkers must
 * accept the preset state and still detect violations against it.
 */
import { describe, expect, it } from 'vitest';
import { advanceAndCheck, finishRun, observe } from '../../src/cli/sim/checkedRun.ts';
import { raftLastIndex, raftTermAt } from '../../src/engine/raft/index.ts';
import {
  type Action,
  areLogsPossible,
  createInlineRun,
  freshScenario,
  type InlineRun,
  type JournalEntry,
  MILLISECOND,
  type PresetLog,
  type Scenario,
  SECOND,
  type UnsafeSwitch,
  withSwitches,
} from '../../src/sim/index.ts';

function logOf(terms: string, more: Partial<PresetLog> = {}): PresetLog {
  const all = [...terms].map(Number);
  return { terms: all, term: Math.max(...all), vote: 0, commit: 1, ...more };
}

function termsOf(run: InlineRun): readonly string[] {
  return [...run.hosts.values()].map(({ member: { raft } }) =>
    Array.from({ length: raftLastIndex(raft) }, (_, i) => raftTermAt(raft, i + 1)).join(''),
  );
}

const FIGURE_7 = ['1114455666', '111445566', '1114', '11144556666', '111445566677', '1114444', '11122233333'];
const figure7: Scenario = {
  ...freshScenario(7, 1),
  electionTimeouts: { 1: [10], 2: [19], 3: [19], 4: [19], 5: [19], 6: [19], 7: [19] },
  logs: Object.fromEntries(FIGURE_7.map((terms, i) => [i + 1, logOf(terms, { term: 7, commit: 3 })])),
};

it('Figure 7: one leader makes all logs like its own', { tags: 'long' }, () => {
  const run = createInlineRun(figure7);
  const observed = observe(run);
  advanceAndCheck(observed, 6 * SECOND);
  expect(termsOf(run)).toEqual(FIGURE_7.map(() => '11144556668'));
  expect(finishRun(observed, 1, [1, 2, 3, 4, 5, 6, 7])).toMatchObject({ violations: [], thrown: [] });
});

describe('Figure 8', () => {
  const scenario: Scenario = {
    ...freshScenario(5, 1),
    jitter: 0,
    oneEntry: true,
    electionTimeouts: { 1: [10], 2: [30], 3: [30], 4: [30], 5: [10] },
    logs: {
      1: logOf('12', { vote: 1 }),
      2: logOf('12', { vote: 1 }),
      3: logOf('1', { term: 3, vote: 5 }),
      4: logOf('1', { term: 3, vote: 5 }),
      5: logOf('13', { vote: 5 }),
    },
  };
  const links = [2, 3, 4, 5].flatMap((other) => [[1, other] as const, [other, 1] as const]);
  /** n1 copies entry 2 to n3 and dies before its own first entry gets there; then n5 comes back. */
  const script: readonly (readonly [ms: number, Action])[] = [
    [1, { type: 'crash', member: 5 }],
    [1, { type: 'crash', member: 4 }],
    [2_013, { type: 'cut', cause: 'isolate:1', links }],
    [2_013, { type: 'crash', member: 1 }],
    [2_100, { type: 'restart', member: 5 }],
    [2_100, { type: 'restart', member: 4 }],
    [9_000, { type: 'heal', cause: 'all', links }],
    [9_000, { type: 'restart', member: 1 }],
  ];
  const journal = script.map(([ms, action], order): JournalEntry => ({ at: ms * MILLISECOND, order, action }));

  const playScript = (...unsafe: UnsafeSwitch[]) => {
    const run = createInlineRun(withSwitches(scenario, unsafe), { journal });
    const observed = observe(run);
    advanceAndCheck(observed, 2_012 * MILLISECOND + 1);
    const onMajority = termsOf(run);
    advanceAndCheck(observed, 14 * SECOND);
    return { onMajority, broken: observed.monitor.findings.violations.map(({ rule }) => rule), after: termsOf(run) };
  };

  it('an entry on a majority is replaced, and no invariant is violated', { tags: 'long' }, () => {
    const { onMajority, broken, after } = playScript();
    expect(onMajority).toEqual(['124', '124', '12']);
    expect(after).toEqual(Array(5).fill('135'));
    expect(broken).toEqual([]);
  });

  it('treating it as committed is caught', { tags: 'long' }, () => {
    const { broken } = playScript('commit-old-term-entries');
    expect(broken).toContain('leaderCompleteness');
  });
});

it.each<[string, Partial<Scenario>]>([
  ['terms that fall', { logs: { 1: logOf('121') } }],
  ['one entry with two pasts', { logs: { 1: logOf('113'), 2: logOf('123') } }],
  ['two entries committed at one index', { logs: { 1: logOf('12', { commit: 2 }), 2: logOf('13', { commit: 2 }) } }],
  ['an entry of a term that the member does not know', { logs: { 1: logOf('12', { term: 1 }) } }],
  ['more committed than there is', { logs: { 1: logOf('1', { commit: 2 }) } }],
  ['a member too many', { logs: { 4: logOf('1') } }],
  ['a log that begins with members', { logs: { 1: logOf('1') }, boot: 'etcd' }],
])('rejects impossible logs: %s', (_, differences) => {
  expect(areLogsPossible({ ...freshScenario(3, 1), logs: { 1: logOf('12') } })).toBe(true);
  expect(areLogsPossible({ ...freshScenario(3, 1), ...differences })).toBe(false);
});
