/** Maps keys and key ranges to the chart's row numbers and display text. `keys` is the result of `storedKeys`. */
import { type Bytes, firstWhere, prefixEnd, quoteGo } from '../../base/index.ts';
import { intervalOf, type KeyRange } from '../../engine/kv/index.ts';
import type { RowRange } from './storeChart.ts';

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
