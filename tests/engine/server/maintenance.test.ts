/**
 * Compaction, quota, alarms, status, hashes and snapshots through members.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { toId64, ZERO_ID } from '../../../src/base/index.ts';
import { raftFirstIndex } from '../../../src/engine/raft/index.ts';
import { cloneMember, memberDigest, type WatchRequest } from '../../../src/engine/server/index.ts';
import { decodeSnapshotFile, encodeSnapshotFile } from '../../../src/engine/server/restore/snapshotFile.ts';
import { captureState } from '../../../src/engine/server/stateMachine/stateSnapshot.ts';
import {
  advanceTime,
  ask,
  type Cluster,
  call,
  createLedCluster,
  del,
  get,
  grant,
  heal,
  isolate,
  linesOf,
  memberOf,
  must,
  outcomeOf,
  put,
  start,
  stop,
  watch,
} from './cluster.ts';

const alarms = (cluster: Cluster, ordinal: number) =>
  must(call(cluster, ordinal, { type: 'alarm', action: 'get', memberId: ZERO_ID, alarm: 'none' }), 'alarm').alarms;
const compact = (revision: number, physical = false) => ({ type: 'compaction' as const, revision, physical });
const hash = (cluster: Cluster, ordinal: number, revision = 0) =>
  must(call(cluster, ordinal, { type: 'hashKv', revision }), 'hashKv');

test('compaction works once at 0, rejects past and future revisions, and keeps its revision readable', () => {
  const cluster = createLedCluster(3);
  for (let i = 0; i < 4; i++) call(cluster, 1, put('a', `${i}`));
  expect(call(cluster, 2, compact(-1))).toBe('compacted');
  must(call(cluster, 2, compact(0)), 'compaction');
  expect(call(cluster, 2, compact(0))).toBe('compacted');
  expect(call(cluster, 2, compact(6))).toBe('futureRevision');
  expect(must(call(cluster, 2, compact(4, true)), 'compaction').header.revision).toBe(5);
  expect(call(cluster, 2, compact(4))).toBe('compacted');
  expect(call(cluster, 1, get('a', { revision: 3 }))).toBe('compacted');
  expect(must(call(cluster, 1, get('a', { revision: 4 })), 'range').kvs[0]?.value).toBe('2');
});

test('a physical compaction is answered when the work is done', () => {
  const cluster = createLedCluster(1);
  for (let i = 0; i < 6_000; i++) call(cluster, 1, put(`k${i % 100}`, `${i}`));
  const plain = call(cluster, 1, compact(2_000));
  expect(must(plain, 'compaction')).toBeDefined();
  const waiting = ask(cluster, 1, compact(5_800, true));
  expect(outcomeOf(cluster, waiting)).toBeUndefined();
  expect(call(cluster, 1, get('k1', { revision: 5_799 }))).toBe('compacted');
  advanceTime(cluster, 1_000_000);
  must(outcomeOf(cluster, waiting), 'compaction');
  expect(memberOf(cluster, 1).kv.finishedCompactRevision).toBe(5_800);
});

test('every member logs a compaction once, and not again after a restart', () => {
  const cluster = createLedCluster(3);
  call(cluster, 1, put('a', '1'));
  call(cluster, 1, compact(2));
  advanceTime(cluster, 200_000);
  const reported = ['compact tree index', 'finished scheduled compaction', 'storing new hash'];
  const messagesOf = (ordinal: number) => linesOf(cluster, ordinal, ...reported).map(({ message }) => message);
  for (const ordinal of [1, 2, 3]) expect(messagesOf(ordinal)).toEqual(reported);
  stop(cluster, 3);
  start(cluster, 3);
  advanceTime(cluster, 2_000_000);
  expect(messagesOf(3)).toEqual(reported);
  expect(memberOf(cluster, 3).kv.finishedCompactRevision).toBe(2);
});

test('trap, hashes after a compaction: members agree; after a compaction at 0 a member reports 1084519789 until it restarts', () => {
  const cluster = createLedCluster(3);
  for (let i = 0; i < 20; i++) call(cluster, 1, put(`k${i % 3}`, `${i}`));
  call(cluster, 1, del('k1'));
  advanceTime(cluster, 200_000);
  const [one, two, three] = [1, 2, 3].map((ordinal) => hash(cluster, ordinal).hash);
  expect([two, three]).toEqual([one, one]);
  call(cluster, 1, compact(0, true));
  advanceTime(cluster, 200_000);
  expect(hash(cluster, 3)).toMatchObject({ hash: 1084519789, compactRevision: -1, hashRevision: 0 });
  stop(cluster, 3);
  start(cluster, 3);
  advanceTime(cluster, 2_000_000);
  expect(hash(cluster, 3).hashRevision).toBe(22);
  expect(call(cluster, 1, { type: 'hashKv', revision: 99 })).toBe('futureRevision');
});

test('trap, the quota: an alarm is raised and writes are rejected until compaction, defragmentation and disarming', () => {
  const cluster = createLedCluster(3, { quotaBytes: 64 * 1024 });
  const id = grant(cluster, 1, 600);
  let puts = 0;
  while (typeof call(cluster, 1, put('fill', 'x'.repeat(1000), { lease: id })) !== 'string') puts++;
  expect(puts).toBeGreaterThan(14); // etcd 3.6.14 takes 17
  expect(puts).toBeLessThan(20);
  expect(alarms(cluster, 2)).toContainEqual({ memberId: memberOf(cluster, 1).config.id, alarm: 'nospace' });
  // The alarm applies to all members.
  expect(call(cluster, 2, put('a', 'v'))).toBe('noSpace');
  expect(call(cluster, 3, { type: 'leaseGrant', id: ZERO_ID, ttl: 60 })).toBe('noSpace');
  const txn = (...success: Parameters<typeof call>[2][]) =>
    ({ type: 'txn', compare: [], success, failure: [] }) as Parameters<typeof call>[2];
  expect(call(cluster, 2, txn(put('a', 'v')))).toBe('noSpace');
  must(call(cluster, 2, txn(get('a'))), 'txn');
  must(call(cluster, 2, txn(del('a'))), 'txn');
  must(call(cluster, 2, get('fill')), 'range');
  must(call(cluster, 2, del('fill')), 'deleteRange');
  must(call(cluster, 2, { type: 'leaseRevoke', id }), 'leaseRevoke');
  const { header, errors, dbSize } = must(call(cluster, 1, { type: 'status' }), 'status');
  expect(errors.length).toBeGreaterThan(0);
  expect(errors[0]).toMatch(/^memberID:\d+ alarm:NOSPACE $/);
  must(call(cluster, 1, compact(header.revision, true)), 'compaction');
  const after = must(call(cluster, 1, { type: 'status' }), 'status');
  expect(after.dbSize).toBe(dbSize);
  expect(after.dbSizeInUse).toBeLessThan(dbSize);
  for (const ordinal of [1, 2, 3]) must(call(cluster, ordinal, { type: 'defragment' }), 'defragment');
  expect(must(call(cluster, 1, { type: 'status' }), 'status').dbSize).toBe(after.dbSizeInUse);
  expect(call(cluster, 1, put('a', 'v'))).toBe('noSpace');
  for (const alarm of alarms(cluster, 1)) must(call(cluster, 1, { type: 'alarm', action: 'deactivate', ...alarm }), 'alarm');
  expect(alarms(cluster, 3)).toEqual([]);
  must(call(cluster, 1, put('a', 'v')), 'put');
});

test('an alarm survives a restart', () => {
  const cluster = createLedCluster(1, { quotaBytes: 1 });
  expect(call(cluster, 1, put('a', 'v'))).toBe('noSpace');
  stop(cluster, 1);
  start(cluster, 1);
  advanceTime(cluster, 3_000_000);
  expect(alarms(cluster, 1)).toHaveLength(1);
  expect(must(call(cluster, 1, get('a')), 'range').count).toBe(0);
});

test('a CORRUPT alarm blocks only store changes, on all members', () => {
  const cluster = createLedCluster(3);
  const id = grant(cluster, 1, 60);
  const alarm = { memberId: memberOf(cluster, 2).config.id, alarm: 'corrupt' as const };
  must(call(cluster, 1, { type: 'alarm', action: 'activate', ...alarm }), 'alarm');
  for (const request of [
    put('a', 'v'),
    del('a'),
    compact(1),
    { type: 'leaseGrant', id: ZERO_ID, ttl: 9 },
    { type: 'leaseRevoke', id },
  ] as const) {
    expect([request.type, call(cluster, 3, request)]).toEqual([request.type, 'corrupt']);
  }
  must(call(cluster, 3, get('a')), 'range');
  must(call(cluster, 3, { type: 'leaseLeases' }), 'leaseLeases');
  must(call(cluster, 3, { type: 'alarm', action: 'deactivate', ...alarm }), 'alarm');
  must(call(cluster, 3, put('a', 'v')), 'put');
});

test('status reports the leader, or that there is none', () => {
  const cluster = createLedCluster(3);
  const leader = memberOf(cluster, 1).config.id;
  expect(must(call(cluster, 2, { type: 'status' }), 'status')).toMatchObject({
    version: '3.6.14',
    storageVersion: '3.6.0',
    leader,
    errors: [],
    dbSizeQuota: 2_147_483_648,
    isLearner: false,
  });
  stop(cluster, 1);
  stop(cluster, 3);
  advanceTime(cluster, 3_000_000);
  expect(must(call(cluster, 2, { type: 'status' }), 'status')).toMatchObject({
    leader: ZERO_ID,
    errors: ['etcdserver: no leader'],
  });
});

test('a downgrade is allowed by one minor version, one at a time', () => {
  const cluster = createLedCluster(1);
  const downgrade = (action: 'validate' | 'enable' | 'cancel', version = '') =>
    call(cluster, 1, { type: 'downgrade', action, version });
  expect(downgrade('validate', 'x')).toBe('downgradeVersionFormat');
  expect(downgrade('validate', '3')).toBe('downgradeVersionFormat');
  expect(downgrade('validate', '3.4')).toBe('downgradeVersionInvalid');
  expect(downgrade('enable', '3.6.0')).toBe('downgradeVersionInvalid');
  expect(must(downgrade('cancel'), 'downgrade').version).toBe('3.6');
  expect(must(downgrade('validate', '3.5.7'), 'downgrade').version).toBe('3.6');
  must(downgrade('enable', '3.5'), 'downgrade');
  expect(must(call(cluster, 1, { type: 'status' }), 'status').downgradeInfo).toEqual({ enabled: true, targetVersion: '3.5.0' });
  expect(downgrade('enable', '3.5')).toBe('downgradeInProgress');
  must(downgrade('cancel'), 'downgrade');
  expect(must(call(cluster, 1, { type: 'status' }), 'status').downgradeInfo).toEqual({ enabled: false, targetVersion: '' });
});

test('TestCtlV3SnapshotCorrupt: a snapshot is streamed in chunks, contains the whole state, and is rejected if damaged', () => {
  const cluster = createLedCluster(1);
  const id = grant(cluster, 1, 60);
  for (let i = 0; i < 300; i++) call(cluster, 1, put(`k\xff${i}`, 'ü\0'.repeat(50), { lease: id }));
  call(cluster, 1, { type: 'authUserAdd', name: 'u', password: 'p', noPassword: false });
  const parts = cluster.streams.get(ask(cluster, 1, { type: 'snapshot' })) ?? [];
  expect(parts.length).toBeGreaterThan(1);
  const file = parts.map((part) => (part.type === 'snapshot' ? part.blob : '')).join('');
  const last = parts.at(-1);
  expect(last?.type === 'snapshot' && last.remainingBytes).toBe(0);
  const read = decodeSnapshotFile(file);
  expect(read).toEqual({ ok: true, value: captureState(memberOf(cluster, 1)) });
  const size = file.length;
  for (const at of [30, Math.floor(size / 2), size - 1]) {
    const damaged = file.slice(0, at) + String.fromCharCode(file.charCodeAt(at) ^ 1) + file.slice(at + 1);
    expect(decodeSnapshotFile(damaged)).toMatchObject({ ok: false, error: { code: 'hash', at: size - 32 } });
  }
  // The length field follows the 21-byte magic string.
  for (const cut of [file.slice(0, -1), file.slice(0, 21), `${file}\0`]) {
    const declared = cut.length > 25 ? size : 57;
    expect(decodeSnapshotFile(cut)).toEqual({ ok: false, error: { code: 'size', at: 21, declared, size: cut.length } });
  }
  expect(encodeSnapshotFile(captureState(memberOf(cluster, 1)))).toBe(file);
});

test('a member that receives or reloads a snapshot has the whole replicated state', () => {
  const cluster = createLedCluster(3, {
    snapshotCount: 20,
    catchUpEntries: 5,
    options: { featureGates: ['LeaseCheckpoint'] },
  });
  isolate(cluster, 3);
  const id = grant(cluster, 1, 600);
  for (const request of [
    put('k', 'v', { lease: id }),
    { type: 'compaction' as const, revision: 1, physical: true },
    { type: 'authUserAdd' as const, name: 'u', password: 'p', noPassword: false },
    { type: 'authRoleAdd' as const, name: 'r' },
    { type: 'authUserGrantRole' as const, user: 'u', role: 'r' },
    { type: 'alarm' as const, action: 'activate' as const, memberId: memberOf(cluster, 3).config.id, alarm: 'nospace' as const },
    { type: 'downgrade' as const, action: 'enable' as const, version: '3.5' },
    { type: 'memberUpdate' as const, id: memberOf(cluster, 3).config.id, peerUrls: ['http://127.0.0.1:1'] },
  ])
    expect([request.type, typeof call(cluster, 1, request)]).toEqual([request.type, 'object']);
  advanceTime(cluster, 301_000_000); // a checkpoint of the lease
  for (let i = 0; i < 60; i++) call(cluster, 1, del('none'));
  heal(cluster);
  advanceTime(cluster, 1_000_000);
  expect(linesOf(cluster, 3, 'applied snapshot')).toHaveLength(1);
  const state = captureState(memberOf(cluster, 1));
  const { kv, leases, auth, alarms, downgrade } = state;
  expect([kv.versions.length, leases[0]?.remainingTtl, auth.users.length, alarms.length, downgrade]).toEqual([
    1,
    300,
    1,
    1,
    '3.5.0',
  ]);
  expect(captureState(memberOf(cluster, 3))).toEqual(state);
  for (const ordinal of [1, 3]) stop(cluster, ordinal);
  for (const ordinal of [1, 3]) start(cluster, ordinal);
  advanceTime(cluster, 2_000_000);
  for (const ordinal of [1, 3]) expect(captureState(memberOf(cluster, ordinal))).toEqual(state);
});

test('in-memory snapshots are more than 100 entries apart, and the log retains entries for lagging followers', () => {
  const cluster = createLedCluster(1, { catchUpEntries: 5 });
  const { storage } = memberOf(cluster, 1).raft.log;
  const indexes = new Set<number>();
  for (let i = 0; i < 250; i++) {
    call(cluster, 1, put('k', ''));
    indexes.add(storage.snapshot.index);
  }
  expect([...indexes]).toEqual([0, 101, 202]);
  expect(raftFirstIndex(memberOf(cluster, 1).raft)).toBe(202 - 5 + 1);
});

test('the log is not compacted while a snapshot is in transit, or for 30 s afterwards', () => {
  const cluster = createLedCluster(3, { snapshotCount: 20, catchUpEntries: 5 });
  const { raft } = memberOf(cluster, 1);
  const write = (count: number) => {
    for (let i = 0; i < count; i++) call(cluster, 1, put('k', ''));
  };
  isolate(cluster, 3);
  write(60);
  heal(cluster);
  advanceTime(cluster, 1_000_000);
  const sent = () => linesOf(cluster, 1, 'sent database snapshot', 'sent merged snapshot').map(({ message }) => message);
  expect(sent()).toEqual(['sent database snapshot']);
  const first = raftFirstIndex(raft);
  write(60);
  expect(raftFirstIndex(raft)).toBe(first);
  advanceTime(cluster, 28_000_000);
  expect(sent()).toHaveLength(1);
  advanceTime(cluster, 2_000_000);
  expect(sent()).toEqual(['sent database snapshot', 'sent merged snapshot']);
  write(60);
  expect(raftFirstIndex(raft)).toBeGreaterThan(first + 60);
});

test('a foreign file or an invalid state is rejected with the location of the error', () => {
  const cluster = createLedCluster(1);
  for (const key of ['a', 'b', 'c']) call(cluster, 1, put(key, '1'));
  const decodeError = (file: string) => {
    const read = decodeSnapshotFile(file);
    return read.ok ? undefined : read.error;
  };
  expect(decodeError('')).toEqual({ code: 'foreign', firstBytes: '', isDatabase: false });
  expect(decodeError('SQLite format 3\0 and so on')).toEqual({
    code: 'foreign',
    firstBytes: 'SQLite format 3\0 and ',
    isDatabase: false,
  });
  // The first page of a database that etcdctl 3.6.14 saved.
  const page = `${'\0'.repeat(8)}\x04\0\0\0\0\0\0\0\xed\xda\x0c\xed\x02\0\0\0\0\x10\0\0`;
  expect(decodeError(page)).toMatchObject({ code: 'foreign', isDatabase: true });

  const state = captureState(memberOf(cluster, 1));
  const { kv } = state;
  // A hand-edited file can have a valid checksum.
  const decodeErrorWith = (changes: object) => decodeError(encodeSnapshotFile({ ...state, ...changes }));
  expect(decodeErrorWith({})).toBeUndefined();
  expect(decodeErrorWith({ kv: undefined })).toEqual({ code: 'state', path: 'kv' });
  expect(decodeErrorWith({ kv: { ...kv, revision: 5 } })).toEqual({ code: 'state', path: 'kv.revision' });
  expect(decodeErrorWith({ kv: { ...kv, compactRevision: 9 } })).toEqual({ code: 'state', path: 'kv.compactRevision' });
  expect(decodeErrorWith({ kv: { ...kv, versions: [...kv.versions].reverse() } })).toEqual({
    code: 'state',
    path: 'kv.versions[1].kv.modRevision',
  });
  const wide = kv.versions.map((version) => ({ ...version, kv: { ...version.kv, value: '\u4e2d' } }));
  expect(decodeErrorWith({ kv: { ...kv, versions: wide } })).toEqual({ code: 'state', path: 'kv.versions[0].kv.value' });
  const lease = { id: toId64(9), ttl: 5 };
  expect(decodeErrorWith({ leases: [lease] })).toBeUndefined();
  // A restored store must stay usable: no lease may be lost, and revisions must have headroom.
  for (const [leases, path] of [
    [[{ ...lease, id: 'no id' }], 'leases[0].id'],
    [[{ ...lease, id: ZERO_ID }], 'leases[0].id'],
    [[lease, { ...lease, ttl: 6 }], 'leases[1].id'],
    [[{ ...lease, ttl: 9_000_000_001 }], 'leases[0].ttl'],
    [[{ ...lease, ttl: 1 }], 'leases[0].ttl'],
    [[{ ...lease, remainingTtl: 0 }], 'leases[0].remainingTtl'],
  ] as const)
    expect(decodeErrorWith({ leases })).toEqual({ code: 'state', path });
  const last = (changes: object) => {
    const [first, second, third] = kv.versions;
    const changed = { sub: 0, kv: { ...third?.kv, ...changes } };
    const revision = changed.kv.modRevision;
    return decodeErrorWith({ kv: { ...kv, revision, versions: [first, second, changed] } });
  };
  const path = 'kv.versions[2].kv';
  expect(last({ modRevision: 2 ** 52 })).toBeUndefined();
  expect(last({ modRevision: 2 ** 53 - 1 })).toEqual({ code: 'state', path: 'kv.revision' });
  expect(last({ createRevision: 5 })).toEqual({ code: 'state', path: `${path}.createRevision` });
  expect(last({ key: '' })).toEqual({ code: 'state', path: `${path}.key` });
  expect(last({ version: 0 })).toEqual({ code: 'state', path: `${path}.version` });
  expect(last({ version: 0, createRevision: 0, value: '' })).toBeUndefined();
  const user = { name: 'u', roles: [] };
  expect(decodeErrorWith({ auth: { ...state.auth, users: [user, user] } })).toEqual({ code: 'state', path: 'auth.users[1].name' });
  expect(decodeErrorWith({ alarms: [{ memberId: '0000000000000001', alarm: 'fire' }] })).toEqual({
    code: 'state',
    path: 'alarms[0].alarm',
  });
  const text = encodeSnapshotFile('{' as never); // a string is valid JSON
  expect(decodeError(text)).toEqual({ code: 'state', path: '' });
});

test('progress: all streams of a connection or none', () => {
  const cluster = createLedCluster(1);
  call(cluster, 1, put('a', '1'));
  const one = ask(cluster, 1, watch('a'));
  const two = ask(cluster, 1, watch('b'));
  const future = ask(cluster, 1, watch('c', { startRevision: 50 }));
  const messages = (number: number) => (cluster.streams.get(number) ?? []).length;
  must(call(cluster, 1, { type: 'watchProgress', watches: [one, two, future] }), 'watchProgress');
  expect([one, two, future].map(messages)).toEqual([1, 1, 1]);
  must(call(cluster, 1, { type: 'watchProgress', watches: [one, two] }), 'watchProgress');
  expect([one, two, future].map(messages)).toEqual([2, 2, 1]);
  expect(cluster.streams.get(one)?.at(-1)).toMatchObject({ events: [], created: false, canceled: false, header: { revision: 2 } });
});

test('a watch with progressNotify gets a notification after ten idle minutes', () => {
  const cluster = createLedCluster(1);
  const quiet = ask(cluster, 1, watch('a', { progressNotify: true }));
  const silent = ask(cluster, 1, watch('a'));
  advanceTime(cluster, 599_000_000);
  expect(cluster.streams.get(quiet)).toHaveLength(1);
  advanceTime(cluster, 2_000_000);
  expect(cluster.streams.get(quiet)).toHaveLength(2);
  expect(cluster.streams.get(silent)).toHaveLength(1);
  call(cluster, 1, put('a', '1'));
  advanceTime(cluster, 600_000_000);
  // The event replaced the notification for that interval.
  expect(cluster.streams.get(quiet)).toHaveLength(3);
});

test('a large response is fragmented only on request', () => {
  const cluster = createLedCluster(1);
  const big = 'x'.repeat(900_000);
  for (let i = 0; i < 5; i++) call(cluster, 1, put(`b${i}`, big));
  const partsOf = (wanted: Pick<WatchRequest, 'fragment'>) => {
    const number = ask(cluster, 1, watch('b', { rangeEnd: 'c', startRevision: 1, ...wanted }));
    advanceTime(cluster, 300_000);
    return (cluster.streams.get(number) ?? [])
      .slice(1)
      .map((part) => (part.type === 'watch' ? [part.events.length, part.fragment ?? false] : []));
  };
  for (const wanted of [{}, { fragment: false }]) expect(partsOf(wanted)).toEqual([[5, false]]);
  expect(partsOf({ fragment: true })).toEqual([
    [2, true],
    [2, true],
    [1, false],
  ]);
});

test('a fragment holds as many events as fit to the byte', () => {
  const cluster = createLedCluster(1);
  for (let i = 0; i < 401; i++) call(cluster, 1, put('before', ''));
  for (let i = 0; i < 990; i++) call(cluster, 1, put(`g${String(i).padStart(3, '0')}`, 'y'.repeat(2_200)));
  const number = ask(cluster, 1, watch('g', { rangeEnd: 'h', startRevision: 403, fragment: true }));
  advanceTime(cluster, 300_000);
  const counts = (cluster.streams.get(number) ?? []).map((part) => part.type === 'watch' && [part.events.length, part.fragment]);
  // Recorded from the gateway of a real 3.6.14 with this store: revisions 403 … 1392.
  expect(counts).toEqual([
    [0, undefined],
    [943, true],
    [47, undefined],
  ]);
});

test('a cloned member is independent of the original', () => {
  const cluster = createLedCluster(1);
  const id = grant(cluster, 1, 60);
  call(cluster, 1, put('a', '1', { lease: id }));
  const copy = cloneMember(memberOf(cluster, 1));
  const before = memberDigest(copy);
  call(cluster, 1, put('b', '2', { lease: id }));
  call(cluster, 1, { type: 'authUserAdd', name: 'u', password: 'p', noPassword: false });
  advanceTime(cluster, 65_000_000);
  expect(memberDigest(copy)).toBe(before);
  expect([...(copy.leases.byId.get(id)?.keys ?? [])]).toEqual(['a']);
  expect(memberDigest(memberOf(cluster, 1))).not.toBe(before);
});

test('every rejected request gets an error: too large, empty key, no leader', () => {
  const cluster = createLedCluster(3);
  expect(call(cluster, 1, put('a', 'x'.repeat(1_572_864)))).toBe('requestTooLarge');
  stop(cluster, 1);
  stop(cluster, 3);
  advanceTime(cluster, 4_000_000);
  const requests = [
    compact(1),
    { type: 'leaseGrant', id: ZERO_ID, ttl: 9 },
    { type: 'authStatus' },
    { type: 'alarm', action: 'get', memberId: ZERO_ID, alarm: 'none' },
  ] as const;
  const waiting = requests.map((request) => ask(cluster, 2, request));
  advanceTime(cluster, 7_200_000);
  expect(waiting.map((number) => outcomeOf(cluster, number))).toEqual(requests.map(() => 'deadlineExceeded'));
});
