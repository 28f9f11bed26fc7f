/**
 * Guesses the encoding of the names that a ZIP archive does not mark as UTF-8. One name is often valid in several (郑伟 in GBK is
 * also UTF-8, and Müller in CP437 is also GBK), so all names of the archive decide together.
 */
import { bytesOfOctets, decodeStrictly } from '../../base/index.ts';

/** Matches a GBK name that was wrongly decoded as UTF-8. */
const TWO_BYTE_RUN = /[\u0080-\u07ff]{2}/;
/** An accented letter in a word, three letters of one alphabet, or a character of three or more bytes. */
const UTF8_WORD =
  /[A-Za-z][À-ɏ\p{M}]|[À-ɏ][A-Za-z]|[Ѐ-џ][а-џ]{2}|\p{sc=Greek}{3}|[ա-ֆ]{3}|[א-ת]{3}|[\u0621-\u064a]{3}|[\u0800-\u{10ffff}]/u;
/** A common Chinese character, or more bytes above ASCII in a row than Western names have. */
const GBK_WORD = /[\xb0-\xf7][\xa1-\xfe]|[\x80-\xff]{3}/;

/** @returns a decoder for these names, which gives undefined for CP437, the format's default */
export function nameDecoder(names: readonly Uint8Array[]): (name: Uint8Array) => string | undefined {
  const encoding = encodingOf(
    names.filter((name) => chineseUtf8(name) === undefined),
    names.some(chineseUtf8),
  );
  return (name) => chineseUtf8(name) ?? (encoding && decodeStrictly(name, encoding));
}

/** Such a name is unambiguous, even if another program has added it to an archive in GBK. */
function chineseUtf8(name: Uint8Array): string | undefined {
  const text = decodeStrictly(name, 'utf-8') ?? '';
  return /\p{sc=Han}{2}/u.test(text) ? text : undefined;
}

function encodingOf(names: readonly Uint8Array[], hasUtf8Name: boolean): 'utf-8' | 'gb18030' | undefined {
  const canBeGbk =
    names.every((name) => decodeStrictly(name, 'gb18030') !== undefined) &&
    names.some((name) => GBK_WORD.test(bytesOfOctets(name)));
  const texts = names.map((name) => decodeStrictly(name, 'utf-8'));
  if (texts.includes(undefined)) return canBeGbk ? 'gb18030' : undefined;
  const text = texts.join('/');
  return canBeGbk && !hasUtf8Name && TWO_BYTE_RUN.test(text) && !UTF8_WORD.test(text) ? 'gb18030' : 'utf-8';
}
