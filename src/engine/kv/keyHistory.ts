/** Read-only inspection of key histories and watcher backlogs, for the UI. Not part of etcd's API. */
import { type Bytes, firstWhere } from '../../base/index.ts';
import { intervalOf } from './keyInterval.ts';
import { findNewest, visitNewest } from './keyTree.ts';
import type { Kv, Watcher } from './state.ts';
import type { KeyRange, KeyValue } from './types.ts';
import { isTombstone, newestVersions, type Version, versionAt, versionAtRevision, visitVersionsFrom } from './versionLog.ts';

/** The readable versions of one key. */
export interface KeyHistory {
  readonly key: Bytes;
  /** Oldest first; a deletion has version 0. */
  readonly versions: readonly KeyValue[];
  /** Older readable versions were omitted because of the limit. */
  readonly isTruncated: boolean;
}

/**
 * Returns the readable versions of every key in a range, in key order. Compacted versions are excluded even if they have not been
 * removed yet. Costs O(keys + versions).
 *
 * @param maxKeys the limit on histories returned; `keyCount` includes the rest
 * @param maxVersions the limit on versions per key; the newest are returned
 */
export function keyHistories(
  kv: Kv,
  range: KeyRange,
  maxKeys: number,
  maxVersions: number,
): { readonly histories: readonly KeyHistory[]; readonly keyCount: number } {
  const histories: KeyHistory[] = [];
  let keyCount = 0;
  const { start, end } = intervalOf(range);
  visitNewest(kv.keys, start, end, (newest) => {
    if (isTombstone(newest) && newest.kv.modRevision <= kv.compactRevision) return;
    if (++keyCount <= maxKeys) histories.push(historyOf(kv, newest, maxVersions));
  });
  return { histories, keyCount };
}

/** The keys that have a version which survives the latest compaction, in byte order. Costs O(keys). */
export function storedKeys(kv: Kv): readonly Bytes[] {
  const keys: Bytes[] = [];
  visitNewest(kv.keys, '\0', undefined, (newest) => {
    if (!isTombstone(newest) || newest.kv.modRevision >= kv.compactRevision) keys.push(newest.kv.key);
  });
  return keys;
}

/** A version or deletion of a key, and the change that ended it. */
export interface VersionSpan {
  readonly pair: KeyValue;
  readonly next: KeyValue | undefined;
}

/** A key's uncompacted versions that were current at some revision in `from` … `to`, oldest first. It skips the others. */
export function versionSpans(kv: Kv, key: Bytes, from: number, to: number): readonly VersionSpan[] {
  const newest = findNewest(kv.keys, key);
  if (newest === undefined) return [];
  const at = (revision: number) => versionAtRevision(kv.log, newest, revision)?.kv;
  const last = Math.max(to, kv.compactRevision);
  let pair = at(last);
  // Versions link only backwards.
  let next = pair === newest.kv ? undefined : at(last + firstWhere(newest.kv.modRevision - last, (i) => at(last + i) !== pair));
  const spans: VersionSpan[] = [];
  while (pair !== undefined && pair.modRevision <= to && (pair.version > 0 || pair.modRevision >= kv.compactRevision)) {
    spans.push({ pair, next });
    next = pair;
    pair = pair.modRevision > Math.max(from, kv.compactRevision) ? at(pair.modRevision - 1) : undefined;
  }
  return spans.reverse();
}

/** Visits the changes of the uncompacted revisions in `from` … `to`, in order. */
export function visitChanges(kv: Kv, from: number, to: number, visit: (change: KeyValue) => void): void {
  visitVersionsFrom(kv.log, Math.max(from, kv.compactRevision), (version) => {
    if (version.kv.modRevision > to) return false;
    visit(version.kv);
    return true;
  });
}

/** The changes of the newest revision, in order; a deletion has version 0. Call it before a compaction can remove them. */
export function newestChanges(kv: Kv): readonly KeyValue[] {
  return newestVersions(kv.log).map((version) => version.kv);
}

/**
 * Measures the backlog of events that a watcher has not been sent.
 *
 * @returns the first revision with possibly unsent events, and the number of unsent changes, capped at `limit`
 */
export function missedChanges(
  kv: Kv,
  { start, end, minRevision, options, state, waiting }: Readonly<Watcher>,
  limit: number,
): { readonly from: number; readonly count: number } {
  const from = waiting[0]?.kv.modRevision ?? minRevision;
  let count = Math.min(limit, waiting.length);
  if (state === 'synced' || count === limit) return { from, count };
  visitVersionsFrom(kv.log, minRevision, (version) => {
    const { key } = version.kv;
    const isInside = key >= start && (end === undefined || key < end);
    if (isInside && !(isTombstone(version) ? options.noDelete : options.noPut)) count++;
    return count < limit;
  });
  return { from, count };
}

function historyOf(kv: Kv, newest: Version, limit: number): KeyHistory {
  const versions: KeyValue[] = [newest.kv];
  let oldest = newest;
  for (;;) {
    // The version that was current at the compact revision is readable, but earlier ones are not.
    const before = oldest.kv.modRevision <= kv.compactRevision ? undefined : versionAt(kv.log, oldest.previous);
    if (before === undefined || (isTombstone(before) && before.kv.modRevision <= kv.compactRevision)) break;
    if (versions.length === limit) return { key: newest.kv.key, versions: versions.reverse(), isTruncated: true };
    versions.push(before.kv);
    oldest = before;
  }
  return { key: newest.kv.key, versions: versions.reverse(), isTruncated: false };
}
