/** Sizes the log's columns for a width and a range of indexes, and truncates keys and values to fit a cell. */
import { replaceControlChars } from '../../../base/index.ts';

/** Width of a monospaced character, em. */
const CHAR = 0.6;
/** The widths of a column with its gap that the log steps through as it grows, em. Few steps keep the grid still. */
const PITCHES = [7.3, 4.25, 2.7] as const;
/** The last step, em. It is narrower if that is needed to show `COMPACT_COLUMNS`. */
const COMPACT_PITCH = 1.85;
const COMPACT_COLUMNS = 16;
/** A step before the last one, which keeps two-digit index labels apart in a narrow box. Figure 7 of the paper fits it. */
const MEDIUM_COLUMNS = 13;
const MIN_COLUMNS = 4;
/** px between cells. */
const GAP = 3;
const COMPACT_GAP = 2;
/** The least space between two index labels, em. */
const LABEL_GAP = 0.4;
/** A cell's borders, and its borders with padding, px. */
const BORDERS = 2;
const INSET = 8;
/** Characters that a cell must hold to show a key, and to show a key with its value. */
const KEY_CHARS = 5;
const VALUE_CHARS = 9;
/** Characters in a cell outside the grid. */
export const BADGE_CHARS = 6;
/** Text grows in a box wider than this many em, as in a maximized log, up to `MAX_SCALE`. */
const SCALE_FROM = 60;
const MAX_SCALE = 1.4;

/** Detail level of a log cell: its term; also its kind; also its key; or also its value and the word "term". */
export type CellDetail = 'term' | 'kind' | 'key' | 'value';

interface LogBox {
  /** Width of a row, px. */
  readonly width: number;
  /** The smallest text size, px. */
  readonly font: number;
  /** Width of a row's header, em. */
  readonly label: number;
  /** The highest term, which the narrowest cell must hold. */
  readonly term: number;
}

export interface LogLayout {
  readonly columns: number;
  /** Factor on the text size and the row height. */
  readonly scale: number;
  /** Text size, px. */
  readonly font: number;
  /** Left edge of the first column, px from the row's own left edge. */
  readonly cellsAt: number;
  /** Width of a cell with its gap, px. */
  readonly pitch: number;
  readonly gap: number;
  readonly detail: CellDetail;
  /** Characters in a cell's line of text. */
  readonly chars: number;
}

/** The layout with the widest cells that shows `wanted` indexes, or else the most compact one. */
export function layoutLog(box: LogBox, wanted: number): LogLayout {
  const scale = Math.max(1, Math.min(MAX_SCALE, box.width / (SCALE_FROM * box.font)));
  const font = box.font * scale;
  const fitting = (pitch: number) => Math.max(1, Math.floor((box.width - box.label * font) / pitch));
  const maxColumns = Math.min(fitting(minPitch(font, box.term)), Math.max(COMPACT_COLUMNS, fitting(COMPACT_PITCH * font)));
  const steps = [...PITCHES.map((pitch) => Math.max(MIN_COLUMNS, fitting(pitch * font))), MEDIUM_COLUMNS];
  return layoutColumns(box, Math.min(maxColumns, steps.find((columns) => columns >= wanted) ?? maxColumns), scale);
}

/** The layout that divides a row among exactly `columns` indexes. */
export function layoutColumns(box: LogBox, columns: number, scale = 1): LogLayout {
  const font = box.font * scale;
  const cellsAt = box.label * font;
  const pitch = (box.width - cellsAt) / columns;
  const chars = Math.floor((pitch - GAP - INSET) / (CHAR * font));
  const detail = detailOf(chars, String(box.term).length);
  return { columns, scale, font, cellsAt, pitch, gap: detail === 'term' ? COMPACT_GAP : GAP, detail, chars };
}

function detailOf(chars: number, termDigits: number): CellDetail {
  if (chars >= VALUE_CHARS + termDigits - 1) return 'value';
  if (chars >= Math.max(KEY_CHARS, termDigits + 3)) return 'key';
  return chars >= termDigits + 2 ? 'kind' : 'term';
}

export function showsKeys({ detail }: Pick<LogLayout, 'detail'>): boolean {
  return detail === 'key' || detail === 'value';
}

/** The width of the narrowest column that holds `term`, px. Room for two digits is always kept. */
export function minPitch(font: number, term: number): number {
  return Math.max(2, String(term).length) * CHAR * font + BORDERS + COMPACT_GAP;
}

/** The x of the boundary after `count` columns, px from the row's left edge. Markers between two indexes are placed by it. */
export function boundaryAfter(count: number, { cellsAt, pitch, gap }: LogLayout): number {
  return cellsAt + count * pitch - gap / 2;
}

/** Every how many indexes the axis has a label, so that labels up to `last` stay `LABEL_GAP` apart. */
export function labelStep(last: number, { font, pitch }: LogLayout): number {
  const width = (String(last).length * CHAR + LABEL_GAP) * font;
  return [1, 2, 5].find((step) => step * pitch >= width) ?? 10;
}

/**
 * The React key of an index's cell. An index keeps its element while it is visible, and a new index reuses the one that has just
 * scrolled out. In a busy log dozens change at once, and updating elements is cheaper than creating them.
 */
export function slotOf(index: number, { columns }: LogLayout): number {
  return index % columns;
}

/** Truncates a key to its last characters, with a leading ellipsis. A wide character counts as two. */
export function keyTail(key: string, maxWidth = BADGE_CHARS): string {
  const characters = [...replaceControlChars(key)];
  if (textWidth(characters) <= maxWidth) return characters.join('');
  let width = 1; // the ellipsis
  let from = characters.length;
  while (from > 0) {
    const next = charWidth(characters[from - 1] ?? '');
    if (width + next > maxWidth) break;
    width += next;
    from--;
  }
  return `…${characters.slice(from).join('')}`;
}

/** `key=value` in `maxWidth` characters. The key keeps its end and the value its start; the value gets at least a third. */
export function keyAndValue(key: string, value: string, maxWidth: number): string {
  const characters = [...replaceControlChars(value.slice(0, 2 * maxWidth))];
  const shownKey = keyTail(key, maxWidth - 1 - Math.min(textWidth(characters), Math.floor(maxWidth / 3)));
  const available = maxWidth - 1 - textWidth([...shownKey]);
  if (textWidth(characters) <= available) return `${shownKey}=${characters.join('')}`;
  while (characters.length > 0 && textWidth(characters) >= available) characters.pop();
  return `${shownKey}=${characters.join('')}…`;
}

/** Whether there is a value, and `key=value` needs no truncation. */
export function fitsWhole(key: string, value: string, maxWidth: number): boolean {
  return value !== '' && key.length + value.length < maxWidth && textWidth([...key, ...value]) < maxWidth;
}

function textWidth(characters: readonly string[]): number {
  return characters.reduce((sum, character) => sum + charWidth(character), 0);
}

/** 2 for characters that a monospaced font draws double width: CJK, Hangul, full-width forms and emoji. */
function charWidth(character: string): number {
  const code = character.codePointAt(0) ?? 0;
  return (code >= 0x1100 && code <= 0x115f) ||
    (code >= 0x2e80 && code <= 0xa4cf) ||
    (code >= 0xac00 && code <= 0xd7a3) ||
    (code >= 0xf900 && code <= 0xfaff) ||
    (code >= 0xff00 && code <= 0xff60) ||
    code >= 0x1f300
    ? 2
    : 1;
}
