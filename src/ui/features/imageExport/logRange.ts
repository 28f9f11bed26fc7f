/** The range of log indexes in an exported image: its default, its validation, and the width that it needs. */
import type { Messages } from '../../../i18n/index.ts';
import { type Frame, followedRange, highestTermLeader, type IndexRange, newestIndex } from '../../../view/index.ts';
import { rowWidth } from '../../regions/log/layout.ts';

/** The image layouts that contain the log. */
type LayoutWithLog = 'whole' | 'log';

/** The most indexes in one image. At the largest image size their terms can still be read. */
export const MAX_INDEXES = 120;
/** The most indexes by default, which are legible on a slide and leave the whole view at 16:9. */
const DEFAULT_INDEXES: Readonly<Record<LayoutWithLog, number>> = { whole: 19, log: 48 };
/** The fewest that are left when values take their space. */
const MIN_INDEXES = 4;
/** The log's least width, and the width up to which it grows to show keys, px. */
export const LOG_WIDTHS: Readonly<Record<LayoutWithLog, { readonly min: number; readonly withKeys: number }>> = {
  whole: { min: 472, withKeys: 472 },
  log: { min: 720, withKeys: 1200 },
};
/** Text size, and the log's padding on both sides together, px. */
const FONT = 12;
const PADDING = 32;

/** The last index that can be exported. A nextIndex marker may point at the one after the newest entry. */
export function lastExportable(frame: Frame, showsProgress = false): number {
  return Math.max(1, newestIndex(frame) + (showsProgress ? 1 : 0));
}

/** The whole log if it is legible; otherwise as many indexes as are, around those that the page shows. */
export function defaultRange(frame: Frame, messages: Messages, layout: LayoutWithLog, showsProgress = false): IndexRange {
  const marked = showsProgress ? highestTermLeader(frame) : undefined;
  for (let count = DEFAULT_INDEXES[layout]; ; count--) {
    const last = Math.min(lastExportable(frame, showsProgress), followedRange(frame, count, marked).last);
    const range = { first: Math.max(1, last - count + 1), last };
    if (count <= MIN_INDEXES || logWidth(frame, messages, layout, range) <= LOG_WIDTHS[layout].withKeys) return range;
  }
}

/** Parses the two fields. Full-width digits count as digits. */
export function parseRange(from: string, to: string, newest: number): IndexRange | 'outside' | 'reversed' | 'tooMany' {
  const first = Number(from.normalize('NFKC'));
  const last = Number(to.normalize('NFKC'));
  if (![first, last].every((index) => Number.isInteger(index) && index >= 1 && index <= newest)) return 'outside';
  if (first > last) return 'reversed';
  return last - first + 1 > MAX_INDEXES ? 'tooMany' : { first, last };
}

/** The width of a log that shows all of `range`, px. */
export function logWidth(frame: Frame, messages: Messages, layout: LayoutWithLog, range: IndexRange): number {
  const widthWith = (texts: 'important' | 'all') => Math.floor(PADDING + rowWidth(frame, messages, FONT, range, texts)) + 1;
  const { min, withKeys } = LOG_WIDTHS[layout];
  return Math.max(min, widthWith(widthWith('all') <= withKeys ? 'all' : 'important'));
}
