/** Creates, clones, queries and digests a store. */
import { assert, type Bytes, digestOf } from '../../base/index.ts';
import { createKeyTree, findPair } from './keyTree.ts';
import { type SearchCost, searchCost } from './keyTreeChecks.ts';
import type { CompactionJob, Kv } from './state.ts';
import type { HashKvResult, KeyValue } from './types.ts';
import {
  chunkDigests,
  cloneVersionLog,
  createVersionLog,
  listVersions,
  type Owner,
  storedSizeOf,
  type Version,
  visitVersionsFrom,
} from './versionLog.ts';
import { cloneWatchers, createWatchers, watchersState } from './watch.ts';

/** An empty store, at revision 1. */
export function createKv(): Kv {
  const owner: Owner = {};
  return {
    owner,
    revision: 1,
    compactRevision: -1,
    finishedCompactRevision: -1,
    compactions: [],
    compactionHashes: [],
    isWriting: false,
    log: createVersionLog(owner),
    keys: createKeyTree(owner),
    watchers: createWatchers(),
  };
}

/**
 * Returns an independent copy. Key-values and both indexes are shared, so the cost does not depend on their size. Only watchers,
 * pending responses and running compactions are copied.
 */
export function cloneKv(kv: Kv): Kv {
  assert(!kv.isWriting, 'a store is not copied in the middle of a write');
  // With new owner tokens, both stores copy a node before changing it.
  kv.owner = {};
  return {
    ...kv,
    owner: {},
    compactions: kv.compactions.map((job) => ({ ...job })),
    compactionHashes: kv.compactionHashes.slice(),
    log: cloneVersionLog(kv.log),
    watchers: cloneWatchers(kv.watchers),
  };
}

/** Main revision of the last change; 1 in an empty store. In the middle of a write: the one before it. */
export function currentRevision(kv: Kv): number {
  return kv.revision;
}

/** The oldest revision that can be read; -1 in a store that was never compacted. */
export function compactRevision(kv: Kv): number {
  return kv.compactRevision;
}

/** The pair of one key now, earlier changes of an open write included; undefined if it is absent. */
export function getKey(kv: Kv, key: Bytes): KeyValue | undefined {
  return findPair(kv.keys, key);
}

/** Measures the cost of looking up a key. */
export function keySearchCost(kv: Kv, key: Bytes): SearchCost {
  return searchCost(kv.keys, key);
}

/** One stored change. */
export interface StoredVersion {
  /** Place among the changes of its main revision, from 0. */
  readonly sub: number;
  /** A tombstone if its version is 0; then only key and modRevision are set. */
  readonly kv: KeyValue;
}

/** The size in bytes of each stored version, in write order. @param from the first revision to include */
export function storedSizes(kv: Kv, from: number): readonly number[] {
  const sizes: number[] = [];
  visitVersionsFrom(kv.log, from, (version) => {
    sizes.push(storedSizeOf(version));
    return true;
  });
  return sizes;
}

/** See {@link kvState}. */
export interface KvState {
  readonly revision: number;
  readonly compactRevision: number;
  readonly finishedCompactRevision: number;
  readonly compactions: readonly Omit<CompactionJob, 'cursor'>[];
  readonly compactionHashes: readonly HashKvResult[];
  /** In write order. */
  readonly versions: readonly StoredVersion[];
  readonly watchers: ReturnType<typeof watchersState>;
}

/**
 * The whole state as plain arrays in a canonical order, so that equal states compare equal whatever their history. Costs
 * O(versions).
 */
export function kvState(kv: Kv): KvState {
  return { ...attachedState(kv), versions: listVersions(kv.log).map(toStored) };
}

/**
 * A digest of the whole state in O(changes since the last call): chunk digests are cached and shared with clones. Stores with the
 * same history have the same digest, but a store restored from a snapshot has a different one.
 */
export function kvDigest(kv: Kv): string {
  return digestOf({
    ...attachedState(kv),
    versions: chunkDigests(kv.log, (versions) => digestOf(versions.map(toStored))),
  });
}

/** The state without the versions. */
function attachedState(kv: Kv): Omit<KvState, 'versions'> {
  return {
    revision: kv.revision,
    compactRevision: kv.compactRevision,
    finishedCompactRevision: kv.finishedCompactRevision,
    // Positions differ between a store and one that was restored from its snapshot.
    compactions: kv.compactions.map(({ cursor: _, ...job }) => job),
    compactionHashes: kv.compactionHashes.slice(),
    watchers: watchersState(kv.watchers),
  };
}

export function toStored({ sub, kv }: Version): StoredVersion {
  return { sub, kv };
}
