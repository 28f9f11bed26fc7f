/** Quotes byte strings as Go's `%q` and strconv.Quote do. */
import { type Bytes, decodeRune, utf8Encode } from './bytes.ts';

const ESCAPES: Readonly<Record<number, string>> = {
  7: '\\a',
  8: '\\b',
  9: '\\t',
  10: '\\n',
  11: '\\v',
  12: '\\f',
  13: '\\r',
  92: '\\\\',
};

// Go's unicode.IsPrint: letters, marks, numbers, punctuation, symbols and the ASCII space.
const PRINTABLE = /^[\p{L}\p{M}\p{N}\p{P}\p{S} ]$/u;

/**
 * Quotes bytes as Go's `%q` does and returns text: `"a\n\xff"`.
 *
 * @param quote the delimiter, which is escaped inside the string
 */
export function quoteGo(bytes: Bytes, quote: '"' | "'" = '"'): string {
  let out = quote as string; // widened from the literal type
  for (let at = 0; at < bytes.length;) {
    const { code, size } = decodeRune(bytes, at);
    if (code < 0) out += `\\x${paddedHex(bytes.charCodeAt(at), 2)}`;
    else if (code === quote.charCodeAt(0)) out += `\\${quote}`;
    else if (ESCAPES[code] !== undefined) out += ESCAPES[code];
    else if (PRINTABLE.test(String.fromCodePoint(code))) out += String.fromCodePoint(code);
    else if (code < 0x80) out += `\\x${paddedHex(code, 2)}`;
    else if (code < 0x10000) out += `\\u${paddedHex(code, 4)}`;
    else out += `\\U${paddedHex(code, 8)}`;
    at += size;
  }
  return out + quote;
}

/** Like {@link quoteGo}, but returns UTF-8 bytes. */
export function quoteGoBytes(bytes: Bytes, quote: '"' | "'" = '"'): Bytes {
  return utf8Encode(quoteGo(bytes, quote));
}

/**
 * Quotes bytes for display, so that binary data and whitespace stay visible. Long data is cut between two characters, and followed
 * by its full size: `"abc"… (5000 B)`.
 */
export function readableBytes(bytes: Bytes, maxSize = 200): string {
  if (bytes.length <= maxSize) return quoteGo(bytes);
  let end = 0;
  while (end < maxSize) end += decodeRune(bytes, end).size;
  return end === bytes.length ? quoteGo(bytes) : `${quoteGo(bytes.slice(0, end))}… (${bytes.length} B)`;
}

export function paddedHex(value: number, width: number): string {
  return value.toString(16).padStart(width, '0');
}
