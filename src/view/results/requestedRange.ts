/** Describes the keys of a request as a user thinks of them: one key, a prefix, a range, or all keys from one on. */
import { prefixEnd, readableKey } from '../../base/index.ts';
import type { KeyRange } from '../../engine/kv/index.ts';
import type { RequestedRange } from '../frame/commandResult.ts';
import { shortKey } from '../frame/keyChanges.ts';

/** The keys are shortened for display. A range that ends where its prefix ends is the same request as that prefix. */
export function requestedRangeOf(range: KeyRange): RequestedRange {
  const { rangeEnd } = range;
  const key = shortKey(readableKey(range.key));
  if (rangeEnd === '') return { is: 'key', key };
  if (rangeEnd === '\0') return range.key <= '\0' ? { is: 'all' } : { is: 'from', key };
  if (rangeEnd === prefixEnd(range.key)) return { is: 'prefix', prefix: key };
  return { is: range.key < rangeEnd ? 'range' : 'backwards', key, end: shortKey(readableKey(rangeEnd)) };
}
