/**
 * Finds a false compare of a failed txn. The response does not name one, so they are evaluated against the recorded changes of
 * keys.
 */
import { formatHex, keyText, utf8Encode, ZERO_ID } from '../../base/index.ts';
import { type Compare, pairHolds } from '../../engine/kv/index.ts';
import { MAX_NOTED_VALUE_SIZE } from '../../sim/index.ts';
import type { FailedTxn } from '../frame/callIndex.ts';
import { nameCompares } from '../frame/compareText.ts';
import type { LogTables } from '../frame/logTypes.ts';

/** @param tables undefined unless they hold every change of the store */
export function falseCompareOf({ compares, revision }: FailedTxn, tables: LogTables | undefined): readonly string[] {
  const results = compares.map((compare) => tables && evaluate(compare, tables, revision));
  const suspects = compares.filter((_, i) => results[i] !== true);
  const found = suspects.length === 1 ? suspects[0] : compares[results.indexOf(false)];
  return nameCompares(found ? [found] : []);
}

/** Returns undefined for a range of keys, for the order of leases, and for a value that is not recorded exactly. */
function evaluate(compare: Compare, { changes, revisionAt }: LogTables, revision: number): boolean | undefined {
  const { key } = compare;
  if (compare.rangeEnd !== '') return undefined;
  const revisionOf = (index = 0): number => revisionAt.get(index) ?? Number.POSITIVE_INFINITY;
  const history = (changes.get(keyText(key)) ?? []).filter(({ index }) => revisionOf(index) <= revision);
  const last = history.at(-1);
  if (last?.value === undefined) return pairHolds(compare, undefined);
  if (compare.target === 'lease') {
    const isEqual = formatHex(compare.lease) === (last.lease ?? formatHex(ZERO_ID));
    if (compare.result === 'equal') return isEqual;
    return compare.result === 'notEqual' ? !isEqual : undefined;
  }
  const value = utf8Encode(last.value);
  const isExact = value.length < MAX_NOTED_VALUE_SIZE && !last.value.includes('\ufffd');
  if (compare.target === 'value' && !isExact) return undefined;
  const createRevision = revisionOf(history.findLast(({ version }) => version === 1)?.index);
  const modRevision = revisionOf(last.index);
  return pairHolds(compare, { key, value, createRevision, modRevision, version: last.version ?? 0, lease: ZERO_ID });
}
