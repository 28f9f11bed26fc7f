/** Range reads at the current or a past revision, with limits, filters and sorting. */
import { assert, byNumber, byText, fail, ok, type Result, unreachable } from '../../base/index.ts';
import { intervalOf } from './keyInterval.ts';
import { collectLive, countLiveBetween, findNewest, findPair, visitNewest } from './keyTree.ts';
import type { Kv } from './state.ts';
import type { KeyRange, KeyValue, RangeOptions, RangeResult, RevisionError, SortTarget } from './types.ts';
import { isTombstone, type Version, versionAtRevision } from './versionLog.ts';

/** Default options for a read of the current revision. Spread them after the key fields: V8 does that ten times faster. */
export const DEFAULT_RANGE_OPTIONS: Omit<RangeOptions, 'key' | 'rangeEnd'> = {
  limit: 0,
  revision: 0,
  sortOrder: 'none',
  sortTarget: 'key',
  keysOnly: false,
  countOnly: false,
  minModRevision: 0,
  maxModRevision: 0,
  minCreateRevision: 0,
  maxCreateRevision: 0,
};

/**
 * Reads the newest version of each key of a range as it stood at `options.revision`.
 *
 * @returns key-values in byte order of key or as sorted; the array is fresh, the key-values are shared. Fails with
 *   `futureRevision` above the current revision and with `compacted` below the compact revision; equal to it is readable.
 * @see etcd-io/etcd:server/etcdserver/txn/txn.go
 */
export function range(kv: Kv, options: RangeOptions): Result<RangeResult, RevisionError> {
  assert(!kv.isWriting, 'inside a write its own reads are made, with writeRange');
  return rangeAt(kv, options, kv.revision);
}

/** {@link range} with an explicit current revision, so that an open write can read its own changes. */
export function rangeAt(kv: Kv, options: RangeOptions, current: number): Result<RangeResult, RevisionError> {
  const error = checkRevision(kv, options.revision, current);
  if (error !== undefined) return fail(error);
  const revision = options.revision > 0 ? options.revision : current;
  const isCurrent = revision === current;
  if (options.countOnly) {
    const count = isCurrent ? countCurrent(kv, options) : collectPast(kv, options, revision).length;
    return ok({ revision: current, kvs: [], more: false, count });
  }

  const limit = options.limit > 0 ? options.limit : Number.POSITIVE_INFINITY;
  const isSorted = options.sortTarget !== 'key' || options.sortOrder === 'descend';
  // With a sort or a filter, the first keys need not be the first results, so the limit is applied last.
  const needsAllPairs = isSorted || hasFilter(options);
  const found = isCurrent
    ? collectCurrent(kv, options, needsAllPairs ? Number.POSITIVE_INFINITY : limit)
    : collectPast(kv, options, revision);
  const isAll = needsAllPairs || !isCurrent || found.length < limit;
  // `count` covers the whole range. If the limit ended the scan early, the index supplies it without visiting the remaining keys.
  const count = isAll ? found.length : countCurrent(kv, options);

  let kvs = found;
  if (hasFilter(options)) kvs = kvs.filter((pair) => passesFilter(options, pair));
  if (isSorted) sortPairs(kvs, options.sortTarget, options.sortOrder === 'descend');
  const more = isAll ? kvs.length > limit : count > limit;
  if (kvs.length > limit) kvs = kvs.slice(0, limit);
  // The pairs are the stored ones, so clearing their values in place would erase the data.
  if (options.keysOnly) kvs = kvs.map((pair) => ({ ...pair, value: '' }));
  return ok({ revision: current, kvs, more, count });
}

/** Returns the error for a read at `revision`, if any. Also used to check a transaction before it runs. */
export function checkRevision(kv: Kv, revision: number, current: number = kv.revision): RevisionError | undefined {
  // Answering with the present state would let two reads at the same revision differ.
  if (revision > current) return { code: 'futureRevision' };
  // Some versions of that time may be gone, and their keys would silently be missing from the result.
  if (revision > 0 && revision < kv.compactRevision) return { code: 'compacted' };
  return undefined;
}

function countCurrent(kv: Kv, options: RangeOptions): number {
  if (options.rangeEnd === '') return collectCurrent(kv, options, 1).length;
  const { start, end } = intervalOf(options);
  return countLiveBetween(kv.keys, start, end);
}

/** The first `limit` current pairs of a range, in key order, as a new array. */
export function collectCurrent(kv: Kv, options: KeyRange, limit: number): KeyValue[] {
  if (options.rangeEnd === '') {
    const pair = findPair(kv.keys, options.key);
    return pair === undefined ? [] : [pair];
  }
  const { start, end } = intervalOf(options);
  const found: KeyValue[] = [];
  collectLive(kv.keys, start, end, limit, found);
  return found;
}

/**
 * Visits deleted keys too, since they may have been live at `revision`. The index counts only the keys that are live now, so a past
 * count needs all pairs, whatever the limit.
 */
function collectPast(kv: Kv, options: RangeOptions, revision: number): KeyValue[] {
  const pairOf = (newest: Version | undefined): KeyValue | undefined => {
    const version = newest && versionAtRevision(kv.log, newest, revision);
    return version === undefined || isTombstone(version) ? undefined : version.kv;
  };
  if (options.rangeEnd === '') {
    const pair = pairOf(findNewest(kv.keys, options.key));
    return pair === undefined ? [] : [pair]; // responses are retained, and `push` would reserve room for 17
  }
  const found: KeyValue[] = [];
  const { start, end } = intervalOf(options);
  visitNewest(kv.keys, start, end, (newest) => {
    const pair = pairOf(newest);
    if (pair !== undefined) found.push(pair);
  });
  return found;
}

function hasFilter(options: RangeOptions): boolean {
  return (
    options.minModRevision !== 0 ||
    options.maxModRevision !== 0 ||
    options.minCreateRevision !== 0 ||
    options.maxCreateRevision !== 0
  );
}

function passesFilter(options: RangeOptions, pair: KeyValue): boolean {
  const { modRevision, createRevision } = pair;
  if (options.minModRevision !== 0 && modRevision < options.minModRevision) return false;
  if (options.maxModRevision !== 0 && modRevision > options.maxModRevision) return false;
  if (options.minCreateRevision !== 0 && createRevision < options.minCreateRevision) return false;
  return options.maxCreateRevision === 0 || createRevision <= options.maxCreateRevision;
}

/** Sorts in place. The sort is stable, so ties stay in key order in both directions. */
function sortPairs(pairs: KeyValue[], target: SortTarget, isDescending: boolean): void {
  const sign = isDescending ? -1 : 1;
  pairs.sort((a, b) => sign * comparePairs(a, b, target));
}

function comparePairs(a: KeyValue, b: KeyValue, target: SortTarget): number {
  switch (target) {
    case 'key':
      return byText(a.key, b.key);
    case 'version':
      return byNumber(a.version, b.version);
    case 'create':
      return byNumber(a.createRevision, b.createRevision);
    case 'mod':
      return byNumber(a.modRevision, b.modRevision);
    case 'value':
      return byText(a.value, b.value);
    default:
      return unreachable(target);
  }
}
