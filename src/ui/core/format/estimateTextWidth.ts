/** Estimates the width of a text without laying it out. */

/** The width in Latin characters. A CJK character counts as 1.8. */
export function estimateTextWidth(text: string): number {
  const wide = [...text].filter((char) => char > '\u2e80').length;
  return text.length + wide * 0.8;
}
