/** The shorter wordings of a headline, for a large line that does not fit its box. */
import type { HeadlineTexts } from '../../../i18n/index.ts';

const SENTENCE_END = /\. |。(?!$)/g;

/**
 * From the longest large line to the shortest: its sentences move to the small line, the last one first. The final wording is for a
 * first sentence that is cut off, and repeats it in the small line.
 *
 * @param userTexts the keys and values in it, whose full stops end no sentence
 */
export function wordingsOf(texts: HeadlineTexts, userTexts: readonly string[], separator: string): readonly HeadlineTexts[] {
  const { statement, reason } = texts;
  const isAmbiguous = userTexts.some((text) => /\.( |$)|。/.test(text));
  const ends = isAmbiguous ? [] : [...statement.matchAll(SENTENCE_END)].map(({ index }) => index + 1);
  const split = (largeEnd: number | undefined, smallStart: number) => ({
    statement: statement.slice(0, largeEnd),
    reason: `${statement.slice(smallStart)}${separator}${reason}`.trim(),
  });
  return [texts, ...ends.map((end) => split(end, end)).reverse(), split(ends[0], 0)];
}
