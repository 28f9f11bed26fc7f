/** Computes how wide each kind of column of the log must be for its contents, in a monospaced font. */
import { formatRange, type Messages } from '../../../i18n/index.ts';
import { type DiscardedEntries, discardedEntries, entriesAt, type Frame, type IndexRange } from '../../../view/index.ts';
import { columnCount } from '../../core/format/textWidth.ts';
import { cellText } from './cellText.ts';

/** Width of the column of commit indexes, with room for three digits; em. */
export const COMMIT_COLUMN = 3.6;
/** Width of a monospaced character, em. */
export const CHAR = 0.6;
/** px between cells. */
export const GAP = 2;
/** The least space between two index labels, and the space between a term and its text, em. */
export const SPACE = 0.35;
/** px before a cell's text. Like the gap, it does not follow the page's scale. */
export const CELL_PADDING = 4;
/** A cell's borders, and its borders with padding and a margin for rounding, px. */
const BORDERS = 2;
const INSET = CELL_PADDING + 7;
/** The space before the column of discarded entries, and for the ellipsis that stands for further ones; em. */
const DISCARDED_MARGIN = 0.75;
const DISCARDED_ELLIPSIS = 1.1;
/** The least width of that column, which its header needs; em. */
const DISCARDED_HEADER = 6;
/** Characters in a wide column: at least, before any other is lengthened (6 each of key and value), and at most. */
const MIN_CHARS = 5;
export const FAIR_CHARS = 13;
export const MAX_CHARS = 26;
/** Characters from which a cell has room for a word such as "conflict" beside its term. */
export const NOTE_CHARS = 10;

export interface DiscardedColumn {
  /** px */
  readonly width: number;
  /** The part of that width which the indexes take, px. */
  readonly indexWidth: number;
}

/** px */
export function commitColumnWidth({ highestCommitIndex }: Frame, font: number): number {
  return (COMMIT_COLUMN + Math.max(0, String(highestCommitIndex).length - 3) * CHAR) * font;
}

interface DiscardedFit {
  readonly font: number;
  /** The highest term. */
  readonly term: number;
  /** A cell is at least this wide if the column then fits its room; px. */
  readonly pitch: number;
  readonly room: number;
}

/** Undefined if no member has just discarded an entry, or if even the narrowest cells do not fit. */
export function discardedColumn(frame: Frame, messages: Messages, fit: DiscardedFit, clearedAt = 0): DiscardedColumn | undefined {
  const { font, term } = fit;
  const all = frame.members.flatMap((member) => discardedEntries(frame, member, clearedAt) ?? []);
  if (all.length === 0) return undefined;
  const indexWidth = Math.max(...all.map(({ range }) => discardedIndexes(range).length)) * CHAR * font;
  const cellsWidth = (discarded: DiscardedEntries, leastPitch: number) => {
    const { entries, count } = discarded;
    const chars = discardedChars(messages, discarded);
    const pitch = Math.max(leastPitch, chars === 0 ? minPitch(font, term) : textPitch(font, term, chars));
    return entries.length * pitch + (count > entries.length ? DISCARDED_ELLIPSIS * font : 0);
  };
  for (const leastPitch of [fit.pitch, 0]) {
    const widest = Math.max(...all.map((each) => cellsWidth(each, leastPitch)));
    const width = Math.max((DISCARDED_MARGIN + SPACE) * font + indexWidth + widest, DISCARDED_HEADER * font);
    if (width <= fit.room) return { width, indexWidth };
  }
  return undefined;
}

/** The sign tells the indexes from the terms in the cells beside them. */
export function discardedIndexes(range: IndexRange): string {
  return `#${formatRange(range)}`;
}

/** The characters of a discarded entry's text. Two entries show only their terms. */
export function discardedChars(messages: Messages, { entries }: DiscardedEntries): number {
  const length = entries.length > 1 ? 0 : columnCount(cellText(messages, entries[0], FAIR_CHARS));
  return length === 0 ? 0 : Math.max(MIN_CHARS, length);
}

/** The characters that the longest text at `index` needs, or the note on a conflict between its entries. */
export function textChars(frame: Frame, messages: Messages, index: number, hasNotes = true, limit = MAX_CHARS): number {
  const widths = entriesAt(frame, index).map((entry) => Math.min(MAX_CHARS, columnCount(cellText(messages, entry, limit))));
  return Math.max(hasNotes && widths.length > 1 ? NOTE_CHARS : MIN_CHARS, ...widths);
}

/** The width of a column that holds `term` and `chars` characters on one line, as a low row needs; px. */
export function textPitch(font: number, term: number, chars: number, termFont = font): number {
  // A hinted font advances by whole pixels.
  const char = Math.max(CHAR * font, Math.round(CHAR * Math.ceil(font)));
  const digit = char + CHAR * (termFont - font);
  return String(term).length * digit + chars * char + SPACE * font + INSET + GAP;
}

/** The width of the narrowest column that holds `term`, and a two-digit index above it; px. */
export function minPitch(font: number, term: number): number {
  return Math.max((2 * CHAR + SPACE) * font, String(term).length * CHAR * font + BORDERS + GAP);
}
