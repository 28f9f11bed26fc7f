/** Computes how many columns of the log fit a width, and truncates keys to fit a cell. */
import { replaceControlChars } from '../../../base/index.ts';

/** px between cells, and between rows. */
export const CELL_GAP = 4;
/** One strip cell with its gap, px. */
export const STRIP_PITCH = 7;
/** px between the strip and the first column. */
const STRIP_SPACE = 10;
const MIN_STRIP_CELLS = 4;
const MAX_STRIP_CELLS = 12;
/** Characters in a cell's second line. */
const CELL_TEXT = 6;

export interface LogLayout {
  readonly columns: number;
  /** Cells in the strip of older entries; 0 = no strip. */
  readonly older: number;
  /** Left edge of the first column, px from the row's own left edge. */
  readonly cellsAt: number;
}

/**
 * Divides a row between full-size columns and the strip of older entries.
 * @param width of a row, px
 * @param label width of a member's name, px
 * @param end the last index to show; while all indexes fit, there is no strip
 */
export function layoutLog(width: number, label: number, cell: number, end: number, withStrip: boolean): LogLayout {
  const pitch = cell + CELL_GAP;
  const whole = Math.max(1, Math.floor((width - label + CELL_GAP) / pitch));
  if (!withStrip || end <= whole) return { columns: whole, older: 0, cellsAt: label };
  const columns = Math.max(1, Math.floor((width - label - STRIP_SPACE - MIN_STRIP_CELLS * STRIP_PITCH + CELL_GAP) / pitch));
  const left = width - label - STRIP_SPACE - (columns * pitch - CELL_GAP);
  const older = Math.max(0, Math.min(MAX_STRIP_CELLS, Math.floor(left / STRIP_PITCH)));
  return { columns, older, cellsAt: label + older * STRIP_PITCH + STRIP_SPACE };
}

/**
 * The React key of an index's cell. An index keeps its element while it is visible, and a new index reuses the one that has just
 * scrolled out. In a busy log dozens change at once, and updating elements is cheaper than creating them.
 */
export function slotOf(index: number, { columns }: LogLayout): number {
  return index % columns;
}

/** Truncates a key to its last characters, with a leading ellipsis. A wide character counts as two. */
export function keyTail(key: string, maxWidth = CELL_TEXT): string {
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
