/**
 * Tests automatic compaction (etcd-io/etcd:server/etcdserver/api/v3compactor): its timing, target revision, leader-only execution
 * and log lines.
 */
import { expect, test } from 'vitest';
import { type AutoCompaction, optionsError } from '../../../../src/engine/server/index.ts';
import {
  advanceTime,
  type Cluster,
  call,
  createLedCluster,
  isolate,
  leaderOf,
  linesOf,
  logOf,
  memberOf,
  put,
  start,
  stop,
} from '../cluster.ts';

const S = 1_000_000;
const HOUR = 3_600 * S;

const clusterOf = (members: number, autoCompaction: AutoCompaction) => createLedCluster(members, { options: { autoCompaction } });
const compactedAt = (cluster: Cluster, ordinal = 1) =>
  logOf(cluster, ordinal).flatMap((request) => (request.type === 'compaction' ? [request.revision] : []));
const putSome = (cluster: Cluster, count: number) => {
  for (let i = 0; i < count; i++) call(cluster, leaderOf(cluster), put('k', `${i}`));
};

test('is disabled by default', { tags: 'long' }, () => {
  const cluster = createLedCluster(1);
  putSome(cluster, 10);
  advanceTime(cluster, 3 * HOUR);
  expect(compactedAt(cluster)).toEqual([]);
});

test('TestPeriodicMinutes: compacts every period, at the revision that was current one period earlier', () => {
  const cluster = clusterOf(1, { mode: 'periodic', period: 30 * S });
  putSome(cluster, 9); // revision 10, at 1.5 s
  advanceTime(cluster, 28.4 * S); // 29.9 s after the start
  expect(compactedAt(cluster)).toEqual([]);
  advanceTime(cluster, 0.3 * S);
  // As in real etcd, the first target is the revision at startup.
  expect(compactedAt(cluster)).toEqual([1]);
  putSome(cluster, 5);
  advanceTime(cluster, 30.2 * S);
  expect(compactedAt(cluster)).toEqual([1, 10]);
  advanceTime(cluster, 30.2 * S);
  expect(compactedAt(cluster)).toEqual([1, 10, 15]);
  // Nothing new: nothing to do.
  advanceTime(cluster, 120 * S);
  expect(compactedAt(cluster)).toEqual([1, 10, 15]);
});

test('a restarted member starts sampling at its restored revision', () => {
  const cluster = clusterOf(1, { mode: 'periodic', period: 30 * S });
  putSome(cluster, 9);
  stop(cluster, 1);
  start(cluster, 1);
  advanceTime(cluster, 32 * S);
  // A real 3.6.14 with a 5 s period, stopped after 5 puts, compacted at revision 6 five seconds after its restart.
  expect(compactedAt(cluster)).toEqual([10]);
});

test('TestPeriodicHourly: a period longer than an hour is retained, but compaction runs hourly', { tags: 'long' }, () => {
  const cluster = clusterOf(1, { mode: 'periodic', period: 2 * HOUR });
  for (let tenths = 0; tenths < 42; tenths++) {
    advanceTime(cluster, tenths === 0 ? 359 * S - 1.5 * S : 360 * S);
    putSome(cluster, 1);
  }
  // Check n follows n writes. The checks at 2, 3 and 4 hours use the sample from 21 checks earlier, or the initial one.
  expect(compactedAt(cluster)).toEqual([1, 10, 20]);
});

test('TestPeriodicPause: followers sample but do not compact, and a new leader continues from its samples', {
  tags: 'long',
}, () => {
  const cluster = clusterOf(3, { mode: 'periodic', period: 30 * S });
  putSome(cluster, 9);
  advanceTime(cluster, 29 * S);
  expect(compactedAt(cluster)).toEqual([1]);
  for (const ordinal of [2, 3]) expect(linesOf(cluster, ordinal, 'starting auto periodic compaction')).toEqual([]);
  stop(cluster, 1);
  advanceTime(cluster, 3.5 * S);
  const leader = leaderOf(cluster);
  putSome(cluster, 2);
  // Its last success is its start time, so it compacts on its first check as leader and finds that already done.
  expect(compactedAt(cluster, leader)).toEqual([1, 1]);
  expect(linesOf(cluster, leader, 'completed auto periodic compaction')).toHaveLength(1);
  advanceTime(cluster, 30 * S);
  expect(compactedAt(cluster, leader)).toEqual([1, 1, 10]);
  advanceTime(cluster, 30 * S);
  expect(compactedAt(cluster, leader)).toEqual([1, 1, 10, 12]);
});

test('TestRevision, TestRevisionPause: compacts every five minutes, retaining the configured number of revisions', {
  tags: 'long',
}, () => {
  const cluster = clusterOf(3, { mode: 'revision', retention: 5 });
  putSome(cluster, 20); // revision 21
  advanceTime(cluster, 298.4 * S);
  expect(compactedAt(cluster)).toEqual([]);
  advanceTime(cluster, 0.2 * S);
  expect(compactedAt(cluster)).toEqual([16]);
  advanceTime(cluster, 301 * S);
  expect(compactedAt(cluster)).toEqual([16]);
  putSome(cluster, 3);
  advanceTime(cluster, 300 * S);
  expect(compactedAt(cluster)).toEqual([16, 19]);
  for (const ordinal of [1, 2, 3]) expect(memberOf(cluster, ordinal).kv.compactRevision).toBe(19);
});

test('does not compact while there are fewer revisions than the retention', () => {
  const cluster = clusterOf(1, { mode: 'revision', retention: 50 });
  putSome(cluster, 20);
  advanceTime(cluster, 1_000 * S);
  expect(compactedAt(cluster)).toEqual([]);
});

test('logs the same lines as etcd 3.6.14', () => {
  const periodic = clusterOf(1, { mode: 'periodic', period: 30 * S });
  putSome(periodic, 9);
  advanceTime(periodic, 60 * S);
  const logMessages = ['starting auto periodic compaction', 'compact tree index', 'completed auto periodic compaction'];
  expect(
    linesOf(periodic, 1, ...logMessages).map(({ level, message, fields }) => [level, message, Object.fromEntries(fields)]),
  ).toEqual(
    [1, 10].flatMap((revision) => [
      ['info', logMessages[0], { revision, 'compact-period': '30s' }],
      ['info', logMessages[1], { revision }],
      ['info', logMessages[2], { revision, 'compact-period': '30s', took: '0s' }],
    ]),
  );
  const revision = clusterOf(1, { mode: 'revision', retention: 5 });
  putSome(revision, 9);
  advanceTime(revision, 300 * S);
  const output = linesOf(revision, 1, 'starting auto revision compaction', 'completed auto revision compaction');
  expect(output.map(({ fields }) => Object.fromEntries(fields))).toEqual([
    { revision: 5, 'revision-compaction-retention': 5 },
    { revision: 5, 'revision-compaction-retention': 5, took: '0s' },
  ]);
});

test('a failed compaction is retried at the next check, and one already done by a client counts as a success', () => {
  const cluster = clusterOf(3, { mode: 'periodic', period: 30 * S });
  putSome(cluster, 9);
  advanceTime(cluster, 28 * S);
  isolate(cluster, 1);
  advanceTime(cluster, 9.5 * S);
  const failed = linesOf(cluster, 1, 'failed auto periodic compaction');
  expect(failed.map(({ level, fields }) => [level, Object.fromEntries(fields)])).toEqual([
    ['warn', { revision: 1, 'compact-period': '30s', 'retry-interval': '3s', error: 'etcdserver: request timed out' }],
  ]);
  const other = clusterOf(1, { mode: 'revision', retention: 5 });
  putSome(other, 20);
  call(other, 1, { type: 'compaction', revision: 20, physical: false });
  advanceTime(other, 300 * S);
  expect(linesOf(other, 1, 'completed auto revision compaction')).toHaveLength(1);
  expect(linesOf(other, 1, 'failed to apply request')).toEqual([]);
});

test('invalid options are rejected', () => {
  expect(optionsError({ autoCompaction: { mode: 'periodic', period: 0 } })).toMatch(/retention/);
  expect(optionsError({ autoCompaction: { mode: 'revision', retention: -1 } })).toMatch(/retention/);
  expect(optionsError({ autoCompaction: { mode: 'revision', retention: 1_000 } })).toBeUndefined();
  expect(optionsError({ featureGates: ['LeaseCheckpointPersist'] })).toBe(
    'enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint',
  );
});
