/**
 * The client checkers on unchanged runs: they fire when a rule is switched off, and are silent on legal runs that come close.
 *
 * @module-tag long
 */
import { describe, expect, test } from 'vitest';
import { toId64 } from '../../../../src/base/index.ts';
import { readSession } from '../../../../src/cli/transcript/readSessionFile.ts';
import { playSession } from '../../../../src/cli/transcript/sessionPlayer.ts';
import { loadLabRun } from '../../../../src/lessons/index.ts';
import {
  advanceInline,
  clientHistoryAt,
  createInlineRun,
  type InlineRun,
  MILLISECOND,
  SECOND,
  type UnsafeSwitch,
  withSwitches,
} from '../../../../src/sim/index.ts';
import {
  act,
  ask,
  createLedCluster,
  endOf,
  followersOf,
  healAll,
  isolate,
  leaderOf,
  messagesOf,
  pass,
  watch,
} from '../../support.ts';
import { playRandomRun } from './randomRuns.ts';
import { type CheckResult, check, checkOutput, outputOf, putOf, range, send } from './support.ts';

const LEASE = toId64(7n);
const CORRECT = { violations: [], undecided: 0 };
const ALL = { around: 0, key: '', limit: 100 };

test.each<[UnsafeSwitch, string]>([
  ['local-read', 'linearizability'],
  ['answer-before-commit', 'linearizability'],
  ['lease-read', 'linearizability'],
  ['read-before-first-commit', 'linearizability'],
  ['revoke-without-quorum', 'leaseNeverEarly'],
])('%s breaks %s, and the same actions with the rule restored break nothing', async (name, rule) => {
  const { scenario, journal, end } = (await loadLabRun(name)).run;
  const play = (switches: readonly UnsafeSwitch[]) => {
    const run = createInlineRun(withSwitches(scenario, switches), { journal });
    return checkOutput(run.kernel.scenario, [advanceInline(run, end)]);
  };
  const { rules, checker } = play([name]);
  expect(rules).toEqual([rule]);
  const { conflict } = clientHistoryAt(checker, end, ALL);
  expect(conflict?.operations.map(({ request }) => request.type)).toEqual(
    rule === 'linearizability' ? ['put', 'range'] : undefined,
  );
  expect(clientHistoryAt(checker, conflict?.time ?? 0, ALL).conflict).toBeUndefined();
  expect(play([])).toMatchObject(CORRECT);
});

describe('a lease that expires early by true time', () => {
  test('is no violation if the clock of the leader is fast', () => {
    const cluster = createLedCluster(3);
    const leader = leaderOf(cluster);
    send(cluster, { type: 'leaseGrant', id: LEASE, ttl: 3 }, leader);
    act(cluster, { type: 'clock', member: leader, rate: 4 });
    pass(cluster, 1.5 * SECOND);
    expect(cluster.entries.at(-1)?.value).toBe('leaseRevoke');
    expect(check(cluster)).toMatchObject(CORRECT);
  });

  test('is undecided if a deposed leader acknowledged the keep-alive', () => {
    const cluster = createLedCluster(3, { scenario: { checkQuorum: false } });
    const leader = leaderOf(cluster);
    send(cluster, { type: 'leaseGrant', id: LEASE, ttl: 2 }, leader);
    isolate(cluster, [leader]);
    for (let i = 0; i < 7; i++) {
      send(cluster, { type: 'leaseKeepAlive', id: LEASE }, leader);
      pass(cluster, SECOND);
    }
    expect(check(cluster)).toMatchObject({ violations: [], undecided: 1 });
  });
});

test('a watch that reconnects twice before it has caught up misses nothing', () => {
  const cluster = createLedCluster(5);
  const [first = 0, second = 0, third = 0] = followersOf(cluster);
  const call = ask(cluster, watch('a'), [first, second, third], { timeout: undefined });
  isolate(cluster, [first]);
  for (const key of ['a', 'b']) send(cluster, putOf(key, '1'), third);
  for (const member of [first, second]) {
    act(cluster, { type: 'crash', member });
    pass(cluster, 4 * MILLISECOND);
  }
  send(cluster, putOf('a', '2'), third);
  pass(cluster, 200 * MILLISECOND);
  expect(check(cluster).rules).toEqual([]);
  expect(messagesOf(cluster, call).flatMap(({ events }) => events)).toHaveLength(2);
});

test('a write that is refused for lack of permission changes nothing', () => {
  const cluster = createLedCluster(1);
  send(cluster, { type: 'authUserAdd', name: 'root', password: '', noPassword: true }, 1);
  send(cluster, { type: 'authUserGrantRole', user: 'root', role: 'root' }, 1);
  send(cluster, putOf('a', '1'), 1);
  send(cluster, { type: 'authEnable' }, 1);
  const refused = send(cluster, putOf('a', '2'), 1);
  const { checker, ...result } = check(cluster);
  expect([cluster.entries.at(-1)?.call, checker.model.status]).toEqual([refused, 'current']);
  expect(result).toMatchObject(CORRECT);
  expect(clientHistoryAt(checker, cluster.run.kernel.now, ALL).operations.at(-1)).toMatchObject({
    status: 'failed',
    point: undefined,
  });
});

test('preset logs are executed', () => {
  const log = { terms: [1, 1, 2], term: 2, vote: 0, commit: 1 };
  const cluster = createLedCluster(3, { scenario: { logs: { 1: log, 2: log, 3: { ...log, terms: [1] } } } });
  const read = send(cluster, range('i', { rangeEnd: 'j' }), 3);
  expect(endOf(cluster, read)?.outcome).toMatchObject({ response: { count: 3 } });
  expect(check(cluster)).toMatchObject(CORRECT);
});

test.each([0, 1_000])('a restored store is checked, with its revision raised by %i', (bumpRevision) => {
  const original = createLedCluster(1);
  send(original, { type: 'leaseGrant', id: LEASE, ttl: 2 }, 1);
  for (const request of [putOf('a', '1'), putOf('a', '2'), putOf('b', '3', LEASE)]) send(original, request, 1);
  send(original, { type: 'snapshot' }, 1);
  const snapshot = original.notifications
    .map((item) => (item.type === 'message' && 'blob' in item.response ? item.response.blob : ''))
    .join('');
  const cluster = createLedCluster(3, {
    scenario: { snapshot, restoreOptions: { bumpRevision, markCompacted: bumpRevision > 0 } },
  });
  ask(cluster, watch('a', 2), [1], { timeout: undefined });
  for (const request of [range('a', { revision: 2 }), putOf('a', '4')]) send(cluster, request, 2);
  pass(cluster, 2 * SECOND);
  const read = send(cluster, range('a', { rangeEnd: 'z' }), 3);
  expect(endOf(cluster, read)?.outcome).toMatchObject({ response: { count: 1 } });
  expect(check(cluster)).toMatchObject(CORRECT);
});

test.each(['forceNewCluster', 'wipe'])('an acknowledged write that %s loses is no violation, and checking goes on', (cause) => {
  const cluster = createLedCluster(3);
  const leader = leaderOf(cluster);
  const [behind = 0, other = 0] = followersOf(cluster);
  send(cluster, putOf('a', 'kept'), leader);
  isolate(cluster, [behind]);
  send(cluster, putOf('a', 'lost'), leader);
  for (const member of [leader, other]) act(cluster, { type: 'crash', member });
  healAll(cluster);
  if (cause === 'wipe') for (const type of ['wipe', 'startExisting'] as const) act(cluster, { type, member: other });
  else for (const type of ['crash', 'forceNewCluster'] as const) act(cluster, { type, member: behind });
  pass(cluster, 5 * SECOND);
  const read = send(cluster, range('a'), behind);
  send(cluster, putOf('a', 'new'), behind);
  expect(endOf(cluster, read)?.outcome).toMatchObject({ response: { kvs: [{ value: 'kept' }] } });
  expect(check(cluster)).toMatchObject(CORRECT);
});

describe('the client history', () => {
  const cluster = createLedCluster(3);
  const leader = leaderOf(cluster);
  const [behind = 0] = followersOf(cluster);
  send(cluster, putOf('a', '1'), leader);
  isolate(cluster, [behind]);
  const unknown = send(cluster, putOf('b', '2'), leader, { timeout: 5 * MILLISECOND });
  const write = send(cluster, putOf('a', '3'), leader);
  const stale = send(cluster, range('a', { serializable: true }), behind);
  const read = send(cluster, range('a'), leader);
  const open = send(cluster, putOf('c', '4'), behind);
  const { checker } = check(cluster);
  const { now } = cluster.run.kernel;
  const operationAt = (time: number, call: number) =>
    clientHistoryAt(checker, time, ALL).operations.find((each) => each.call === call);

  test('places each operation between call and return, and an unknown write after its return', () => {
    for (const call of [write, read]) {
      const { called = 0, returned = 0, point } = operationAt(now, call) ?? {};
      expect(point?.revision).toBe(4);
      expect(called < (point?.at ?? 0) && (point?.at ?? 0) < returned).toBe(true);
    }
    const { returned = 0, point, status } = operationAt(now, unknown) ?? {};
    expect([status, point?.revision, (point?.at ?? 0) > returned]).toEqual(['unknown', 3, true]);
    expect(operationAt(returned + 1, unknown)).toMatchObject({ status: 'unknown', point: undefined });
    expect(operationAt(returned, unknown)).toMatchObject({ status: 'open', returned: undefined });
    expect(operationAt(returned, write)).toBeUndefined();
    expect(operationAt(now, open)?.status).toBe('open');
  });

  test('measures a stale serializable read', () => {
    expect(operationAt(now, stale)).toMatchObject({ member: behind, staleness: { revision: 2, newest: 4, missed: write } });
  });

  test('selects a window by time and key', () => {
    const around = operationAt(now, write)?.called ?? 0;
    const page = clientHistoryAt(checker, now, { around, key: '', limit: 2 });
    expect(page).toMatchObject({ operations: [{ call: write }, { call: stale }], earlier: 2, later: 2 });
    expect(clientHistoryAt(checker, now, { around, key: 'b', limit: 2 })).toMatchObject({
      operations: [{ call: unknown }],
      later: 0,
    });
  });
});

test('memory is bounded, and the verdicts do not depend on the advances', () => {
  const cluster = createLedCluster(3);
  ask(cluster, watch('load/1'), [1], { timeout: undefined });
  act(cluster, { type: 'workload', rate: 100, reads: 30, keys: 3 });
  pass(cluster, SECOND);
  send(cluster, range('load/1', { revision: 5 }), 1);
  const { checker, ...result } = checkOutput(cluster.run.kernel.scenario, outputOf(cluster, 7 * MILLISECOND), 20);
  expect(result).toMatchObject({ violations: [], undecided: 1 });
  const { store, entries } = checker.model;
  const sizes = [
    checker.byCall.size,
    checker.acknowledged.writes.size,
    entries.end - entries.start,
    [...store.versions.values()].flat().length,
  ];
  expect(Math.max(...sizes)).toBeLessThan(36);
  expect(check(cluster)).toMatchObject(CORRECT);
});

test.each([1, 2, 3])('random requests under random faults are all decided and correct: seed %i', (seed) => {
  const { findings } = playRandomRun(seed, { seconds: 6 });
  expect(findings.violations).toEqual([]);
  expect([findings.undecided.linearizability.total, findings.undecided.watches.total]).toEqual([0, 0]);
  expect(Math.min(findings.checks.linearizability.total, findings.checks.watches.total)).toBeGreaterThan(30);
});

test('random wipes raise no alarm, even if a wiped member bootstraps a cluster beside a forced one', () => {
  expect(playRandomRun(147, { losesData: true }).findings.violations).toEqual([]);
});

function checkSession(name: string): CheckResult {
  const runs: InlineRun[] = [];
  const file = new URL(`../../../recorded/etcdctl/sessions/${name}.json`, import.meta.url);
  playSession(readSession(file.pathname), (_, run) => runs.push(run));
  return check({ run: runs[0] as InlineRun });
}

test.each(['compaction', 'concurrency', 'negatives', 'nospace', 'put_options'])('the recorded session %s is correct', (name) => {
  const { violations, checker } = checkSession(name);
  expect([violations, checker.model.status]).toEqual([[], 'current']);
});

test("etcd's own members diverge on a write transaction that reads a compacted revision, and then reuse a revision", () => {
  const { rules, checker } = checkSession('random_0203.3');
  expect([rules[0], checker.model.status]).toEqual(['revisionOrder', 'diverged']);
});
