/** Shortens and wraps a label's text to a width. */
import { firstWhere } from '../../../../base/index.ts';
import { splitWords } from '../../../core/format/splitWords.ts';
import { MAX_TEXT_LENGTH, type TextFont, textWidth } from '../../../core/format/textWidth.ts';

/** A member's texts are measured in regular type. They have no box, so their bold parts may be a little wider. */
export const MEMBER_WEIGHT = 400;

/** For a member's text, in Inter. A wider fallback font shows the same text, condensed. */
export function fits(text: string, width: number, { fontSize }: TextFont): boolean {
  return textWidth(text, { fontSize, charWidth: 1 }, MEMBER_WEIGHT) <= width;
}

/** A key with several segments, such as `/cron/jobs/job1` or `…/jobs/`. The group is all but the first. */
const PATH = /…?\/[^\s/=]+(\/[^\s/=][^\s=]*)/;
/** Bounds the recursion of `shorterPaths`, since a typed key can have any length. */
const MAX_PATH_TEXT_LENGTH = 300;

/** The text with ever fewer leading segments of its keys: `…/jobs/job1`, then `…/job1`. */
export function shorterPaths(text: string): readonly string[] {
  if (text.length > MAX_PATH_TEXT_LENGTH) return [];
  const shorter = text.replace(PATH, '…$1');
  return shorter === text ? [] : [shorter, ...shorterPaths(shorter)];
}

/** The first of `forms` that fits. Otherwise the last loses the leading segments of its keys, and then its end. */
export function shorten(forms: readonly string[], width: number, font: TextFont, isBoxed = false): string {
  const isShort = (text: string) => (isBoxed ? textWidth(text, font) <= width : fits(text, width, font));
  const whole = forms.find(isShort);
  if (whole !== undefined) return whole;
  const last = forms.at(-1) ?? '';
  const shorter = shorterPaths(last);
  if (shorter.length > 0) return shorten(shorter, width, font, isBoxed);
  const chars = [...last.slice(0, MAX_TEXT_LENGTH)];
  const cutTo = (length: number) => `${chars.slice(0, length).join('')}…`;
  const fittingLength = firstWhere(chars.length, (length) => !isShort(cutTo(length + 1)));
  return cutTo(Math.max(1, fittingLength));
}

/** A word with its number and spaces, or Chinese characters with their punctuation. */
const WORD = /（?(?:\p{Script=Han}+|[^\s\p{Script=Han}（]+)(?: \d+\b)?[\s，。：；、）”]*|./gsu;

/**
 * Breaks a text between words. A word that is too long breaks before a slash or an equals sign, or else anywhere. Lines keep their
 * trailing spaces.
 */
export function wrap(text: string, width: number, font: TextFont): readonly string[] {
  const isShort = (line: string) => textWidth(line.trimEnd(), font) <= width;
  if (isShort(text)) return [text];
  const pieces = splitWords(text)
    .flatMap((part) => part.match(WORD) ?? [])
    .flatMap((word) => (isShort(word) ? word : word.split(/(?=[/=])/)))
    .flatMap((segment) => (isShort(segment) ? segment : [...segment]));
  const lines: string[] = [];
  for (const piece of pieces) lines.push(lines.length > 0 && isShort(lines.at(-1) + piece) ? lines.pop() + piece : piece);
  return lines;
}
