/** Maps keys and key ranges to the chart's row numbers and display text. `keys` is the result of `storedKeys`. */
import { type Bytes, firstWhere, prefixEnd, quoteGo } from '../../base/index.ts';
import { intervalOf, type KeyRange } from '../../engine/kv/index.ts';
import type { RowRange, StoreRow } from './storeChart.ts';

const MAX_SIBLINGS = 32;

/** The row of a key, or of the next key if it has none. */
export function rowOfKey(keys: readonly Bytes[], key: Bytes): number {
  return firstWhere(keys.length, (row) => (keys[row] ?? '') >= key);
}

export function rowRangeOf(keys: readonly Bytes[], range: KeyRange): RowRange {
  const { start, end } = intervalOf(range);
  const firstRow = rowOfKey(keys, start);
  const endRow = end === undefined ? keys.length : Math.max(firstRow, rowOfKey(keys, end));
  return { kind: rangeKind(range), key: escapeBytes(range.key), rangeEnd: escapeBytes(range.rangeEnd), firstRow, endRow };
}

/** A key up to and including its last slash. A slash at its end does not count, so that something follows the prefix. */
export function slashPrefix(key: string): string {
  return key.slice(0, key.slice(0, -1).lastIndexOf('/') + 1);
}

/** Looks at the whole store by binary search, so that a key is printed the same way in every window. */
export function describeKey(keys: readonly Bytes[], bytes: Bytes): Omit<StoreRow, 'bars'> {
  const row = rowOfKey(keys, bytes);
  const ownPrefix = slashPrefix(bytes);
  const start = rowOfKey(keys, ownPrefix);
  const siblings = keys.slice(start, start + MAX_SIBLINGS).filter((key) => slashPrefix(key) === ownPrefix);
  return {
    bytes,
    key: escapeBytes(bytes),
    sharedPrefix: escapeBytes(sharedPrefix(keys, bytes.slice(0, bytes.indexOf('/', 1) + 1))),
    longestSibling: escapeBytes(siblings.reduce((longest, key) => (key.length > longest.length ? key : longest), bytes)),
    neighbours: [keys[row - 1], keys[row + 1]].flatMap((key) => (key === undefined ? [] : escapeBytes(key))),
  };
}

function sharedPrefix(keys: readonly Bytes[], segment: Bytes): Bytes {
  if (segment === '') return '';
  const first = keys[rowOfKey(keys, segment)] ?? '';
  const last = keys[rowOfKey(keys, prefixEnd(segment)) - 1] ?? '';
  if (first === last) return '';
  const difference = firstWhere(first.length, (i) => !last.startsWith(first.slice(0, i + 1)));
  return slashPrefix(first.slice(0, difference + 1));
}

/** Classifies a range as etcdctl's flags express it; etcd itself only has a key and a range end. */
export function rangeKind({ key, rangeEnd }: KeyRange): RowRange['kind'] {
  if (rangeEnd === '') return 'key';
  if (rangeEnd === '\0') return key === '\0' || key === '' ? 'all' : 'from';
  return rangeEnd === prefixEnd(key) ? 'prefix' : 'range';
}

/** Decodes UTF-8, and escapes what is not printable as Go does: `a\n\xff`. */
export function escapeBytes(bytes: Bytes): string {
  return bytes.replace(/[^ -~]+/g, (part) => quoteGo(part).slice(1, -1));
}
