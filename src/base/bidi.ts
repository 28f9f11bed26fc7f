/** Keeps the direction of a user's text from reordering the text around it (Unicode's UAX #9). The page reads left to right. */

export const LEFT_TO_RIGHT_MARK = '\u200e';

/** The controls of text direction, without the harmless left-to-right mark. U+202E, for one, reverses the rest of its line. */
export const BIDI_CONTROL = /[\u061c\u200f\u202a-\u202e\u2066-\u2069]/;

/** The blocks of Hebrew, Arabic and the other scripts that are written from right to left. */
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/;

/**
 * Appends a left-to-right mark to a right-to-left text, so that a key stays in front of its value. The mark is invisible, so this
 * is for labels, and not for text that users copy.
 */
export function endRightToLeft(text: string): string {
  return RIGHT_TO_LEFT.test(text) ? text + LEFT_TO_RIGHT_MARK : text;
}
