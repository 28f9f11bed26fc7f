/** The checkers' own model of etcd's store: every key's versions, and every revision's changes. */
import {
  type Bytes,
  byText,
  type Chunks,
  chunkAt,
  chunkDrop,
  chunkPush,
  chunkTruncate,
  createChunks,
  firstWhere,
  type Id64,
  ZERO_ID,
} from '../../../base/index.ts';
import type { KeyValue } from '../../../engine/server/index.ts';
import type { SimTime } from '../../run/scenario.ts';

/** A log entry as the first member applied it. */
export interface AppliedEntry {
  readonly time: SimTime;
  readonly member: number;
  readonly term: number;
  readonly index: number;
  /** The store's revision after it. */
  readonly revision: number;
  /** 0 = no client requested it. */
  readonly call: number;
}

export interface Revision {
  readonly entry: AppliedEntry;
  /** In execution order. A deletion has version 0. */
  changes: KeyValue[];
}

export interface ModelStore {
  /** By revision number. The store can be read at each of them. */
  readonly revisions: Chunks<Revision>;
  /** Oldest first. */
  readonly versions: Map<Bytes, KeyValue[]>;
  /** The keys that exist now, in byte order. */
  readonly keys: Bytes[];
  readonly keysByLease: Map<Id64, Set<Bytes>>;
}

export interface ModelKeyRange {
  readonly key: Bytes;
  /** '' = exactly `key`; '\0' = every key from `key` on. */
  readonly rangeEnd: Bytes;
}

/**
 * A store at the revision of `entry`.
 *
 * @param versions the contents of a restored store, in execution order
 * @param oldest the lowest revision that they describe completely
 */
export function createModelStore(entry: AppliedEntry, versions: readonly KeyValue[] = [], oldest = 1): ModelStore {
  const store: ModelStore = { revisions: createChunks(oldest), versions: new Map(), keys: [], keysByLease: new Map() };
  while (store.revisions.end <= entry.revision) chunkPush(store.revisions, { entry, changes: [] });
  for (const version of versions) addVersion(store, version);
  return store;
}

export function revisionOf({ revisions }: ModelStore): number {
  return revisions.end - 1;
}

/** Adds a version to the revision that it names. */
export function addVersion(store: ModelStore, version: KeyValue): void {
  const versions = store.versions.get(version.key) ?? [];
  if (versions.length === 0) store.versions.set(version.key, versions);
  reindex(store, versions.at(-1), version);
  versions.push(version);
  const revision = chunkAt(store.revisions, version.modRevision);
  // Most revisions have one change, and a first `push` reserves room for 17.
  if (revision?.changes.length === 0) revision.changes = [version];
  else revision?.changes.push(version);
}

/** Undoes all revisions after `revision`. */
export function rollBack(store: ModelStore, revision: number): void {
  for (let reverted = revisionOf(store); reverted > revision; reverted--) {
    for (const { key } of chunkAt(store.revisions, reverted)?.changes ?? []) {
      const versions = store.versions.get(key) ?? [];
      reindex(store, versions.pop(), versions.at(-1));
    }
    chunkTruncate(store.revisions, reverted);
  }
}

/** Drops what only reads below `revision` would need. */
export function forgetBefore(store: ModelStore, revision: number): void {
  chunkDrop(store.revisions, revision);
  for (const [key, versions] of store.versions) {
    // The last version below it is the previous pair of a change at it.
    const count = countUpTo(versions, revision - 1);
    versions.splice(0, versions[count - 1]?.version === 0 ? count : Math.max(0, count - 1));
    if (versions.length === 0) store.versions.delete(key);
  }
}

/** The last change of a key at or before a revision, which may be its deletion. */
export function versionAt(store: ModelStore, key: Bytes, revision: number): KeyValue | undefined {
  const versions = store.versions.get(key);
  return versions?.[countUpTo(versions, revision) - 1];
}

export function pairAt(store: ModelStore, key: Bytes, revision: number): KeyValue | undefined {
  const version = versionAt(store, key, revision);
  return version?.version === 0 ? undefined : version;
}

/** The pairs of a range at a revision, in key order. */
export function pairsAt(store: ModelStore, range: ModelKeyRange, revision: number): KeyValue[] {
  const pairs: KeyValue[] = [];
  for (const key of range.rangeEnd === '' ? [range.key] : keysSince(store, range, revision)) {
    const pair = pairAt(store, key, revision);
    if (pair !== undefined) pairs.push(pair);
  }
  return pairs;
}

/** The changes of a range in the revisions `from` to `to`, in execution order. */
export function changesIn(store: ModelStore, range: ModelKeyRange, from: number, to: number): KeyValue[] {
  if (range.rangeEnd === '') {
    const versions = store.versions.get(range.key) ?? [];
    return versions.slice(countUpTo(versions, from - 1), countUpTo(versions, to));
  }
  const changes: KeyValue[] = [];
  for (let revision = from; revision <= to; revision++) {
    for (const change of chunkAt(store.revisions, revision)?.changes ?? []) if (contains(range, change.key)) changes.push(change);
  }
  return changes;
}

export function contains({ key, rangeEnd }: ModelKeyRange, point: Bytes): boolean {
  return rangeEnd === '' ? point === key : point >= key && (rangeEnd === '\0' || point < rangeEnd);
}

/** The keys of a range that exist now or were deleted after `revision`, in byte order. */
function keysSince(store: ModelStore, range: ModelKeyRange, revision: number): Bytes[] {
  const { keys } = store;
  const existing = keys.slice(positionOf(keys, range.key), range.rangeEnd === '\0' ? undefined : positionOf(keys, range.rangeEnd));
  const deleted = changesIn(store, range, revision + 1, revisionOf(store)).filter(({ version }) => version === 0);
  return deleted.length === 0 ? existing : [...new Set([...existing, ...deleted.map(({ key }) => key)])].sort(byText);
}

/** Updates the lists of keys after a key's newest version has changed. */
function reindex({ keys, keysByLease }: ModelStore, before: KeyValue | undefined, after: KeyValue | undefined): void {
  const existed = before !== undefined && before.version > 0;
  const exists = after !== undefined && after.version > 0;
  if (existed && !exists) keys.splice(positionOf(keys, before.key), 1);
  if (exists && !existed) keys.splice(positionOf(keys, after.key), 0, after.key);
  if (existed && before.lease !== ZERO_ID) {
    const attached = keysByLease.get(before.lease);
    attached?.delete(before.key);
    if (attached?.size === 0) keysByLease.delete(before.lease);
  }
  if (exists && after.lease !== ZERO_ID) keysByLease.set(after.lease, (keysByLease.get(after.lease) ?? new Set()).add(after.key));
}

function positionOf(keys: readonly Bytes[], key: Bytes): number {
  return firstWhere(keys.length, (i) => (keys[i] ?? '') >= key);
}

function countUpTo(versions: readonly KeyValue[], revision: number): number {
  if ((versions.at(-1)?.modRevision ?? 0) <= revision) return versions.length;
  return firstWhere(versions.length, (i) => (versions[i]?.modRevision ?? 0) > revision);
}
