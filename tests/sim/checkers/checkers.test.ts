/** Tests the checkers themselves on hand-made rows: valid ones pass, and each kind of violation is named. */
import { describe, expect, test } from 'vitest';
import {
  checkAgreement,
  checkReleased,
  createInlineRun,
  createMonitor,
  freshScenario,
  MESSAGE_CODE,
  type Monitor,
  makeRow,
  ROLE_CODE,
  ROW_KIND,
  type Row,
  SECOND,
} from '../../../src/sim/index.ts';
import { act, ask, type Cluster, createLedCluster, pass, put as putRequest } from '../support.ts';

function monitorOf(rows: readonly Row[]): Monitor {
  const monitor = createMonitor(createInlineRun(freshScenario(3, 1)));
  checkReleased(monitor, { rows, actions: [], entries: [], changes: [], stores: [], statuses: [], notifications: [], thrown: [] });
  return monitor;
}

/** The invariants that these rows violate in a three-member cluster. */
function brokenBy(rows: readonly Row[]): string[] {
  return [...new Set(monitorOf(rows).findings.violations.map(({ rule }) => rule))];
}

const row = (time: number, kind: keyof typeof ROW_KIND, fields: Partial<Row>) => makeRow(time, ROW_KIND[kind], fields);
const lead = (time: number, a: number, term: number) => row(time, 'role', { a, term, p: ROLE_CODE.StateLeader, q: a, r: a });
const follow = (time: number, a: number, term: number) => row(time, 'role', { a, term, p: ROLE_CODE.StateFollower });
const append = (time: number, a: number, term: number, index: number) => [
  row(time, 'append', { a, term, index, p: 1 }),
  row(time, 'durable', { a, index }),
];
const commit = (time: number, a: number, index: number) => row(time, 'commit', { a, index });
const boots = [1, 2, 3].map((a) => row(0, 'boot', { a }));

/** Member 1 leads term 1; its entry at 1 is on 1 and 2. */
const initialRows = [...boots, ...append(5, 1, 1, 1), lead(5, 1, 1), follow(7, 2, 1), follow(7, 3, 1), ...append(10, 2, 1, 1)];

describe('Raft safety, checked from rows', () => {
  test.each<[string, string[], Row[]]>([
    ['a commit by a majority', [], [...initialRows, commit(20, 1, 1), commit(25, 2, 1), row(26, 'apply', { a: 2, index: 1 })]],
    ['two leaders of one term', ['electionSafety'], [...initialRows, lead(30, 2, 1)]],
    ['a leader of another term', [], [...initialRows, commit(20, 1, 1), lead(30, 2, 2)]],
    [
      'two votes in one term',
      ['oneVote'],
      [...boots, ...[1, 2].map((b) => row(b, 'send', { a: 3, b, term: 4, p: MESSAGE_CODE.voteGranted }))],
    ],
    [
      'two votes in one term, with a crash between them',
      ['oneVote'],
      [
        ...boots,
        lead(1, 3, 4),
        row(2, 'stop', { a: 3 }),
        row(3, 'boot', { a: 3 }),
        row(4, 'send', { a: 3, b: 2, term: 4, p: MESSAGE_CODE.voteGranted }),
      ],
    ],
    [
      'a candidate’s own vote that a crash erased before its fsync',
      [],
      [
        ...boots,
        row(1, 'role', { a: 3, term: 4, q: 3 }),
        row(1, 'send', { a: 3, b: 1, term: 4, p: MESSAGE_CODE.vote }),
        row(2, 'stop', { a: 3 }),
        row(3, 'boot', { a: 3 }),
        row(4, 'role', { a: 3, term: 4, q: 2 }),
        row(5, 'send', { a: 3, b: 2, term: 4, p: MESSAGE_CODE.voteGranted }),
      ],
    ],
    [
      'a leader that cuts its log',
      ['leaderAppendOnly'],
      [...initialRows, row(30, 'truncate', { a: 1, index: 1 }), commit(40, 2, 0)],
    ],
    [
      'a leader that steps down and cuts its log in one instant',
      [],
      [...initialRows, row(30, 'truncate', { a: 1, index: 1 }), follow(30, 1, 2), commit(40, 2, 0)],
    ],
    [
      'logs that agree at an entry and differ before it',
      ['logMatching'],
      [...boots, ...append(1, 1, 1, 1), ...append(2, 1, 2, 2), ...append(3, 2, 2, 1), ...append(4, 2, 2, 2)],
    ],
    ['a leader without what was committed', ['leaderCompleteness'], [...initialRows, commit(20, 1, 1), lead(30, 3, 2)]],
    [
      'a late winner of an old term',
      [],
      [...boots, follow(1, 1, 2), ...append(5, 1, 2, 1), lead(5, 1, 2), ...append(6, 2, 2, 1), commit(20, 1, 1), lead(21, 3, 1)],
    ],
    [
      'two committed entries at one index',
      ['stateMachineSafety'],
      [...initialRows, commit(20, 1, 1), ...append(30, 3, 2, 1), commit(40, 3, 1)],
    ],
    ['a commit of one disk', ['quorumCommit'], [...boots, ...append(5, 1, 1, 1), lead(5, 1, 1), commit(20, 1, 1)]],
    [
      'a commit that is cut off',
      ['committedStays'],
      [...initialRows, commit(20, 1, 1), commit(21, 2, 1), row(30, 'truncate', { a: 2, index: 1 })],
    ],
    [
      'a disk that forgot',
      ['durability'],
      [...initialRows, row(30, 'stop', { a: 2 }), row(40, 'boot', { a: 2 }), follow(41, 2, 1)],
    ],
    [
      'a disk that lost what was not synced',
      [],
      [
        ...initialRows,
        row(29, 'append', { a: 2, term: 1, index: 2, p: 1 }),
        row(30, 'stop', { a: 2 }),
        row(40, 'boot', { a: 2 }),
        row(40, 'append', { a: 2, term: 1, index: 1, p: 1, q: 1 }),
        follow(41, 2, 1),
      ],
    ],
    ['an apply ahead of the commit', ['applyCommitted'], [...initialRows, row(20, 'apply', { a: 2, index: 1 })]],
  ])('%s', (_, expected, rows) => {
    expect(brokenBy(rows)).toEqual(expected);
  });

  test('counts the events that it has seen', () => {
    const { cluster } = monitorOf([
      ...initialRows,
      commit(20, 1, 1),
      row(30, 'truncate', { a: 3, index: 1 }),
      lead(35, 2, 2),
      row(40, 'stop', { a: 1 }),
    ]);
    expect(cluster.seen).toEqual({ elections: 2, crashes: 1, overwritten: 0, committed: 1, lost: 0, snapshots: 0 });
  });
});

describe('replica consistency', () => {
  const membersOf = ({ run }: Cluster) => new Map([...run.hosts].map(([ordinal, { member }]) => [ordinal, member]));
  /** The same cluster, with this value written to it. */
  const reported = (value: string) => {
    const cluster = createLedCluster(3);
    ask(cluster, putRequest('k', value), [1]);
    pass(cluster, 2 * SECOND);
    return cluster;
  };

  test('members agree when idle, and not while one is down', () => {
    const cluster = reported('v');
    const check = () => checkAgreement(membersOf(cluster), 3, 0).map(({ rule }) => rule);
    expect(check()).toEqual([]);
    act(cluster, { type: 'crash', member: 2 });
    pass(cluster, 1);
    expect(check()).toEqual(['agreement']);
  });
});
