/**
 * Carries binary data through just-bash, whose strings and pipes are Unicode text. A byte that is not valid UTF-8 is escaped as a
 * private-use character, and unescaped wherever bytes matter: in a file, a key or `wc -c`.
 */
import { type Bytes, decodeRune, utf8Encode } from '../../base/index.ts';

/** U+EF80 … U+EFFF stand for the bytes 0x80 … 0xFF. */
const OFFSET = 0xef00;
const ESCAPED = /[\uef80-\uefff]/;
/** The UTF-8 prefixes of those characters. */
const ESCAPED_BYTES = /\xee[\xbe\xbf]/;

/** Decodes any bytes losslessly; {@link toBytes} is the inverse. */
export function toText(bytes: Bytes): string {
  if (!/[\x80-\xff]/.test(bytes)) return bytes;
  const units = new Uint16Array(bytes.length);
  let count = 0;
  for (let at = 0; at < bytes.length;) {
    const { code, size } = decodeRune(bytes, at);
    const isInEscapeRange = code >= OFFSET + 0x80 && code <= OFFSET + 0xff;
    if (code < 0 || isInEscapeRange) for (let i = at; i < at + size; i++) units[count++] = OFFSET + bytes.charCodeAt(i);
    else if (code < 0x10000) units[count++] = code;
    else {
      units[count++] = 0xd800 + ((code - 0x10000) >> 10);
      units[count++] = 0xdc00 + ((code - 0x10000) & 0x3ff);
    }
    at += size;
  }
  return join(units.subarray(0, count));
}

export function toBytes(text: string): Bytes {
  return ESCAPED.test(text) ? unescapeBytes(utf8Encode(text)) : utf8Encode(text);
}

/** Unescapes the UTF-8 bytes that came through a pipe. */
export function unescapeBytes(piped: Bytes): Bytes {
  if (!ESCAPED_BYTES.test(piped)) return piped;
  const bytes = new Uint8Array(piped.length);
  let count = 0;
  for (let at = 0; at < piped.length; at++) {
    const lead = piped.charCodeAt(at);
    const second = lead === 0xee ? piped.charCodeAt(at + 1) : 0;
    if (second === 0xbe || second === 0xbf) {
      bytes[count++] = 0x80 | ((second & 1) << 6) | (piped.charCodeAt(at + 2) & 63);
      at += 2;
    } else bytes[count++] = lead;
  }
  return join(bytes.subarray(0, count));
}

/** Builds a string from character codes or bytes. */
export function join(codes: Uint8Array | Uint16Array): string {
  const parts: string[] = [];
  // Spreading a typed array goes through its iterator, which is several times slower.
  for (let at = 0; at < codes.length; at += 8192)
    parts.push(Reflect.apply(String.fromCharCode, undefined, codes.subarray(at, at + 8192)));
  return parts.join('');
}

const HIGH = { hex: String.raw`\\x[89a-fA-F][0-9a-fA-F]`, octal: String.raw`\\[23][0-7]{2}`, zero: String.raw`\\0[23][0-7]{2}` };
const ESCAPES = {
  /** In `$'…'` and in the format of printf. */
  quoted: new RegExp(String.raw`\\\\|((?:${HIGH.hex}|${HIGH.octal})+)`, 'g'),
  /** In `echo -e` and `%b`. */
  echo: new RegExp(String.raw`\\\\|((?:${HIGH.hex}|${HIGH.zero})+)`, 'g'),
};

/** Decodes `\xe4\xbd\xa0` and `\377` as bytes; just-bash would read each escape as a code point. */
export function readHighEscapes(text: string, kind: keyof typeof ESCAPES): string {
  return text.replace(ESCAPES[kind], (whole, escapes: string | undefined) => {
    if (escapes === undefined) return whole;
    const codes = escapes.split('\\').slice(1);
    return toText(
      String.fromCharCode(...codes.map((code) => Number.parseInt(code.replace('x', '0x'), code.startsWith('x') ? 16 : 8))),
    );
  });
}
