/** Converts etcd's `key` and `rangeEnd` convention to a half-open interval. */
import type { Bytes } from '../../base/index.ts';
import type { KeyRange } from './types.ts';

/** The keys in [start, end). An undefined `end` means unbounded. */
export interface KeyInterval {
  readonly start: Bytes;
  readonly end: Bytes | undefined;
}

/** A single key ends at its successor in byte order. `'\0'` can mean unbounded: as a real end, it would exclude every key. */
export function intervalOf(range: KeyRange): KeyInterval {
  if (range.rangeEnd === '') return { start: range.key, end: `${range.key}\0` };
  return { start: range.key, end: range.rangeEnd === '\0' ? undefined : range.rangeEnd };
}

export function rangeContains(range: KeyRange, key: Bytes): boolean {
  if (range.rangeEnd === '') return key === range.key;
  const { start, end } = intervalOf(range);
  return key >= start && (end === undefined || key < end);
}
