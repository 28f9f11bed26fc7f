/**
 * Public API of the multi-version (MVCC) store and its watchers, with etcd's semantics (etcd-io/etcd:server/storage/mvcc). The
 * state is plain data that these functions mutate; `cloneKv` copies it with structural sharing.
 */

export { compact, compactStep } from './compaction.ts';
export { hashKv } from './hashKv.ts';
export {
  type KeyHistory,
  keyHistories,
  missedChanges,
  newestChanges,
  storedKeys,
  type VersionSpan,
  versionSpans,
  visitChanges,
} from './keyHistory.ts';
export { intervalOf, rangeContains } from './keyInterval.ts';
export { checkRevision, DEFAULT_RANGE_OPTIONS, range } from './range.ts';
export { installSnapshot, type KvSnapshot, restoreKv, snapshotKv } from './snapshot.ts';
export type { Kv, WatcherState } from './state.ts';
export {
  cloneKv,
  compactRevision,
  createKv,
  currentRevision,
  getKey,
  keySearchCost,
  kvDigest,
  kvState,
  type StoredVersion,
  storedSizes,
} from './store.ts';
export { compareHolds, pairHolds } from './txnCompare.ts';
export type * from './types.ts';
export { storedSizeOf } from './versionLog.ts';
export {
  cancelWatcher,
  createWatcher,
  getWatcher,
  progressRevision,
  slowWatcherCount,
  syncWatchers,
  takeWatchResponses,
} from './watch.ts';
export { beginWrite, endWrite, type KvWrite, writeDelete, writePut, writeRange, writeRevision } from './write.ts';
