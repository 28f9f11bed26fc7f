/** The value that a txn's compare found. The inspector and Why share it. */
import type { CompareReport } from '../../view/index.ts';

export function foundByCompare({ compare, result }: CompareReport): string {
  if (result === undefined) return 'not evaluated: etcd stops at the first compare that fails';
  if (!result.exists)
    return compare.target === 'value' ? 'no such key, so every compare of its value fails' : 'no such key, which counts as 0';
  if (result.witness === undefined) return 'false for one of the later keys in the range';
  const { key, actual } = result.witness;
  if (compare.rangeEnd === '') return `it was ${actual}`;
  return `${result.holds ? 'true for every key in the range; ' : ''}for ${key} it was ${actual}`;
}
