/**
 * Slow and stalled disks, and wrong clocks. The expected behaviour is that of etcd 3.6.14's raft.go, lessor and prober.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { below, createPrng, pick, toId64 } from '../../src/base/index.ts';
import {
  type Action,
  advanceInline,
  createHistory,
  createInlineRun,
  deserializeCluster,
  digestsInline,
  type History,
  leasesAt,
  linesAt,
  MESSAGE_CODE,
  MILLISECOND,
  ROW_KIND,
  replayHistory,
  SECOND,
  serializeCluster,
  traceDigest,
} from '../../src/sim/index.ts';
import { act, ask, type Cluster, createLedCluster, endOf, followersOf, get, leaderOf, pass, put } from './support.ts';

const LEASE = toId64(7n);

function historyOf({ run: { kernel } }: Cluster): History {
  const history = createHistory(kernel.scenario);
  replayHistory(history, kernel.journal, kernel.now);
  return history;
}

const linesOf = (cluster: Cluster, member: number) => linesAt(historyOf(cluster), member, cluster.run.kernel.now);

/** The codes of the messages that a member sends while time passes. */
function sentDuring(cluster: Cluster, member: number, duration: number): number[] {
  const from = cluster.rows.length;
  pass(cluster, duration);
  return cluster.rows.slice(from).flatMap(({ kind, a, p }) => (kind === ROW_KIND.send && a === member ? p : []));
}

test('a leader with a stalled disk works until it writes, then falls silent and is replaced', () => {
  const cluster = createLedCluster(3);
  const leader = leaderOf(cluster);
  act(cluster, { type: 'disk', member: leader, syncTime: 'stall' });
  const read = ask(cluster, get('a'), [leader]);
  pass(cluster, 3 * SECOND);
  expect([leaderOf(cluster), endOf(cluster, read)?.outcome.type]).toEqual([leader, 'ok']);

  const calls = [put('a', '1'), get('a'), get('a', { serializable: true })].map((request) => ask(cluster, request, [leader]));
  pass(cluster, 5 * MILLISECOND);
  expect(sentDuring(cluster, leader, 6 * SECOND)).toEqual([]);
  expect(calls.map((call) => endOf(cluster, call)?.outcome.type)).toEqual(['timeout', 'timeout', 'ok']);
  expect([0, leader]).not.toContain(leaderOf(cluster));

  act(cluster, { type: 'disk', member: leader });
  const after = ask(cluster, get('a'), [leader]);
  pass(cluster, SECOND);
  expect(endOf(cluster, after)?.outcome).toMatchObject({ response: { kvs: [{ value: '1' }] } });
  expect(linesOf(cluster, leader).map(({ message }) => message)).toEqual(
    expect.arrayContaining([
      'slow fdatasync',
      'waiting for ReadIndex response took too long, retrying',
      'apply request took too long',
    ]),
  );
});

test('a stall catches the fsync in progress, loses it in a crash, and outlives the restart', () => {
  const cluster = createLedCluster(1);
  const first = ask(cluster, put('a', '1'), [1]);
  pass(cluster, 2 * MILLISECOND);
  act(cluster, { type: 'disk', member: 1, syncTime: 'stall' });
  pass(cluster, SECOND);
  expect(endOf(cluster, first)).toBeUndefined();
  act(cluster, { type: 'cancel', call: first });
  act(cluster, { type: 'crash', member: 1 });
  act(cluster, { type: 'restart', member: 1 });
  pass(cluster, 5 * SECOND);
  expect(leaderOf(cluster)).toBe(0); // it cannot persist its vote
  act(cluster, { type: 'disk', member: 1 });
  pass(cluster, SECOND);
  const read = ask(cluster, get('a'), [1]);
  pass(cluster, SECOND);
  expect(endOf(cluster, read)?.outcome).toMatchObject({ response: { kvs: [] } });
});

test('a slow leader answers after its fsync, and warns of late heartbeats', () => {
  const cluster = createLedCluster(3);
  const leader = leaderOf(cluster);
  act(cluster, { type: 'disk', member: leader, syncTime: 400 * MILLISECOND });
  const call = ask(cluster, put('a', '1'), [leader]);
  pass(cluster, SECOND);
  expect(endOf(cluster, call)?.time).toBe(4402 * MILLISECOND);
  const late = linesOf(cluster, leader).filter(({ message }) => message.startsWith('leader failed to send out heartbeat on time'));
  expect(late).toHaveLength(2);
  expect(cluster.run.hosts.get(leader)?.member.counters.etcd_server_heartbeat_send_failures_total).toBe(2);
});

test('a leader whose clock runs at x2 sends twice the heartbeats, and expires a lease in half its TTL', () => {
  const cluster = createLedCluster(3);
  const leader = leaderOf(cluster);
  act(cluster, { type: 'clock', member: leader, rate: 2 });
  ask(cluster, { type: 'leaseGrant', id: LEASE, ttl: 10 }, [leader]);
  expect(sentDuring(cluster, leader, SECOND).filter((code) => code === MESSAGE_CODE.heartbeat)).toHaveLength(40);
  const leases = () => leasesAt(historyOf(cluster), cluster.run.kernel.now).leases;
  expect((leases()[0]?.endsAt ?? 0) / SECOND).toBeCloseTo(9, 1);
  pass(cluster, 3900 * MILLISECOND);
  expect(leases()).toHaveLength(1);
  pass(cluster, 500 * MILLISECOND);
  expect(leases()).toEqual([]);
});

test('a jump of the wall clock changes timestamps and the prober’s warning, but no timer or lease', () => {
  const [plain, jumped] = [0, 3600 * SECOND].map((jump) => {
    const cluster = createLedCluster(3);
    ask(cluster, { type: 'leaseGrant', id: LEASE, ttl: 10 }, [1]);
    pass(cluster, SECOND);
    act(cluster, { type: 'clock', member: leaderOf(cluster), jump });
    pass(cluster, 35 * SECOND);
    return cluster;
  }) as [Cluster, Cluster];
  expect(jumped.rows).toEqual(plain.rows);
  const drifts = (member: number) => linesOf(jumped, member).filter(({ message }) => message === 'prober found high clock drift');
  const warnings = drifts(leaderOf(jumped));
  expect(warnings).toHaveLength(4); // two peers, two transports
  expect(warnings.map(({ time, wallTime }) => wallTime - time)).toEqual(new Array(4).fill(3600 * SECOND));
  expect(followersOf(jumped).flatMap(drifts)).toEqual([]);
});

test('a clock that changes during a pause does not run backwards after it', () => {
  const cluster = createLedCluster(3);
  act(cluster, { type: 'pause', member: 1 });
  act(cluster, { type: 'clock', member: 1, rate: 10, jump: SECOND });
  pass(cluster, SECOND);
  act(cluster, { type: 'clock', member: 1 });
  pass(cluster, SECOND);
  act(cluster, { type: 'resume', member: 1 });
  pass(cluster, SECOND);
  expect(cluster.failedMembers).toEqual([]);
});

test.each([
  { type: 'clock', rate: 0.5 },
  { type: 'clock', rate: 3 },
  { type: 'disk', syncTime: 730 * MILLISECOND },
] as const)('the election timer expires when its row says, with %j', (fault) => {
  const cluster = createLedCluster(3);
  const leader = leaderOf(cluster);
  const [member = 0, other = 0] = followersOf(cluster);
  act(cluster, { ...fault, member });
  ask(cluster, put('a', '1'), [leader]);
  pass(cluster, 15 * MILLISECOND);
  for (const stopped of [leader, other]) act(cluster, { type: 'crash', member: stopped });
  pass(cluster, 50 * MILLISECOND);
  const timer = cluster.rows.findLast(({ kind, a }) => kind === ROW_KIND.timer && a === member);
  const from = cluster.rows.length;
  pass(cluster, 5 * SECOND);
  const campaign = cluster.rows.slice(from).find(({ kind, a }) => kind === ROW_KIND.role && a === member);
  expect(campaign?.time).toBe((timer?.time ?? 0) + (timer?.p ?? 0));
});

test.each([1, 2, 3, 4])('random faults give the same run with any pacing and after a checkpoint, seed %i', (seed) => {
  const prng = createPrng(seed, 'machine faults');
  const cluster = createLedCluster(3, { seed, scenario: { storageWrites: seed % 2 === 0 ? 'sync' : 'async' } });
  for (let i = 0; i < 80; i++) {
    const member = 1 + below(prng, 3);
    const fault = pick<Action>(prng, [
      { type: 'disk', member, syncTime: pick(prng, ['stall', 1, 300 * MILLISECOND] as const) },
      { type: 'clock', member, rate: pick(prng, [0.1, 1.1, 10]) },
      { type: 'clock', member, jump: (below(prng, 21) - 10) * SECOND },
      ...(['disk', 'clock', 'pause', 'resume', 'resume', 'crash', 'restart', 'restart'] as const).map((type) => ({ type, member })),
    ]);
    act(cluster, fault);
    ask(cluster, put('a', `${i}`), [member]);
    pass(cluster, below(prng, 2) * below(prng, 600 * MILLISECOND));
  }
  pass(cluster, SECOND);
  expect(cluster.failedMembers).toEqual([]);
  const { scenario, journal, now, hash } = cluster.run.kernel;
  const first = createInlineRun(scenario, { journal, pacing: 'oneByOne' });
  advanceInline(first, 10 * SECOND);
  const second = deserializeCluster(structuredClone(serializeCluster(first)), scenario, journal);
  advanceInline(second, now);
  expect([traceDigest(second.kernel.hash), digestsInline(second)]).toEqual([traceDigest(hash), digestsInline(cluster.run)]);
});
