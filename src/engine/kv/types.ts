/**
 * Option and result types of the store. They match the v3 API's shapes and names, so the server passes its requests through
 * unchanged. Revisions and counts are safe integers; keys and values are {@link Bytes}.
 */
import type { Bytes, Id64 } from '../../base/index.ts';

/** One key at one revision. etcd: mvccpb.KeyValue. */
export interface KeyValue {
  readonly key: Bytes;
  /** Main revision of the put that last created the key; 0 in a deletion. Updates keep it, so locks order their waiters by it. */
  readonly createRevision: number;
  /** Main revision of this change. It never goes back, so comparing it detects a change even if the old value is restored. */
  readonly modRevision: number;
  /**
   * Number of writes since the key was last created: 1 after creation, 0 in a deletion. It restarts after a deletion, so an equal
   * version does not prove that the key is unchanged.
   */
  readonly version: number;
  readonly value: Bytes;
  /** `ZERO_ID`: no lease. The store only records the id; the server manages leases. */
  readonly lease: Id64;
}

/** Errors of reads and compactions. etcd: mvcc.ErrCompacted, mvcc.ErrFutureRev. */
export interface RevisionError {
  readonly code: 'compacted' | 'futureRevision';
}

/** A put with `ignoreValue` or `ignoreLease` on an absent key. */
export interface PutError {
  readonly code: 'keyNotFound';
}

/** A watch on an empty key range. etcd: mvcc.ErrEmptyWatcherRange. */
export interface WatchError {
  readonly code: 'emptyWatcherRange';
}

/** A key or a key range, in etcd's convention. */
export interface KeyRange {
  readonly key: Bytes;
  /** '' = exactly `key`; '\0' = every key from `key` on; otherwise key <= k < rangeEnd, which may be empty. */
  readonly rangeEnd: Bytes;
}

export type SortOrder = 'none' | 'ascend' | 'descend';
export type SortTarget = 'key' | 'version' | 'create' | 'mod' | 'value';

/** etcd: RangeRequest. */
export interface RangeOptions extends KeyRange {
  /** 0 or less = no limit. */
  readonly limit: number;
  /** Main revision to read at; 0 or less = the current one. */
  readonly revision: number;
  /** 'none' with a target other than the key means 'ascend'. Ties stay in key order. */
  readonly sortOrder: SortOrder;
  readonly sortTarget: SortTarget;
  /** Returns the pairs with empty values. */
  readonly keysOnly: boolean;
  readonly countOnly: boolean;
  /** Inclusive bounds; 0 = unset. */
  readonly minModRevision: number;
  readonly maxModRevision: number;
  readonly minCreateRevision: number;
  readonly maxCreateRevision: number;
}

export interface RangeResult {
  /**
   * The current revision, even for a historical read. It goes into the response header. After a current read, a watch from the next
   * revision continues with no gap and no duplicate.
   */
  readonly revision: number;
  readonly kvs: readonly KeyValue[];
  /** The result was truncated by the limit. */
  readonly more: boolean;
  /** Keys in the range at the revision read, before limit and filters. */
  readonly count: number;
}

/** etcd: PutRequest, without `prevKv`: the store always returns the previous pair, and the server decides whether to send it. */
export interface PutOptions {
  readonly key: Bytes;
  readonly value: Bytes;
  readonly lease: Id64;
  /** Keeps the current value. The key must exist. */
  readonly ignoreValue: boolean;
  /** Keeps the current lease. The key must exist. */
  readonly ignoreLease: boolean;
}

export interface PutResult {
  readonly kv: KeyValue;
  /** The previous pair; undefined for a new key. */
  readonly prevKv: KeyValue | undefined;
}

export interface DeleteResult {
  readonly deleted: number;
  /** The deleted pairs, in key order. */
  readonly prevKvs: readonly KeyValue[];
}

/** The result of a finished write. */
export interface WriteResult {
  /** The store's revision after the write. */
  readonly revision: number;
  readonly changed: boolean;
}

export type CompareResult = 'equal' | 'greater' | 'less' | 'notEqual';

/** One condition of a transaction. With a range, it must hold for every key in the range. etcd: Compare. */
export type Compare = KeyRange & { readonly result: CompareResult } & (
    | { readonly target: 'version'; readonly version: number }
    | { readonly target: 'create'; readonly createRevision: number }
    | { readonly target: 'mod'; readonly modRevision: number }
    | { readonly target: 'value'; readonly value: Bytes }
    | { readonly target: 'lease'; readonly lease: Id64 }
  );

/** One change as a watch shows it. etcd: mvccpb.Event. */
export interface Event {
  readonly type: 'put' | 'delete';
  /** For a delete only key and modRevision are set. */
  readonly kv: KeyValue;
  /** If requested, the pair at modRevision - 1. Undefined for a creation, or if that revision was compacted. */
  readonly prevKv: KeyValue | undefined;
}

/** etcd: WatchCreateRequest. The caller must convert an empty key to '\0'. */
export interface WatchOptions extends KeyRange {
  /** 0 = from now on; up to the current revision: history first; above it: earlier events are dropped. */
  readonly startRevision: number;
  readonly prevKv: boolean;
  readonly noPut: boolean;
  readonly noDelete: boolean;
}

/** One message for one watcher. */
export interface WatcherResponse {
  readonly watcherId: number;
  /** The store's revision when the response was created; 0 if the start revision was compacted. */
  readonly revision: number;
  /** Positive if the start revision was compacted and the watcher was removed: the oldest readable revision. */
  readonly compactRevision: number;
  /**
   * By revision, then in the order of execution. A revision is never split over two responses: a client that reconnects resumes
   * after the last revision that it saw, and would miss the rest.
   */
  readonly events: readonly Event[];
}

/** etcd: HashKVResponse. */
export interface HashKvResult {
  /** CRC-32C, unsigned. */
  readonly hash: number;
  readonly compactRevision: number;
  readonly hashRevision: number;
}
