/** Detects characters that resemble shell syntax, such as curly quotes and dashes from editors, web pages and input methods. */

import { maskQuoted } from './detectExpansions.ts';
import { quoteWord } from './tokenize.ts';

export interface Lookalike {
  /** The character as typed, or its code point (`U+00A0`) if it is invisible. */
  readonly found: string;
  /** The ASCII equivalent. */
  readonly meant: string;
}

const DOUBLE = '“”„‟〝〞＂';
const SINGLE = '‘’‚‛＇';
const DASHES = '‐‑‒–—―−－';
/** A typographic quote at the start or end of a word. One inside a word is an apostrophe. */
const QUOTE = new RegExp(`(?:^|[\\s=(,])([${DOUBLE}${SINGLE}])|([${DOUBLE}])(?=$|[\\s),])`);
/** A typographic dash before a flag name. */
const FLAG = new RegExp(`(?:^|\\s)(-?[${DASHES}][${DASHES}-]*)([A-Za-z][\\w-]*)`);
/** Unicode spaces, except the zero-width joiners. */
const SPACE = /[\u00a0\u1680\u2000-\u200b\u202f\u205f\u2060\u3000\ufeff]/;
/** Full-width forms of ASCII characters. */
const FULL_WIDTH = /[\uff01-\uff5e]/;
const FULL_WIDTH_OFFSET = 0xfee0;
/** In Chinese, Japanese or Korean words, full-width characters are intentional. */
export const CJK = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}]/u;
/**
 * A comment, a here-document, or an ideographic space between two words of the value of a `put`.
 * Each lookbehind follows the character it applies to and has a bound, which keeps the search linear.
 */
const PROSE = /(?<!\S)#.*|\n(?<=<<.*\n)[\s\S]*|\u3000(?=[^\s!-~])(?<=\bput +[^-\s]\S* +\S[^ ]{0,200}\u3000)/g;

/** Returns the first character outside quotes that was probably meant to be its ASCII lookalike. */
export function lookalikeIn(line: string): Lookalike | undefined {
  const plain = maskQuoted(line);
  const quote = QUOTE.exec(plain);
  const mark = quote?.[1] ?? quote?.[2];
  if (mark !== undefined) return { found: mark, meant: DOUBLE.includes(mark) ? '"' : "'" };
  const [, dashes, name = ''] = FLAG.exec(plain) ?? [];
  if (dashes !== undefined) return { found: `${dashes}${name}`, meant: withDashes(name) };
  for (const word of plain.split(/[ \t\r\n]+/)) {
    if (CJK.test(word)) continue;
    const [space] = SPACE.exec(word) ?? [];
    if (space !== undefined) return spaceLookalike(space);
    const [full] = FULL_WIDTH.exec(word) ?? [];
    if (full !== undefined) return { found: full, meant: toAscii(full) };
  }
  return undefined;
}

/**
 * Like {@link lookalikeIn}, but also finds a Unicode space in a CJK word, where an input method types one between two arguments.
 * It may be intended there, so it gets a hint and is never an error.
 */
export function suspectCharacterIn(line: string): Lookalike | undefined {
  const [space] = SPACE.exec(maskQuoted(line).replace(PROSE, '')) ?? [];
  return lookalikeIn(line) ?? (space === undefined ? undefined : spaceLookalike(space));
}

function spaceLookalike(space: string): Lookalike {
  return { found: `U+${space.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`, meant: ' ' };
}

/** Replaces typographic quotes around an argument, and typographic dashes before a flag. Quoted text stays. */
export function replaceLookalikes(line: string): string {
  const quoted = `(?<=^|[\\s=])(?:[${DOUBLE}](.*?)[${DOUBLE}]|[${SINGLE}](.*?)[${SINGLE}])(?=$|\\s)`;
  const plain = maskQuoted(line);
  const matches = [...plain.matchAll(new RegExp(`${quoted}|${FLAG.source}`, 'g'))];
  return matches.reduceRight((text, { 0: found, 4: flag, index }) => {
    const end = index + found.length;
    const meant = flag === undefined ? quoteWord(line.slice(index + 1, end - 1)) : ` ${withDashes(flag)}`;
    return text.slice(0, index) + meant + text.slice(end);
  }, line);
}

function withDashes(flag: string): string {
  return `${flag.length === 1 ? '-' : '--'}${flag}`;
}

/** Replaces typographic quotes, full-width forms and Unicode spaces. */
export function toAscii(text: string): string {
  return text.replace(/[^ -~]/g, (char) => {
    if (DOUBLE.includes(char)) return '"';
    if (SINGLE.includes(char)) return "'";
    if (SPACE.test(char)) return ' ';
    return FULL_WIDTH.test(char) ? String.fromCharCode(char.charCodeAt(0) - FULL_WIDTH_OFFSET) : char;
  });
}

const QUOTED_OR_CHARACTER = new RegExp(String.raw`("(?:[^"\\]|\\.)*")|[${DOUBLE}]([^"${DOUBLE}]*)["${DOUBLE}]|.`, 'g');

/** Like {@link toAscii}, but keeps the text between double quotes. */
export function withAsciiSyntax(line: string): string {
  return line.replace(
    QUOTED_OR_CHARACTER,
    (match, plain?: string, inner?: string) => plain ?? (inner === undefined ? toAscii(match) : `"${inner}"`),
  );
}

/** HTML entities, as copied from the source of a web page. */
const ENTITIES: Readonly<Record<string, string>> = {
  '&amp;': '&',
  '&lt;': '<',
  '&gt;': '>',
  '&quot;': '"',
  '&apos;': "'",
  '&#39;': "'",
};

/** Returns the first HTML entity outside quotes and before any here-document, with its 1-based line number. */
export function entityIn(text: string): (Lookalike & { readonly line: number }) | undefined {
  const plain = maskQuoted(text).replace(/(<<.*\n)[\s\S]*/, '$1');
  const found = /&(?:amp|lt|gt|quot|apos|#39);/.exec(plain);
  const meant = ENTITIES[found?.[0] ?? ''];
  if (found === null || meant === undefined) return undefined;
  return { found: found[0], meant, line: plain.slice(0, found.index).split('\n').length };
}
