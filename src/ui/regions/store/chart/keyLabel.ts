/** Splits a key into the prefix that is printed over its rows and the name in its row. Neither depends on the rows in view. */
import { shortHex } from '../../../../base/index.ts';
import { type StoreRow, slashPrefix } from '../../../../view/index.ts';
import { columnCount } from '../../../core/format/textWidth.ts';
import { keyDifferences, keyEnds } from '../../log/cellText.ts';

/** A shorter prefix, such as `/app/`, saves too little to take a line. In characters. */
const MIN_PREFIX_WIDTH = 7;
/** Such keys fit the narrowest column, so a few of them are easier to read whole. */
const SHORT_KEY_WIDTH = 15;

export interface KeyLabel {
  readonly prefix: string;
  readonly name: string;
}

/** @param maxWidth of the name, in characters of a monospaced font */
export function keyLabel(
  { key, sharedPrefix, longestSibling, neighbours }: StoreRow,
  maxWidth: number,
  hasFewKeys = false,
): KeyLabel {
  if (hasFewKeys && columnCount(longestSibling) <= SHORT_KEY_WIDTH) return { prefix: '', name: key };
  const shared = columnCount(sharedPrefix) < MIN_PREFIX_WIDTH ? '' : sharedPrefix;
  const prefix = columnCount(shortenLeaseId(longestSibling).slice(shared.length)) > maxWidth ? slashPrefix(key) : shared;
  const nameOf = (whole: string) => keyEnds(shortenLeaseId(whole).slice(prefix.length), maxWidth);
  const name = nameOf(key);
  const lookalikes = neighbours.filter((other) => other.startsWith(prefix) && nameOf(other) === name);
  const rests = lookalikes.map((other) => other.slice(prefix.length));
  return { prefix, name: rests.length === 0 ? name : keyDifferences(key.slice(prefix.length), rests, maxWidth) };
}

/** The key of a lock or election ends in the id of its lease. */
export function shortenLeaseId(key: string): string {
  return key.replace(/\/(?!\d+$)([0-9a-f]{15,16})$/, (_, id: string) => `/${shortHex(id)}`);
}
