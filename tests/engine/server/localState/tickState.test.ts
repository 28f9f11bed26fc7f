/** Tests how the server tracks ticks, terms and elections. As in etcd, its view can differ from that of its Raft. */
import { expect, test } from 'vitest';
import { handleInput, type MemberInput, type MemberOutput } from '../../../../src/engine/server/index.ts';
import {
  advanceTime,
  ask,
  call,
  createLedCluster,
  get,
  grant,
  heal,
  isolate,
  leaderOf,
  memberOf,
  must,
  outcomeOf,
  put,
} from '../cluster.ts';

const SECOND = 1_000_000;

test('a leader with a stalled disk does not tick Raft: one tick is deferred and the rest are dropped', () => {
  const cluster = createLedCluster(3);
  const leader = memberOf(cluster, 1);
  let { now } = cluster;
  const feed = (input: MemberInput, after = 0): readonly MemberOutput[] => {
    now += after;
    return handleInput(leader, input, now);
  };
  const ticks = (count: number) => Array.from({ length: count }, () => feed({ type: 'tick' }, SECOND / 10)).flat();
  const heartbeats = (outputs: readonly MemberOutput[]) =>
    outputs.filter((output) => output.type === 'send' && output.message.type === 'MsgHeartbeat').length;
  expect(heartbeats(ticks(1))).toBe(2);
  const write = feed({ type: 'request', call: 999, request: put('k', 'v'), requireLeader: false, token: undefined }).find(
    ({ type }) => type === 'write',
  );
  if (write?.type !== 'write') throw new Error('a leader writes what is proposed');
  // No follower responds for five election timeouts. With a working disk it would step down after one.
  expect(heartbeats(ticks(50))).toBe(0);
  expect(leader.raft.role).toBe('StateLeader');
  expect(heartbeats(feed({ type: 'synced', position: write.position }))).toBe(2);
  ticks(8);
  expect(leader.raft.role).toBe('StateLeader');
  ticks(20);
  expect(leader.raft.role).not.toBe('StateLeader');
});

test('with asynchronous storage, ticks do not wait for the disk', () => {
  const cluster = createLedCluster(3, { storageWrites: 'async' });
  const leader = memberOf(cluster, 1);
  const request = { type: 'request', call: 999, request: put('k', 'v'), requireLeader: false, token: undefined } as const;
  handleInput(leader, request, cluster.now);
  for (let i = 1; i <= 25; i++) handleInput(leader, { type: 'tick' }, cluster.now + (i * SECOND) / 10);
  expect(leader.raft.role).not.toBe('StateLeader');
});

test('a leader with a stalled disk confirms its leadership before it answers a keep-alive', () => {
  const cluster = createLedCluster(3);
  const leader = memberOf(cluster, 1);
  const id = grant(cluster, 1, 60);
  const feed = (input: MemberInput, at: number) => handleInput(leader, input, cluster.now + at);
  const requestInput = (
    number: number,
    request: ReturnType<typeof put> | { readonly type: 'leaseKeepAlive'; readonly id: typeof id },
  ) => ({ type: 'request', call: number, request, requireLeader: false, token: undefined }) as const;
  feed(requestInput(998, put('k', 'v')), 0);
  for (let i = 1; i <= 4; i++) feed({ type: 'tick' }, (i * SECOND) / 10);
  expect(feed(requestInput(999, { type: 'leaseKeepAlive', id }), SECOND / 2).some(({ type }) => type === 'answer')).toBe(false);
});

test('only the newly elected member attributes a timeout to the previous leader’s failure', () => {
  const codes = [2, 3].map((requester) => {
    const cluster = createLedCluster(3);
    isolate(cluster, 1);
    const write = ask(cluster, requester, put('k', 'v')); // forwarded to a leader that receives nothing
    advanceTime(cluster, 8 * SECOND);
    expect(leaderOf(cluster)).toBeGreaterThan(0);
    const [elected] = [2, 3].filter((ordinal) => memberOf(cluster, ordinal).raft.role === 'StateLeader');
    expect(memberOf(cluster, requester).clock.electedAt === undefined).toBe(requester !== elected);
    return [requester === elected, outcomeOf(cluster, write)];
  });
  expect(codes).toEqual([
    [true, 'timeoutDueToLeaderFail'],
    [false, 'timeoutDueToConnectionLost'], // this harness reports no peer connections
  ]);
});

test('a response header has the last applied term, not that of a failed election', () => {
  const cluster = createLedCluster(3);
  const termOf = (ordinal: number) => must(call(cluster, ordinal, { type: 'status' }), 'status');
  const before = termOf(2);
  expect([before.raftTerm, before.header.raftTerm]).toEqual([1, 1]);
  // Without PreVote an isolated member keeps incrementing its term.
  const alone = createLedCluster(3, { preVote: false });
  isolate(alone, 3);
  advanceTime(alone, 10 * SECOND);
  expect(memberOf(alone, 3).raft.term).toBeGreaterThan(2);
  const { header, kvs } = must(call(alone, 3, get('k', { serializable: true })), 'range');
  expect([header.raftTerm, kvs.length]).toEqual([1, 0]);
  expect(must(call(alone, 3, { type: 'status' }), 'status').raftTerm).toBe(1);
  heal(alone);
  advanceTime(alone, 5 * SECOND);
  expect(must(call(alone, 3, { type: 'status' }), 'status').raftTerm).toBe(memberOf(alone, 3).raft.term);
});
