/** State types of the store, its compaction jobs and its watchers. */
import type { Bytes } from '../../base/index.ts';
import type { KeyNode } from './keyNode.ts';
import type { Event, HashKvResult, WatcherResponse, WatchOptions } from './types.ts';
import type { Owner, VersionLog } from './versionLog.ts';

/** A member's key-value store: plain data, changed in place by the functions of this folder. */
export interface Kv {
  /** Copy-on-write token; see {@link Owner}. */
  owner: Owner;
  /**
   * Main revision of the last change. It is 1 in an empty store; 0 in a request means "current". It is not the Raft index, because
   * many entries change no key; members agree on it because they apply the same entries in the same order.
   */
  revision: number;
  /**
   * Reads below it fail; -1 if the store was never compacted. It moves as soon as a compaction is scheduled. If it followed the
   * sweep, which each member runs at its own pace, the same entry could succeed on one member and fail on another.
   */
  compactRevision: number;
  /** The last compaction whose sweep is done; -1 if there was none. It tells a restart whether a sweep was interrupted. */
  finishedCompactRevision: number;
  /** Unfinished compactions. The first is running. */
  compactions: CompactionJob[];
  /** Hashes of finished compactions, oldest first. They cannot be computed later, as the versions are gone. Not persisted. */
  compactionHashes: HashKvResult[];
  /** Between `beginWrite` and `endWrite`. The indexes are then ahead of `revision`, so other readers would see half a write. */
  isWriting: boolean;
  /** Every version, by revision. Without this order, a watcher that catches up would have to search every key's history. */
  log: VersionLog;
  /** The newest version of each key, by key. A range read needs this order, and would otherwise have to scan the whole log. */
  keys: KeyNode;
  watchers: Watchers;
}

/** A scheduled compaction and the progress of its sweep. */
export interface CompactionJob {
  readonly revision: number;
  /** The compact revision before it. The hash depends on it too, so two members' hashes are comparable only if it is equal. */
  readonly previousRevision: number;
  /** False if it was queued behind an unfinished compaction, because it then sees different versions than on other members. */
  readonly storesHash: boolean;
  /** Position in the version log of the first version not yet scanned. */
  cursor: number;
  /** Running hash of the scanned versions. */
  crc: number;
}

/**
 * 'synced' watchers get events with each write, 'unsynced' ones from history in the next sync round, and a 'victim' is blocked
 * until its stream's buffer has space (etcd-io/etcd:server/storage/mvcc/watchable_store.go).
 */
export type WatcherState = 'synced' | 'unsynced' | 'victim';

/** A subscription to the changes in a key range. Only `watch.ts` mutates it. */
export interface Watcher {
  readonly id: number;
  readonly options: WatchOptions;
  readonly start: Bytes;
  /** Exclusive end of the range; undefined = unbounded. */
  readonly end: Bytes | undefined;
  /**
   * The lowest revision still to be sent, apart from a victim's `waiting` events. As in etcd it advances only on a send or a sync,
   * so it lags for a synced watcher of a quiet key. If a snapshot then makes that watcher unsynced, it can be canceled as compacted
   * although it has missed nothing.
   */
  minRevision: number;
  state: WatcherState;
  /** Number of responses in its stream that have not been taken yet. */
  buffered: number;
  /** The events that did not fit into a victim's stream. Empty for other watchers. */
  waiting: readonly Event[];
}

/** Watchers indexed by key, so that a change need not be tested against all of them. Those of ranges are tested one by one. */
export interface WatcherGroup {
  readonly byKey: Map<Bytes, Set<number>>;
  readonly ranges: Set<number>;
}

/** All watchers of a store and their pending responses. */
export interface Watchers {
  readonly all: Map<number, Watcher>;
  readonly synced: WatcherGroup;
  /** Least recently served first. A sync round serves only so many, and in a fixed order the last ones could starve. */
  readonly unsynced: Set<number>;
  /** Longest waiting first. */
  readonly victims: Set<number>;
  /** In creation order. */
  responses: WatcherResponse[];
}
