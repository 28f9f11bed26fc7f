/** The range of log indexes that the user types for an exported image: its validation, and the width that it needs. */
import type { Messages } from '../../../i18n/index.ts';
import { type Frame, highestTerm, type IndexRange, newestIndex } from '../../../view/index.ts';
import { discardedColumn } from '../../regions/log/columnWidths.ts';
import { rowWidth } from '../../regions/log/layout.ts';

/** The most indexes in one image. At the largest image size their terms can still be read. */
export const MAX_INDEXES = 120;
/** The width up to which the log grows to show the command of every write, em. */
const MAX_WIDTH_WITH_KEYS = 100;
/** The log's padding on both sides together, px. */
const PADDING = 32;

/** The last index that can be exported. A nextIndex marker may point at the one after the newest entry. */
export function lastExportable(frame: Frame, showsProgress = false): number {
  return Math.max(1, newestIndex(frame) + (showsProgress ? 1 : 0));
}

/** Parses the two fields. Full-width digits count as digits, and an empty field stands for that end of the log. */
export function parseRange(from: string, to: string, newest: number): IndexRange | 'outside' | 'reversed' | 'tooMany' {
  const first = Number(from.normalize('NFKC') || 1);
  const last = Number(to.normalize('NFKC') || newest);
  if (![first, last].every((index) => Number.isInteger(index) && index >= 1 && index <= newest)) return 'outside';
  if (first > last) return 'reversed';
  return last - first + 1 > MAX_INDEXES ? 'tooMany' : { first, last };
}

/** The width of a log that shows all of `range` in text of this size, px. */
export function logWidth(frame: Frame, messages: Messages, font: number, range: IndexRange): number {
  const texts = rowWidth(frame, messages, font, range, 'all') <= MAX_WIDTH_WITH_KEYS * font ? 'all' : 'important';
  const discarded = discardedColumn(frame, messages, { font, term: highestTerm(frame), pitch: 0, room: Number.POSITIVE_INFINITY });
  return Math.floor(PADDING + rowWidth(frame, messages, font, range, texts) + (discarded?.width ?? 0)) + 1;
}
