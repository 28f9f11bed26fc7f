/** Write transactions: puts and deletes that share one main revision. */
import { assert, fail, ok, type Result, ZERO_ID } from '../../base/index.ts';
import { updateNewest } from './keyTree.ts';
import { collectCurrent, rangeAt } from './range.ts';
import type { Kv } from './state.ts';
import { getKey } from './store.ts';
import type {
  DeleteResult,
  KeyRange,
  KeyValue,
  PutError,
  PutOptions,
  PutResult,
  RangeOptions,
  RangeResult,
  RevisionError,
  WriteResult,
} from './types.ts';
import { appendVersion, isTombstone, type Version } from './versionLog.ts';
import { notifyWatchers } from './watch.ts';

/**
 * An open write transaction. All its changes get one main revision, so there is no revision at which a read or a watcher could see
 * only some of them. They are immediately visible to its own reads.
 */
export interface KvWrite {
  readonly kv: Kv;
  /** Main revision of its changes, if there will be any. */
  readonly main: number;
  /** In execution order. The array index is the sub revision, which orders the changes that share a main revision. */
  readonly changes: Version[];
}

/**
 * Opens a write. Only one can be open, and it must end with {@link endWrite}. It cannot be rolled back, so the caller must find
 * everything that could make a transaction fail before its first change.
 */
export function beginWrite(kv: Kv): KvWrite {
  assert(!kv.isWriting, 'one write at a time');
  kv.isWriting = true;
  return { kv, main: kv.revision + 1, changes: [] };
}

/** The revision that the write shows in its inner headers: its own main once something changed, else the current one. */
export function writeRevision(write: KvWrite): number {
  return write.changes.length > 0 ? write.main : write.kv.revision;
}

/**
 * Sets a key. Putting the same value again counts as a change, and a put without a lease detaches the old one.
 *
 * @returns fails with `keyNotFound`, changing nothing, if `ignoreValue` or `ignoreLease` is set and the key is absent
 */
export function writePut(write: KvWrite, options: PutOptions): Result<PutResult, PutError> {
  const { kv } = write;
  if ((options.ignoreValue || options.ignoreLease) && getKey(kv, options.key) === undefined) return fail({ code: 'keyNotFound' });
  let result: PutResult | undefined;
  kv.keys = updateNewest(kv.keys, kv.owner, options.key, (newest) => {
    // After a deletion the key starts a new generation. Locks rely on that: a client that released a lock and asks again must get a
    // new `createRevision`, or it would go ahead of those already waiting.
    const prevKv = newest === undefined || isTombstone(newest) ? undefined : newest.kv;
    const pair: KeyValue = {
      key: options.key,
      createRevision: prevKv === undefined ? write.main : prevKv.createRevision,
      modRevision: write.main,
      version: prevKv === undefined ? 1 : prevKv.version + 1,
      value: options.ignoreValue && prevKv !== undefined ? prevKv.value : options.value,
      lease: options.ignoreLease && prevKv !== undefined ? prevKv.lease : options.lease,
    };
    result = { kv: pair, prevKv };
    return change(write, newest, pair);
  });
  assert(result !== undefined, 'a put always changes its key');
  return ok(result);
}

/**
 * Deletes every key of a range, in key order; nothing changes if there is none. A deletion appends a tombstone. Removing the key
 * instead would change what past revisions read, and leave no event for a watcher that catches up later.
 */
export function writeDelete(write: KvWrite, keys: KeyRange): DeleteResult {
  const { kv } = write;
  const found = collectCurrent(kv, keys, Number.POSITIVE_INFINITY);
  for (const { key } of found) {
    const tombstone: KeyValue = { key, createRevision: 0, modRevision: write.main, version: 0, value: '', lease: ZERO_ID };
    kv.keys = updateNewest(kv.keys, kv.owner, key, (newest) => change(write, newest, tombstone));
  }
  return { deleted: found.length, prevKvs: found };
}

/** A read inside the write: sees its earlier changes. Otherwise as `range`. */
export function writeRange(write: KvWrite, options: RangeOptions): Result<RangeResult, RevisionError> {
  return rangeAt(write.kv, options, writeRevision(write));
}

/**
 * Ends a write. If anything changed, synced watchers get the events and then the current revision increases by one. A write without
 * changes uses no revision: it would leave no version, and `restoreKv` derives the revision from the stored versions.
 */
export function endWrite(write: KvWrite): WriteResult {
  const { kv, changes } = write;
  assert(kv.isWriting, 'a write is ended once');
  const changed = changes.length > 0;
  if (changed) {
    notifyWatchers(kv, write.main, changes);
    kv.revision = write.main;
  }
  kv.isWriting = false;
  return { revision: kv.revision, changed };
}

function change(write: KvWrite, newest: Version | undefined, pair: KeyValue): Version {
  // etcd's duplicate check misses some cases, so a key can get two versions with the same main revision.
  assert(newest === undefined || newest.kv.modRevision <= write.main, 'a key changes in the order of revisions', { key: pair.key });
  const version = appendVersion(write.kv.log, write.kv.owner, newest, pair, write.changes.length, write.kv.compactRevision);
  write.changes.push(version);
  return version;
}
