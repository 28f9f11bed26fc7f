/**
 * Measures text for the stage and the charts from tables of the bundled fonts, so it needs no canvas and is the same in every
 * thread.
 */
import { LEFT_TO_RIGHT_MARK } from '../../../base/index.ts';

export interface TextFont {
  readonly fontSize: number;
  /** The width of the page's font relative to Inter (`Tokens.fontWidthFactor`). */
  readonly charWidth: number;
}

/** Gives widths in em. */
export const EM: TextFont = { fontSize: 1, charWidth: 1 };

const CHARS = `${String.fromCharCode(...Array.from({ length: 95 }, (_, i) => 32 + i))}·…→–\u00a0`;
/** Inter's advance widths of `CHARS` at the weights 400 and 700, in hundredths of an em. They are linear in between. */
const REGULAR = [
  28, 29, 47, 63, 64, 98, 64, 30, 37, 37, 50, 66, 29, 46, 29, 36, 63, 41, 61, 62, 65, 59, 62, 57, 62, 62, 29, 30, 66, 66, 66, 51,
  97, 69, 65, 73, 72, 60, 59, 75, 74, 27, 57, 67, 57, 90, 75, 77, 64, 77, 64, 64, 65, 74, 69, 99, 68, 68, 63, 37, 36, 37, 47, 46,
  32, 56, 61, 57, 61, 58, 37, 61, 59, 24, 24, 55, 24, 88, 59, 60, 61, 61, 38, 53, 33, 59, 56, 82, 55, 56, 55, 43, 33, 43, 66, 29,
  86, 84, 50, 28,
];
const BOLD = [
  24, 34, 55, 65, 66, 102, 67, 34, 38, 38, 56, 68, 33, 47, 33, 39, 67, 43, 63, 65, 68, 62, 65, 58, 65, 65, 33, 34, 68, 68, 68, 56,
  102, 75, 66, 74, 72, 61, 59, 75, 75, 28, 58, 72, 57, 93, 76, 77, 65, 78, 66, 66, 67, 73, 75, 104, 74, 73, 66, 38, 39, 38, 49, 48,
  37, 58, 63, 59, 63, 60, 40, 63, 62, 27, 27, 58, 27, 91, 62, 61, 63, 63, 41, 56, 37, 62, 60, 85, 58, 60, 57, 47, 37, 47, 68, 33,
  100, 84, 50, 24,
];
const MONO_COLUMN_WIDTH = 0.6;
/** Allows for browsers that round each advance to whole pixels. */
const RESERVE = 1.02;
/** A key or a value can have any length, and no box holds more than this. */
export const MAX_TEXT_LENGTH = 1_000;

/**
 * The width of a line in the unit of the font's size.
 * @param face a weight of the UI font, or the monospaced font
 */
export function textWidth(
  text: string,
  { fontSize, charWidth }: TextFont = EM,
  face: 400 | 500 | 600 | 700 | 'mono' = 700,
): number {
  if (face === 'mono') return columnCount(text) * MONO_COLUMN_WIDTH * fontSize;
  let ems = 0;
  for (const char of text.slice(0, MAX_TEXT_LENGTH)) {
    const at = char <= '~' ? char.charCodeAt(0) - 32 : CHARS.indexOf(char);
    const regular = REGULAR[at];
    // Other alphabets count as wide letters, and other symbols, CJK and emoji as squares.
    if (regular === undefined) ems += char < '\u0530' ? 0.7 : char.length > 1 ? 1.3 : 1;
    else ems += ((regular + (((BOLD[at] ?? 0) - regular) * (face - 400)) / 300) * RESERVE) / 100;
  }
  return ems * fontSize * charWidth;
}

/** CJK, Hangul, full-width forms and emoji. */
const DOUBLE_WIDTH = /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff00-\uff60\u{1f300}-\u{10ffff}]/u;

/** The columns that a text takes in a monospaced font. */
export function columnCount(text: string): number {
  let count = 0;
  for (const char of text.slice(0, MAX_TEXT_LENGTH)) count += char > '~' ? columnsOf(char) : 1;
  return count;
}

function columnsOf(char: string): number {
  if (char === LEFT_TO_RIGHT_MARK) return 0;
  return DOUBLE_WIDTH.test(char) ? 2 : 1;
}
