/** Estimates and limits the width of a label's text without laying it out. */
import type { StageLayout } from './layout.ts';

type Font = Pick<StageLayout, 'fontSize' | 'charWidth'>;

/** The share of its estimate that Latin text typically takes. */
const TYPICAL_SHARE = 0.9;

/** In px, for bold type; rather too much than too little. */
export function textWidth(text: string, { fontSize, charWidth }: Font): number {
  let ems = 0;
  for (const char of text) {
    if (/[ \u00a0ijlI.,:;'|!]/.test(char)) ems += 0.3;
    else if (/[frt/()]/.test(char)) ems += 0.42;
    else if (/[mwMW@%]/.test(char) || char > '\u00ff') ems += char.length > 1 ? 1.3 : 1;
    else ems += /[a-z]/.test(char) ? 0.62 : /[A-Z]/.test(char) ? 0.76 : 0.68;
  }
  return ems * fontSize * charWidth;
}

/** Without the estimate's reserve, for text that has no box around it. The width of Chinese characters is exact. */
export function tightWidth(text: string, font: Font): number {
  return textWidth(text, font) - (1 - TYPICAL_SHARE) * textWidth(text.replace(/[^ -\u00ff…]/g, ''), font);
}

/** In Inter. A wider fallback font shows the same text, condensed. */
export function fits(text: string, width: number, { fontSize }: Font): boolean {
  return tightWidth(text, { fontSize, charWidth: 1 }) <= width;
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
export function shorten(forms: readonly string[], width: number, font: Font, isBoxed = false): string {
  const isShort = (text: string) => (isBoxed ? textWidth(text, font) <= width : fits(text, width, font));
  const whole = forms.find(isShort);
  if (whole !== undefined) return whole;
  const last = forms.at(-1) ?? '';
  const shorter = shorterPaths(last);
  if (shorter.length > 0) return shorten(shorter, width, font, isBoxed);
  const chars = [...last];
  while (chars.length > 1 && !isShort(`${chars.join('')}…`)) chars.pop();
  return `${chars.join('')}…`;
}

/** A word with its spaces, or a Chinese character with its punctuation. */
const WORD = /（?(?:\p{Script=Han}|[^\s\p{Script=Han}（]+)[\s，：）]*|./gsu;

/** Breaks a text between words. A word that is too long breaks before a slash, or else anywhere. Lines keep their trailing spaces. */
export function wrap(text: string, width: number, font: Font): readonly string[] {
  const isShort = (line: string) => textWidth(line.trimEnd(), font) <= width;
  if (isShort(text)) return [text];
  const pieces = (text.match(WORD) ?? [])
    .flatMap((word) => (isShort(word) ? word : word.split(/(?=\/)/)))
    .flatMap((segment) => (isShort(segment) ? segment : [...segment]));
  const lines: string[] = [];
  for (const piece of pieces) lines.push(lines.length > 0 && isShort(lines.at(-1) + piece) ? lines.pop() + piece : piece);
  return lines;
}
