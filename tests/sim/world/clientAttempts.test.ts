/**
 * Failed attempts are reported as etcd's client library logs them. The sequences were observed with a real etcdctl 3.6.14: members
 * killed or stopped, with one endpoint and with two.
 */
import { expect, test } from 'vitest';
import { ZERO_ID } from '../../../src/base/index.ts';
import type { UnaryRequest } from '../../../src/engine/server/index.ts';
import { MILLISECOND, ROW_KIND, SECOND } from '../../../src/sim/index.ts';
import {
  act,
  ask,
  type Cluster,
  createLedCluster,
  endOf,
  followersOf,
  get,
  isolate,
  leaderOf,
  pass,
  put,
  watch,
} from '../support.ts';

const attempts = (cluster: Cluster, call: number) =>
  cluster.notifications.flatMap((item) =>
    item.type === 'failed' && item.call === call ? [`${item.attempt} n${item.peer} ${item.error.code}`] : [],
  );

const crash = (cluster: Cluster, member: number) => act(cluster, { type: 'crash', member });
const grant: UnaryRequest = { type: 'leaseGrant', id: ZERO_ID, ttl: 60 };

/** A follower whose leader and peers are gone, and those other members. */
function isolatedMember(): { readonly cluster: Cluster; readonly member: number } {
  const cluster = createLedCluster(3);
  const [member = 0] = followersOf(cluster);
  for (const other of [1, 2, 3]) if (other !== member) crash(cluster, other);
  return { cluster, member };
}

test('a read without quorum is retried after each error, until its deadline', () => {
  const { cluster, member } = isolatedMember();
  const call = ask(cluster, get('k'), [member], { timeout: 16 * SECOND });
  pass(cluster, 8 * SECOND);
  expect(attempts(cluster, call)).toEqual([`0 n${member} timeout`]); // reported as it happens
  pass(cluster, 9 * SECOND);
  expect(attempts(cluster, call)).toEqual([`0 n${member} timeout`, `1 n${member} timeout`, `2 n${member} deadlineExceeded`]);
  expect(endOf(cluster, call)?.outcome.type).toBe('timeout');
});

test('a put is not retried, but a lease grant is', () => {
  const { cluster, member } = isolatedMember();
  const write = ask(cluster, put('k', 'v'), [member], { timeout: 16 * SECOND });
  const lease = ask(cluster, grant, [member], { timeout: undefined });
  pass(cluster, 16 * SECOND);
  expect(attempts(cluster, write)).toEqual([`0 n${member} timeout`]);
  expect(endOf(cluster, write)?.outcome).toEqual({ type: 'error', error: { code: 'timeout' } });
  expect(attempts(cluster, lease)).toEqual([`0 n${member} timeout`, `1 n${member} deadlineExceeded`]);
});

test('a learner costs one attempt, even for a write, if there is another endpoint; otherwise the call fails', {
  tags: 'long',
}, () => {
  const cluster = createLedCluster(3, { scenario: { boot: 'etcd' } });
  pass(cluster, 3 * SECOND);
  const leader = leaderOf(cluster);
  const member = { type: 'memberAdd', peerUrls: ['http://n4:2380'], isLearner: true } as const;
  ask(cluster, member, [leader]);
  pass(cluster, SECOND);
  act(cluster, { type: 'restart', member: 4 });
  pass(cluster, 4 * SECOND);
  for (const request of [put('k', 'v'), get('k'), grant]) {
    const call = ask(cluster, request, [4, leader]);
    pass(cluster, SECOND);
    expect(attempts(cluster, call)).toEqual(['0 n4 learnerNotSupported']);
    expect(endOf(cluster, call)?.outcome.type).toBe('ok');
  }
  const refused = { type: 'error', error: { code: 'learnerNotSupported' } };
  const alone = ask(cluster, put('k', 'w'), [4]);
  const stream = ask(cluster, watch('k'), [4, leader]); // a stream is not reopened: the library treats the error as a response
  const waitingCall = ask(cluster, put('k', 'w'), [4, 4]);
  pass(cluster, 5 * SECOND);
  for (const call of [alone, stream, waitingCall]) expect(endOf(cluster, call)?.outcome).toEqual(refused);
  expect(attempts(cluster, waitingCall)).toHaveLength(100);
});

test('an unreachable address costs no attempt, unless it is the only one', () => {
  const cluster = createLedCluster(3);
  const [member = 0, dead = 0] = followersOf(cluster);
  crash(cluster, dead);
  const both = ask(cluster, put('k', 'v'), [dead, member]);
  const alone = ask(cluster, put('k', 'v'), [dead], { timeout: SECOND });
  const nowhere = ask(cluster, get('k'), [0], { timeout: SECOND });
  pass(cluster, 2 * SECOND);
  expect([attempts(cluster, both), endOf(cluster, both)?.outcome.type]).toEqual([[], 'ok']);
  expect([attempts(cluster, alone), endOf(cluster, alone)?.outcome.type]).toEqual([['0 n0 connectionRefused'], 'timeout']);
  expect(attempts(cluster, nowhere)).toEqual(['0 n0 connectionRefused']);
});

test('a client waits for a paused process, and the attempt fails at the deadline without a connection', () => {
  const cluster = createLedCluster(3);
  const [paused = 0] = followersOf(cluster);
  const before = ask(cluster, get('k', { revision: 1 }), [paused], { timeout: 100 * MILLISECOND });
  act(cluster, { type: 'pause', member: paused });
  const after = ask(cluster, put('k', 'v'), [paused], { timeout: SECOND });
  pass(cluster, 2 * SECOND);
  expect(attempts(cluster, before)).toEqual([`0 n${paused} deadlineExceeded`]);
  expect(attempts(cluster, after)).toEqual(['0 n0 connectionPending']);
  expect(endOf(cluster, after)?.outcome.type).toBe('timeout');
});

test('a client backs off exponentially from an unreachable address, as gRPC does', { tags: 'long' }, () => {
  const cluster = createLedCluster(3);
  const [dead = 0] = followersOf(cluster);
  crash(cluster, dead);
  const since = cluster.rows.length;
  ask(cluster, watch('k'), [dead], { timeout: undefined });
  pass(cluster, 600 * SECOND);
  const callRows = cluster.rows.slice(since).filter(({ kind }) => kind === ROW_KIND.call);
  const waits = callRows.slice(1).map(({ time }, i) => (time - (callRows[i]?.time ?? 0)) / SECOND);
  expect(waits.length).toBeGreaterThan(12);
  for (const [i, wait] of waits.entries()) {
    const middle = Math.min(120, 1.6 ** i);
    const jitter = i === 0 ? 0 : 0.2 * middle;
    expect(Math.abs(wait - middle)).toBeLessThanOrEqual(jitter + 0.01);
  }
  expect(new Set(waits.slice(-4).map(Math.round)).size).toBeGreaterThan(1);
});

test('a crash fails the attempt: a read is retried, a write fails', () => {
  const cluster = createLedCluster(3);
  const [member = 0] = followersOf(cluster);
  isolate(cluster, [member]);
  const read = ask(cluster, get('k'), [member]);
  const write = ask(cluster, put('k', 'v'), [member]);
  pass(cluster, SECOND);
  crash(cluster, member);
  pass(cluster, 5 * SECOND);
  expect(attempts(cluster, read)).toEqual([`0 n${member} connectionLost`, `1 n${member} connectionRefused`]);
  expect(endOf(cluster, read)?.outcome.type).toBe('timeout');
  expect(attempts(cluster, write)).toEqual([`0 n${member} connectionLost`]);
  expect(endOf(cluster, write)?.outcome).toEqual({ type: 'error', error: { code: 'connectionLost' } });
});

test('the library fails a call after a hundred attempts', { tags: 'long' }, () => {
  const { cluster, member } = isolatedMember();
  const call = ask(cluster, { type: 'authUserList' }, [member], { timeout: undefined });
  pass(cluster, 710 * SECOND);
  const failed = attempts(cluster, call);
  expect([failed.length, failed.at(-1)]).toEqual([100, `99 n${member} deadlineExceeded`]);
  expect(endOf(cluster, call)?.outcome).toEqual({ type: 'error', error: { code: 'deadlineExceeded' } });
});

test('no attempts are reported for streams, or for calls that try each endpoint once', () => {
  const cluster = createLedCluster(3);
  const leader = leaderOf(cluster);
  const stream = ask(cluster, watch('k'), [leader], { timeout: undefined });
  const future = get('k', { revision: 99 });
  const once = ++cluster.calls;
  act(cluster, {
    type: 'call',
    client: 1,
    call: once,
    endpoints: [leader],
    request: future,
    timeout: undefined,
    requireLeader: false,
    once: true,
    text: '',
  });
  const library = ask(cluster, future, [leader]);
  pass(cluster, SECOND);
  crash(cluster, leader);
  pass(cluster, SECOND);
  expect([attempts(cluster, stream), attempts(cluster, once)]).toEqual([[], []]);
  expect(attempts(cluster, library)).toEqual([`0 n${leader} futureRevision`]);
});

test('a refused connection is ordered before the client’s reaction, even if no member is running', () => {
  const ends = (pacing: 'horizons' | 'oneByOne') => {
    const cluster = createLedCluster(1, { pacing });
    crash(cluster, 1);
    pass(cluster, 1);
    const call = ask(cluster, put('k', 'v'), [1], { timeout: 1.5 * SECOND });
    pass(cluster, 2 * SECOND);
    return attempts(cluster, call);
  };
  expect(ends('oneByOne')).toEqual(['0 n0 connectionRefused']);
  expect(ends('horizons')).toEqual(['0 n0 connectionRefused']);
});
