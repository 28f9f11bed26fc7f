/**
 * The history queries behind the panels: stores with their versions, watches with their position and end, and each revision's
 * entry.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { toId64 } from '../../src/base/index.ts';
import {
  createHistory,
  debugLevelHistory,
  digestsAt,
  leasesAt,
  linesAt,
  packRows,
  replayHistory,
  SECOND,
  storeAt,
  traceDigest,
  watchesAt,
} from '../../src/sim/index.ts';
import { createRecording, record } from '../../src/view/index.ts';
import { act, ask, createLedCluster, followersOf, leaderOf, pass, put, watch } from './support.ts';

const limits = { prefix: '', maxKeys: 100, maxVersions: 100 };

test('every revision maps to the entry that created it, after restarts and with entries that created none', () => {
  const cluster = createLedCluster(3);
  const [follower = 0] = followersOf(cluster);
  const leader = leaderOf(cluster);
  const del = { type: 'deleteRange' as const, key: 'nothing', rangeEnd: '', prevKv: false };
  for (let i = 0; i < 6; i++) ask(cluster, i === 2 ? del : put('color', String(i)), [leader]);
  pass(cluster, SECOND);
  act(cluster, { type: 'crash', member: follower });
  pass(cluster, SECOND);
  act(cluster, { type: 'restart', member: follower });
  pass(cluster, 2 * SECOND);
  const recording = createRecording(3);
  record(
    recording,
    { rows: packRows(cluster.rows), actions: [], entries: cluster.entries, changes: cluster.changes, stores: [], statuses: [] },
    cluster.run.kernel.now,
  );
  const value = (index: number | undefined) => cluster.entries.find((entry) => entry.index === index)?.value;
  // The first write makes revision 2; a deletion that finds nothing makes none.
  expect([2, 3, 4, 5, 6].map((revision) => value(recording.callIndex.tables.roots[0].revisions.get(revision)))).toEqual([
    '0',
    '1',
    '3',
    '4',
    '5',
  ]);
  expect(recording.callIndex.tables.roots[0].revisions.size).toBe(5);
  // The inverse mapping, and from each call to its entry.
  for (const [revision, index] of recording.callIndex.tables.roots[0].revisions)
    expect(recording.callIndex.tables.roots[0].revisionAt.get(index)).toBe(revision);
  expect([1, 2, 3, 4, 5, 6].map((call) => recording.entryOfCall.get(call)?.kind)).toEqual([
    'put',
    'put',
    'delete',
    'put',
    'put',
    'put',
  ]);
});

test('reports stores and watches at a past time, and how watches ended', () => {
  const cluster = createLedCluster(3);
  const leader = leaderOf(cluster);
  ask(cluster, put('color', 'red'), [leader]);
  pass(cluster, SECOND);
  const startedAt = cluster.run.kernel.now;
  const call = ask(cluster, watch('color', 2), [leader], { timeout: undefined, client: 2 });
  pass(cluster, SECOND);
  ask(cluster, put('color', 'blue'), [leader]);
  pass(cluster, SECOND);
  act(cluster, { type: 'cancel', call });
  pass(cluster, SECOND);
  const [follower = 0] = followersOf(cluster);
  act(cluster, { type: 'crash', member: follower });
  pass(cluster, SECOND);
  const { now, journal, scenario } = cluster.run.kernel;
  const history = createHistory(scenario);
  replayHistory(history, journal, now);

  const values = (time: number) => storeAt(history, leader, time, limits).histories.map((key) => key.versions.map((v) => v.value));
  expect(values(now)).toEqual([['red', 'blue']]);
  expect(values(startedAt)).toEqual([['red']]);
  expect(storeAt(history, leader, now, { ...limits, prefix: 'x' }).keyCount).toBe(0);
  expect(storeAt(history, follower, now, limits)).toMatchObject({ isUp: false, histories: [] });

  expect(watchesAt(history, startedAt)).toEqual({ open: [], away: [], ended: [] });
  // Just opened: its history comes with the next tick.
  const behind = watchesAt(history, startedAt + 2_000).open[0];
  expect(behind).toMatchObject({ call, client: 2, member: leader, state: 'unsynced', minRevision: 2, revision: 2, missed: 1 });
  expect(watchesAt(history, startedAt + SECOND).open[0]).toMatchObject({ state: 'synced', missed: 0 });
  const after = watchesAt(history, now);
  expect(after.open).toEqual([]);
  expect(after.ended).toMatchObject([{ call, reason: '', compactRevision: 0 }]);
});

test('a watch whose member is gone is reported from its client, with the revision from which it resumes', () => {
  const cluster = createLedCluster(3);
  const leader = leaderOf(cluster);
  const [follower = 0] = followersOf(cluster);
  const call = ask(cluster, watch('color', 0), [follower], { timeout: undefined, client: 2 });
  pass(cluster, SECOND);
  ask(cluster, put('color', 'red'), [leader]);
  pass(cluster, SECOND);
  const received = cluster.run.kernel.now;
  act(cluster, { type: 'crash', member: follower });
  pass(cluster, SECOND);
  const disconnectedAt = cluster.run.kernel.now;
  act(cluster, { type: 'restart', member: follower });
  pass(cluster, 6 * SECOND);
  const reconnectedAt = cluster.run.kernel.now;
  act(cluster, { type: 'cancel', call });
  pass(cluster, SECOND);
  const { now, journal, scenario } = cluster.run.kernel;
  const history = createHistory(scenario);
  replayHistory(history, journal, now);

  expect(watchesAt(history, received)).toMatchObject({ open: [{ call, member: follower }], away: [] });
  expect(watchesAt(history, disconnectedAt)).toMatchObject({ open: [], away: [{ call, client: 2, nextRevision: 3 }], ended: [] });
  expect(watchesAt(history, reconnectedAt)).toMatchObject({ open: [{ call, member: follower }], away: [] });
  expect(watchesAt(history, now)).toMatchObject({ open: [], away: [], ended: [{ call }] });
});

test('a new leader extends leases to their full TTL, until they are renewed', () => {
  const cluster = createLedCluster(3);
  const before = leaderOf(cluster);
  ask(cluster, { type: 'leaseGrant', id: toId64(7), ttl: 10 }, [before]);
  pass(cluster, 8 * SECOND);
  const late = cluster.run.kernel.now;
  act(cluster, { type: 'crash', member: before });
  pass(cluster, 4 * SECOND);
  const restartedAt = cluster.run.kernel.now;
  const leader = leaderOf(cluster);
  ask(cluster, { type: 'leaseKeepAlive', id: toId64(7) }, [leader]);
  pass(cluster, SECOND);
  const { now, journal, scenario } = cluster.run.kernel;
  const history = createHistory(scenario);
  replayHistory(history, journal, now);

  const leaseAt = (time: number) => leasesAt(history, time).leases[0];
  expect(leaseAt(late)).toMatchObject({ isExtended: false });
  expect(leaseAt(late)?.endsAt).toBeLessThan(late + 3 * SECOND);
  expect(leasesAt(history, restartedAt).clock).toBe(leader);
  expect(leaseAt(restartedAt)).toMatchObject({ isExtended: true });
  expect(leaseAt(restartedAt)?.endsAt).toBeGreaterThan(late + 11 * SECOND);
  expect(leaseAt(now)).toMatchObject({ isExtended: false });
});

test('leases follow the leader’s clock, and log lines come from the member’s latest process', () => {
  const cluster = createLedCluster(3);
  const leader = leaderOf(cluster);
  ask(cluster, { type: 'leaseGrant', id: toId64(7), ttl: 60 }, [leader]);
  pass(cluster, SECOND);
  ask(
    cluster,
    { type: 'put', key: 'lock', value: 'held', lease: toId64(7), prevKv: false, ignoreValue: false, ignoreLease: false },
    [leader],
  );
  pass(cluster, SECOND);
  const electedAt = cluster.run.kernel.now;
  for (const ordinal of [1, 2, 3]) act(cluster, { type: 'crash', member: ordinal });
  pass(cluster, SECOND);
  act(cluster, { type: 'restart', member: leader });
  pass(cluster, 3 * SECOND);
  const { now, journal, scenario } = cluster.run.kernel;
  const history = createHistory(scenario);
  replayHistory(history, journal, now);

  const before = leasesAt(history, electedAt);
  expect(before).toMatchObject({ clock: leader, leases: [{ id: toId64(7), ttl: 60, keys: ['lock'] }] });
  expect(before.leases[0]?.endsAt).toBeGreaterThan(electedAt + 57 * SECOND);
  expect(leasesAt(history, electedAt + SECOND)).toEqual({ clock: 0, leases: [] }); // no member is running
  // Alone it cannot lead: it reads its log back, but does not learn what was committed.
  expect(leasesAt(history, now).clock).toBe(0);

  const lines = linesAt(history, leader, electedAt).map((line) => line.message);
  expect(lines.some((line) => line.includes('became leader at term'))).toBe(true);
  const restartedAt = linesAt(history, leader, now);
  expect(restartedAt.every((line) => line.time > electedAt)).toBe(true);
  expect(restartedAt.some((line) => line.logger === 'raft' && line.level === 'info')).toBe(true);
  // While it is stopped, its last process's log remains.
  expect(linesAt(history, leader, electedAt + SECOND).map((line) => line.message)).toEqual(lines);
});

test('lines of level debug come from the same run, with the others around them', () => {
  const cluster = createLedCluster(3);
  const leader = leaderOf(cluster);
  const [follower = 0] = followersOf(cluster);
  ask(cluster, put('color', 'red'), [leader]);
  pass(cluster, SECOND);
  act(cluster, { type: 'crash', member: follower });
  ask(cluster, put('color', 'blue'), [leader]);
  pass(cluster, SECOND);
  const { journal, scenario, now: half } = cluster.run.kernel;
  const history = createHistory(scenario);
  replayHistory(history, journal, half);
  let detailed = debugLevelHistory(history, undefined);
  const known = journal.length;
  act(cluster, { type: 'restart', member: follower });
  pass(cluster, 2 * SECOND);
  const { now } = cluster.run.kernel;
  const digest = replayHistory(history, journal.slice(known), now);
  detailed = debugLevelHistory(history, detailed);
  expect(traceDigest(detailed.run.kernel.hash)).toBe(digest);
  expect(digestsAt(detailed, now)).toEqual(digestsAt(history, now));

  const debugOf = (member: number) =>
    linesAt(detailed, member, now)
      .filter(({ level }) => level === 'debug')
      .map(({ logger, message }) => `${logger} ${message}`);
  // Raft's own: the leader probes a peer that it cannot reach; the server's: what it applies.
  expect(debugOf(leader)).toContainEqual(expect.stringMatching(/^raft .* failed to send message to .* because it is unreachable/));
  expect(debugOf(leader)).toContainEqual(' applyEntryNormal');
  expect(linesAt(history, leader, now).filter(({ level }) => level === 'debug')).toEqual([]);
  const usual = linesAt(history, leader, now).map(({ message }) => message);
  const all = linesAt(detailed, leader, now).filter(({ level }) => level !== 'debug');
  expect(all.map(({ message }) => message)).toEqual(usual);
  // Of a moment before the end as well.
  expect(linesAt(detailed, leader, half).length).toBeLessThan(linesAt(detailed, leader, now).length);
});
