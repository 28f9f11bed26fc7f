/** The range of log indexes in an exported image: its default, its validation, and the width that it needs. */
import { type Frame, followedRange, highestTerm, type IndexRange, newestIndex, topLeader } from '../../../view/index.ts';
import { minPitch } from '../../regions/log/layout.ts';
import { ROW_LABEL } from '../../regions/log/useLogLayout.ts';

/** The image layouts that contain the log. */
type LayoutWithLog = 'whole' | 'log';

/** The most indexes in one image. At the largest image size their terms can still be read. */
export const MAX_INDEXES = 120;
/** The most indexes by default, which are legible on a slide and leave the whole view at 16:9. */
const DEFAULT_INDEXES: Readonly<Record<LayoutWithLog, number>> = { whole: 19, log: 48 };
/** The log's least width, and the width up to which it grows to show keys, px. */
export const LOG_WIDTHS: Readonly<Record<LayoutWithLog, { readonly min: number; readonly withKeys: number }>> = {
  whole: { min: 440, withKeys: 440 },
  log: { min: 720, withKeys: 1200 },
};
/** Text size, the log's padding on both sides together, and the width of a column that shows a key, px. */
const FONT = 12;
const PADDING = 32;
const KEY_PITCH = 58;

/** The last index that can be exported. A nextIndex marker may point at the one after the newest entry. */
export function lastExportable(frame: Frame, showsProgress = false): number {
  return Math.max(1, newestIndex(frame) + (showsProgress ? 1 : 0));
}

/** The whole log if it is legible; otherwise as many indexes as are, around those that the page shows. */
export function defaultRange(frame: Frame, layout: LayoutWithLog, showsProgress = false): IndexRange {
  const marked = showsProgress ? topLeader(frame) : undefined;
  const last = Math.min(lastExportable(frame, showsProgress), followedRange(frame, DEFAULT_INDEXES[layout], marked).last);
  return { first: Math.max(1, last - DEFAULT_INDEXES[layout] + 1), last };
}

/** Parses the two fields. Full-width digits count as digits. */
export function parseRange(from: string, to: string, newest: number): IndexRange | 'outside' | 'reversed' | 'tooMany' {
  const [first, last] = [Number(from.normalize('NFKC')), Number(to.normalize('NFKC'))];
  if (![first, last].every((index) => Number.isInteger(index) && index >= 1 && index <= newest)) return 'outside';
  if (first > last) return 'reversed';
  return last - first + 1 > MAX_INDEXES ? 'tooMany' : { first, last };
}

/** The width of a log that shows all of `range`, px. */
export function logWidth(frame: Frame, layout: LayoutWithLog, { first, last }: IndexRange): number {
  const widthAt = (pitch: number) => Math.ceil(PADDING + ROW_LABEL * FONT + (last - first + 1) * pitch);
  const { min, withKeys } = LOG_WIDTHS[layout];
  const wanted = widthAt(KEY_PITCH) <= withKeys ? widthAt(KEY_PITCH) : widthAt(minPitch(FONT, highestTerm(frame)) + 0.5);
  return Math.max(min, wanted);
}
