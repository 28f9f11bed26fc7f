/** Byte strings for keys and values, with UTF-8, hex and base64 conversions. */
import { BIDI_CONTROL } from './bidi.ts';

/**
 * Bytes as a string with one character (U+0000 … U+00FF) per byte. `<` compares in byte order, slices are cheap, and posting them
 * to a worker costs far less than posting many small `Uint8Array`s.
 */
export type Bytes = string;

/**
 * Builds a string from char codes in blocks. Appending one character at a time would create a rope, which costs 40 bytes per
 * character until it is flattened.
 */
class StringBuilder {
  readonly #blocks: string[] = [];
  #codes: number[] = [];

  add(code: number): void {
    if (this.#codes.length === 4096) this.#close();
    this.#codes.push(code);
  }

  text(): string {
    this.#close();
    return this.#blocks.length === 1 ? (this.#blocks[0] ?? '') : this.#blocks.join('');
  }

  #close(): void {
    this.#blocks.push(String.fromCharCode(...this.#codes));
    this.#codes = [];
  }
}

/** Encodes text as UTF-8. A lone surrogate becomes U+FFFD. */
export function utf8Encode(text: string): Bytes {
  if (isAscii(text)) return text;
  const out = new StringBuilder();
  for (let i = 0; i < text.length; i++) {
    let code = text.charCodeAt(i);
    if (code >= 0xd800 && code <= 0xdfff) {
      const low = code < 0xdc00 ? text.charCodeAt(i + 1) : Number.NaN;
      if (low >= 0xdc00 && low <= 0xdfff) {
        code = 0x10000 + ((code - 0xd800) << 10) + (low - 0xdc00);
        i++;
      } else code = 0xfffd;
    }
    if (code < 0x80) {
      out.add(code);
      continue;
    }
    if (code < 0x800) out.add(0xc0 | (code >> 6));
    else {
      if (code < 0x10000) out.add(0xe0 | (code >> 12));
      else {
        out.add(0xf0 | (code >> 18));
        out.add(0x80 | ((code >> 12) & 63));
      }
      out.add(0x80 | ((code >> 6) & 63));
    }
    out.add(0x80 | (code & 63));
  }
  return out.text();
}

/** A decoded code point and its size in bytes. `code` is -1 for a byte that is not valid UTF-8. */
export interface DecodedRune {
  readonly code: number;
  readonly size: number;
}

/** The code point that starts at `at`, by the rules of Unicode (no overlong forms, no surrogates, at most U+10FFFF). */
export function decodeRune(bytes: Bytes, at: number): DecodedRune {
  const lead = bytes.charCodeAt(at);
  if (lead < 0x80) return { code: lead, size: 1 };
  const size = sequenceSize(lead);
  if (size === 0 || at + size > bytes.length) return { code: -1, size: 1 };
  let code = lead & (0xff >> (size + 1));
  for (let i = 1; i < size; i++) {
    const byte = bytes.charCodeAt(at + i);
    if ((byte & 0xc0) !== 0x80) return { code: -1, size: 1 };
    code = (code << 6) | (byte & 63);
  }
  const tooShort = size === 3 ? code < 0x800 : size === 4 ? code < 0x10000 : false;
  if (tooShort || code > 0x10ffff || (code >= 0xd800 && code <= 0xdfff)) return { code: -1, size: 1 };
  return { code, size };
}

/** The length of the multi-byte UTF-8 sequence that starts with the byte `lead`, or 0 if none can start with it. */
function sequenceSize(lead: number): number {
  if (lead < 0xc2) return 0;
  if (lead < 0xe0) return 2;
  if (lead < 0xf0) return 3;
  return lead < 0xf5 ? 4 : 0;
}

/** The text of UTF-8 bytes; each invalid byte becomes U+FFFD. */
export function utf8Decode(bytes: Bytes): string {
  if (isAscii(bytes)) return bytes;
  const out = new StringBuilder();
  for (let i = 0; i < bytes.length;) {
    const { code, size } = decodeRune(bytes, i);
    if (code >= 0x10000) {
      out.add(0xd7c0 + (code >> 10));
      out.add(0xdc00 + (code & 0x3ff));
    } else out.add(code < 0 ? 0xfffd : code);
    i += size;
  }
  return out.text();
}

/** Two lower-case hex digits for each byte. */
export function hexEncode(bytes: Bytes): string {
  let hex = '';
  for (let i = 0; i < bytes.length; i++) hex += bytes.charCodeAt(i).toString(16).padStart(2, '0');
  return hex;
}

const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

/** Standard base64 with padding (RFC 4648 section 4). */
export function base64Encode(bytes: Bytes): string {
  const out = new StringBuilder();
  const add = (digit: number) => out.add(digit < 0 ? 0x3d : BASE64.charCodeAt(digit & 63));
  for (let i = 0; i < bytes.length; i += 3) {
    const left = bytes.length - i;
    const word =
      (bytes.charCodeAt(i) << 16) | ((left > 1 ? bytes.charCodeAt(i + 1) : 0) << 8) | (left > 2 ? bytes.charCodeAt(i + 2) : 0);
    add(word >> 18);
    add((word >> 12) & 63);
    add(left > 1 ? (word >> 6) & 63 : -1);
    add(left > 2 ? word & 63 : -1);
  }
  return out.text();
}

/** Decodes standard base64, with or without padding. Returns undefined for invalid input. */
export function base64Decode(text: string): Bytes | undefined {
  const digits = text.replace(/={1,2}$/, '');
  const isPadded = digits !== text;
  if (!/^[A-Za-z0-9+/]*$/.test(digits) || digits.length % 4 === 1 || (isPadded && text.length % 4 !== 0)) return undefined;
  const out = new StringBuilder();
  for (let i = 0; i < digits.length; i += 4) {
    let word = 0;
    for (let k = 0; k < 4; k++) word = (word << 6) | Math.max(0, BASE64.indexOf(digits.charAt(i + k) || 'A'));
    const size = Math.min(3, digits.length - i - 1);
    for (let k = 0; k < size; k++) out.add((word >> (16 - 8 * k)) & 0xff);
  }
  return out.text();
}

function isAscii(text: string): boolean {
  for (let i = 0; i < text.length; i++) if (text.charCodeAt(i) > 0x7f) return false;
  return true;
}

const CONTROL_CHAR = new RegExp(`\\p{Cc}|${BIDI_CONTROL.source}`, 'gu');

/** Replaces control characters, also those of text direction, with dots, so that text displays on one line with nothing hidden. */
export function replaceControlChars(text: string): string {
  // In V8 `replace` returns a rope of about 30 bytes for each match, and callers retain the result; `join` returns a flat string.
  return text.split(CONTROL_CHAR).join('·');
}

const KEY_ESCAPE = /\\x(5c|[89a-f][0-9a-f])/g;

/**
 * The text that identifies a key in the page's tables. Unlike `utf8Decode`, it gives different keys different texts: a byte that is
 * not UTF-8 becomes an escape such as `\xff`, and a backslash that would look like such an escape becomes `\x5c`.
 */
export function keyText(key: Bytes): string {
  const escaped = key.includes('\\') ? key.replace(KEY_ESCAPE, '\\x5cx$1') : key;
  const text = utf8Decode(escaped);
  if (!text.includes('\ufffd')) return text;
  const parts: string[] = [];
  for (let at = 0; at < escaped.length;) {
    const { code, size } = decodeRune(escaped, at);
    parts.push(code < 0 ? hexEscape(escaped.charAt(at)) : String.fromCodePoint(code));
    at += size;
  }
  return parts.join('');
}

/** The inverse of {@link keyText}. */
export function keyBytes(text: string): Bytes {
  return utf8Encode(text).replace(KEY_ESCAPE, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
}

/** Escapes the control characters of a key's text. Dots would make different keys look the same. */
export function printableKey(text: string): string {
  return text.replace(CONTROL_CHAR, (character) => [...utf8Encode(character)].map(hexEscape).join(''));
}

/** A key's text as one word of the shell. */
export function keyWord(text: string): string {
  if (/^[\p{L}\p{N}/_.:@-]+$/u.test(text)) return text;
  return /['\\]/.test(text) || text.search(CONTROL_CHAR) >= 0 ? escapedWord(keyBytes(text)) : `'${text}'`;
}

/** Quotes any bytes as a word of the shell, in ASCII: `$'a\xff'`. */
export function escapedWord(bytes: Bytes): string {
  return `$'${bytes.replace(/[^ -&(-[\]-~]/g, hexEscape)}'`;
}

export function hexEscape(byte: Bytes): string {
  return `\\x${hexEncode(byte)}`;
}

/** Formats a key for display. The smallest key is shown as `""`, because etcdctl sends a zero byte to mean "from the start". */
export function readableKey(key: Bytes): string {
  return key === '' || key === '\0' ? '""' : printableKey(keyText(key));
}

/** The first key after all keys with `prefix`; '\0' = no end. etcd-io/etcd:client/v3/op.go, `getPrefix`. */
export function prefixEnd(prefix: Bytes): Bytes {
  for (let i = prefix.length - 1; i >= 0; i--) {
    const byte = prefix.charCodeAt(i);
    if (byte < 0xff) return prefix.slice(0, i) + String.fromCharCode(byte + 1);
  }
  return '\0';
}

export function octetsOf(bytes: Bytes): Uint8Array<ArrayBuffer> {
  const octets = new Uint8Array(bytes.length);
  for (let i = 0; i < bytes.length; i++) octets[i] = bytes.charCodeAt(i);
  return octets;
}

export function bytesOfOctets(octets: Uint8Array): Bytes {
  const parts: string[] = [];
  const size = 0x8000; // an argument count that every JavaScript engine accepts
  // Spreading uses an iterator and is eight times slower. `apply` accepts any array-like, although its type requires an array.
  for (let at = 0; at < octets.length; at += size)
    parts.push(String.fromCharCode.apply(undefined, octets.subarray(at, at + size) as unknown as number[]));
  return parts.join('');
}

export function toBase64Url(bytes: Bytes): string {
  return base64Encode(bytes).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

export function bigEndian32(word: number): Bytes {
  return String.fromCharCode(word >>> 24, (word >>> 16) & 0xff, (word >>> 8) & 0xff, word & 0xff);
}
