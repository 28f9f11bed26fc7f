/**
 * The monitor on real runs: each checker fires on a broken run with its two facts, and is silent on the nearest legal one.
 *
 * @module-tag long
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Id64 } from '../../../src/base/index.ts';
import { snapshotFileId, type TxnOperation } from '../../../src/engine/server/index.ts';
import { RETAINED_ENTRIES } from '../../../src/sim/checkers/clusterModel.ts';
import { count, countBefore, createFindings } from '../../../src/sim/checkers/findings.ts';
import {
  type Action,
  actInline,
  advanceInline,
  type CheckedInvariant,
  checkReleased,
  createHistory,
  createInlineRun,
  createMonitor,
  eventLogOf,
  invariantReport,
  makeRow,
  ROW_KIND,
  replayHistory,
  runAt,
  type Scenario,
  SECOND,
  type UnsafeSwitch,
  writesAfterSnapshot,
} from '../../../src/sim/index.ts';
import { get, put } from '../support.ts';
import {
  crash,
  isolate,
  journalOf,
  POWER_CUT,
  play,
  rejoin,
  restart,
  type Script,
  scenarioWith,
  send,
  wipe,
  write,
} from './monitoredRun.ts';

const x = (value: string) => ({ kind: 'put', key: 'x', value });

/** n2 and n3 campaign at once, and each gets a write. */
const TWO_CANDIDATES: Script = [
  [0.5, crash(1), { type: 'electionTimeout', members: [2, 3] }],
  [0.7, write(2, 'x', 'A'), write(3, 'x', 'B')],
];
/** n3 has missed a write, and campaigns when n1 has crashed. */
const STALE_CANDIDATE: Script = [
  [2, isolate(3), write(1, 'x', '1')],
  [2.2, crash(1), crash(2), restart(2), rejoin(3)],
  [2.3, { type: 'electionTimeout', members: [3] }],
];
const ISOLATED_LEADER: Script = [[2, isolate(1), write(1, 'x', '1')]];
const RESTART: Script = [
  [2, write(1, 'x', '1')],
  [2.5, crash(2), restart(2)],
];

describe.each<[CheckedInvariant, UnsafeSwitch, Script, object[], Partial<Scenario>?]>([
  [
    'electionSafety',
    'count-only-own-vote',
    TWO_CANDIDATES,
    [
      { type: 'elected', term: 1 },
      { type: 'elected', term: 1 },
    ],
  ],
  [
    'logMatching',
    'count-only-own-vote',
    TWO_CANDIDATES,
    [
      { type: 'logged', member: 2, entry: { index: 2, term: 1, ...x('A') } },
      { type: 'logged', member: 3, entry: { index: 2, term: 1, ...x('B') } },
    ],
  ],
  [
    'leaderCompleteness',
    'skip-up-to-date-check',
    STALE_CANDIDATE,
    [
      { type: 'committed', member: 1, entry: { index: 2, ...x('1') } },
      { type: 'leaderLacks', member: 3, term: 2, index: 2 },
    ],
  ],
  [
    'stateMachineSafety',
    'no-fsync',
    POWER_CUT,
    [
      { type: 'committed', member: 1, entry: { index: 2, ...x('1') } },
      { type: 'committed', entry: { index: 2, term: 2, kind: 'noop' } },
    ],
  ],
  [
    'durability',
    'no-fsync',
    POWER_CUT,
    [
      { type: 'synced', member: 2, index: 2 },
      { type: 'restartedWithout', member: 2, index: 2 },
    ],
  ],
  ['lostWrite', 'no-fsync', POWER_CUT, [{ type: 'acknowledged', call: 1, client: 1, entry: x('1') }, { type: 'committed' }]],
  [
    'lostWrite',
    'answer-before-commit',
    ISOLATED_LEADER,
    [
      { type: 'acknowledged', call: 1 },
      { type: 'committed', member: 2 },
    ],
  ],
  ['quorumCommit', 'half-is-quorum', [], [{ type: 'copies', holders: [1], voters: 2 }, { type: 'committed' }], { members: 2 }],
  [
    'replicaAgreement',
    'applied-index-without-data',
    RESTART,
    [
      { type: 'store', member: 1, index: 2, store: { revision: 2, changes: [{ key: 'x', value: '1' }] } },
      { type: 'store', member: 2, index: 2, store: { revision: 1, changes: [] } },
    ],
  ],
])('%s with %s', (rule, name, script, facts, overrides) => {
  const scenario = scenarioWith([name], overrides);

  test('is violated at an event that the inspector finds, however the run is cut into advances', () => {
    const { violations } = play(scenario, script, 6);
    const violation = violations.find((each) => each.rule === rule);
    expect(violation?.facts).toMatchObject(facts);
    expect(violation?.time).toBe(violation?.facts?.[1].time);
    expect(play(scenario, script, 6, 7_001).violations).toEqual(violations);
    const history = createHistory(scenario);
    replayHistory(history, journalOf(script), 6 * SECOND);
    for (const { event, time } of violation?.facts ?? []) expect(eventLogOf(history).get(event)?.at).toBe(time);
  });

  test('holds with the rule restored', () => {
    const { violations, report } = play(scenarioWith([], overrides), script, 6);
    expect(violations).toEqual([]);
    expect(report.invariants.filter(({ undecided }) => undecided > 0)).toEqual([]);
  });
});

test('replicas diverge as in etcd 3.6 if a transaction writes and its read fails', () => {
  const txn = (revision: number): Script => {
    const success = [put('x', '1'), get('x', { revision })] as TxnOperation[];
    return [[2, send(1, { type: 'txn', compare: [], success, failure: [] })]];
  };
  expect(play(scenarioWith(), txn(9), 3).violations[0]).toMatchObject({ rule: 'replicaAgreement', index: 2 });
  expect(play(scenarioWith(), txn(0), 3).violations).toEqual([]);
});

test('a store that lacks a lease differs, although its keys do not', () => {
  const grant = send(1, { type: 'leaseGrant', id: '0000000000000001' as Id64, ttl: 60 });
  const run = createInlineRun(scenarioWith(), { journal: journalOf([[2, grant]]) });
  const monitor = createMonitor(run);
  checkReleased(monitor, advanceInline(run, 3 * SECOND));
  run.hosts.get(2)?.member.leases.byId.clear();
  actInline(run, { ...write(1, 'x', '1'), call: 2 } as Action);
  checkReleased(monitor, advanceInline(run, 4 * SECOND));
  expect(monitor.findings.violations[0]?.facts).toMatchObject([
    { store: { leaseCount: 1 } },
    { member: 2, store: { leaseCount: 0 } },
  ]);
});

test('after a violation the checks go on, and report a member only once', () => {
  const writes = Array.from({ length: 30 }, (_, i) => [3 + i / 100, write(1, 'x', `${i}`)] as const);
  const { report } = play(scenarioWith(['applied-index-without-data']), [...RESTART, ...writes], 4);
  const status = report.invariants.find(({ invariant }) => invariant === 'replicaAgreement');
  expect(status?.violations.filter(({ facts }) => facts?.[1].member === 2)).toHaveLength(1);
  expect(status?.checks).toBeGreaterThan(90);
});

test('a panic has its message, and is no bug in an unsafe run', () => {
  const script: Script = [
    [2, isolate(3), write(1, 'x', '1')],
    [2.2, rejoin(3)],
  ];
  const { report } = play(scenarioWith(['raw-heartbeat-commit']), script, 3);
  expect(report.panics).toMatchObject([
    { member: 3, isBug: false, message: expect.stringContaining('tocommit(2) is out of range') },
  ]);
});

describe('a new baseline', () => {
  const lostWrite = { fromIndex: 2, writeCount: 1, writes: [{ call: 1, entry: x('1') }] };
  const start: Script = [[3, isolate(3), write(1, 'x', '1')]];
  const join = (member: number): Action => ({ type: 'startExisting', member });
  const force: Action = { type: 'forceNewCluster', member: 3 };

  test.each<[string, Script, object[]]>([
    [
      'a wipe that loses nothing',
      [[3.2, crash(2), wipe(2), rejoin(3)]],
      [{ cause: 'wipe', member: 2, loss: undefined, event: { id: 'action:3' } }],
    ],
    [
      'a wipe that loses a write',
      [[3.2, crash(1), crash(2), wipe(2), restart(2), rejoin(3)]],
      [{ loss: undefined }, { cause: 'wipe', member: 2, loss: lostWrite }],
    ],
    [
      'a cluster forced from a stale member',
      [[3.2, crash(1), crash(2), crash(3), force]],
      [{ cause: 'forceNewCluster', member: 3, loss: lostWrite }],
    ],
    [
      'a wipe of all members',
      [[3.2, rejoin(3), ...[1, 2, 3].map(crash), ...[1, 2, 3].map(wipe), restart(1), ...[2, 3].map(join)]],
      [{}, {}, {}, { cause: 'wipe', loss: { fromIndex: 1, entryCount: 2, writeCount: 1 } }],
    ],
  ])('after %s', (_, script, baselines) => {
    const { violations, report, monitor } = play(scenarioWith(), [...start, ...script, [7, write(3, 'y', '2')]], 8);
    expect(violations).toEqual([]);
    expect(report.baselines).toMatchObject(baselines);
    expect([...monitor.cluster.acknowledged.values()].at(-1)).toMatchObject({ call: 2 });
  });

  test('a second bootstrap next to a forced cluster violates nothing', () => {
    const script: Script = [
      [2, write(3, 'x', '1')],
      [3, ...[1, 2, 3].map(crash), force, wipe(1), wipe(2), isolate(3), restart(1), restart(2)],
      [6, write(3, 'x', '2')],
      [6.5, write(1, 'x', '3')],
    ];
    const { violations, monitor } = play(scenarioWith(), script, 7);
    expect([violations, monitor.cluster.isMixed]).toEqual([[], true]);
  });

  test('does not hide a later violation', () => {
    const script: Script = [
      ...start,
      [3.2, crash(1), crash(2), crash(3), force],
      [6, write(3, 'y', '2')],
      [6.5, crash(3), restart(3)],
    ];
    const { violations } = play(scenarioWith(['applied-index-without-data']), script, 8);
    expect(violations[0]).toMatchObject({ rule: 'replicaAgreement', time: 6.5 * SECOND });
  });

  test('after a restore', () => {
    const snapshot = readFileSync('tests/released/recorded/fed9a07/store.snapshot', 'latin1');
    const { violations, report } = play(scenarioWith([], { boot: 'etcd', snapshot }), RESTART, 4);
    expect(violations).toEqual([]);
    expect(report.baselines).toMatchObject([{ cause: 'restore', revision: 8 }]);
  });
});

test('the acknowledged writes after a snapshot are known to the run that saved it', () => {
  const named = (key: string): Action => ({ ...send(1, put(key, '1')), text: `put ${key} 1` }) as Action; // it is a call
  const script: Script = [
    [2, named('kept')],
    [2.1, send(1, { type: 'snapshot' })],
    [2.2, named('lost')],
    [2.3, isolate(1), named('unacknowledged')],
  ];
  const run = createInlineRun(scenarioWith(), { journal: journalOf(script) });
  const monitor = createMonitor(run);
  const released = advanceInline(run, 3 * SECOND);
  checkReleased(monitor, released);
  const chunks = released.notifications.map((item) =>
    item.type === 'message' && 'blob' in item.response ? item.response.blob : '',
  );
  const fileId = snapshotFileId(chunks.join(''));
  expect(writesAfterSnapshot(monitor.clients, 3 * SECOND, fileId)).toEqual({ count: 1, first: ['put lost 1'] });
  expect(writesAfterSnapshot(monitor.clients, 2.2 * SECOND, fileId)).toEqual({ count: 0, first: [] });
  expect(writesAfterSnapshot(monitor.clients, 3 * SECOND, '00000000')).toBeUndefined();
});

test('with answer-before-commit, only a leader acknowledges a write that cannot commit', () => {
  const acknowledgedAt = (member: number) => {
    const script: Script = [[2, isolate(1), isolate(2), write(member, 'x', '1')]];
    return play(scenarioWith(['answer-before-commit']), script, 3).monitor.clients.acknowledged.writes.size;
  };
  expect([1, 2].map(acknowledgedAt)).toEqual([1, 0]);
});

test('availability is measured at any time, and violates nothing', () => {
  const script: Script = [
    [2, crash(1), crash(2)],
    [2.5, write(3, 'x', '1')],
    [3, restart(2)],
  ];
  const { monitor, violations, report } = play(scenarioWith(), script, 7);
  const history = createHistory(scenarioWith());
  replayHistory(history, journalOf(script), 7 * SECOND);
  const at = (seconds: number) => invariantReport(monitor, runAt(history, seconds * SECOND));
  expect(violations).toEqual([]);
  expect(at(1.9).availability).toMatchObject({ leaderlessFor: undefined, oldestWaiting: undefined });
  expect(at(3.25).availability).toMatchObject({ leaderlessFor: 1.25 * SECOND, oldestWaiting: { call: 1, since: 2.5 * SECOND } });
  expect(report.availability.leaderlessFor).toBeUndefined();
  expect(report.availability.leaderlessLongest).toBeGreaterThan(1.25 * SECOND);
  expect([at(0.5), at(1.9), report].map(({ invariants }) => invariants[0]?.checks)).toEqual([0, 1, 2]);
});

test('the model of a long log is bounded', () => {
  const monitor = createMonitor(createInlineRun(scenarioWith()));
  const rows = [makeRow(0, ROW_KIND.boot, { a: 1 })];
  for (let index = 100; index <= 4 * RETAINED_ENTRIES; index += 100) {
    rows.push(makeRow(index, ROW_KIND.append, { a: 1, term: 1, index: index - 99, p: 100 }));
    rows.push(makeRow(index, ROW_KIND.commit, { a: 1, index }), makeRow(index, ROW_KIND.apply, { a: 1, index, p: 1 }));
  }
  checkReleased(monitor, { rows, actions: [], entries: [], changes: [], stores: [], statuses: [], notifications: [], thrown: [] });
  const { members, committed, applied } = monitor.cluster;
  for (const list of [members[0]?.log, committed, applied]) expect(list?.start).toBeGreaterThan(2.5 * RETAINED_ENTRIES);
  expect(monitor.findings.violations).toEqual([]);
});

test('the counts of a long run are bounded, and close for every past time', () => {
  const series = createFindings().checks.logMatching;
  for (let time = 0; time < 100_000; time++) count(series, time);
  expect(series.times.length).toBeLessThanOrEqual(8_192);
  expect(countBefore(series, 100_000)).toBe(100_000);
  expect(50_000 - countBefore(series, 50_000)).toSatisfy((missing: number) => missing >= 0 && missing < 100);
});
