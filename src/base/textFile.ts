/** Decodes text files as editors save them: UTF-8 or UTF-16 (Notepad, PowerShell), with or without a BOM, with any line ending. */
import { type Bytes, decodeRune, utf8Decode } from './bytes.ts';
import { fail, ok, type Result } from './result.ts';

/** A decoding error: the detected encoding and the position of the first invalid byte. `line` and `byte` count from 1. */
export interface TextDecodeError {
  readonly encoding: 'UTF-8' | 'UTF-16' | 'UTF-32';
  readonly line: number;
  readonly byte: number;
}

/**
 * Decodes a file and normalizes its line endings to `\n`. A byte-order mark selects the encoding and is removed. Without one, a NUL
 * in the first two bytes means UTF-16, and anything else is UTF-8. Other code pages are not guessed, and fail.
 */
export function readText(file: Bytes): Result<string, TextDecodeError> {
  if (file.startsWith('\xff\xfe\0\0') || file.startsWith('\0\0\xfe\xff')) return fail({ encoding: 'UTF-32', line: 1, byte: 1 });
  if (file.startsWith('\xff\xfe')) return readUtf16(file, 2, 'little');
  if (file.startsWith('\xfe\xff')) return readUtf16(file, 2, 'big');
  if (/^[^\0]\0/.test(file)) return readUtf16(file, 0, 'little');
  if (/^\0[^\0]/.test(file)) return readUtf16(file, 0, 'big');
  const start = file.startsWith('\xef\xbb\xbf') ? 3 : 0;
  const text = utf8Decode(file.slice(start));
  const invalidAt = text.includes('\ufffd') ? firstInvalid(file, start) : -1;
  if (invalidAt >= 0)
    return fail({ encoding: 'UTF-8', line: linesOf(utf8Decode(file.slice(start, invalidAt))).length, byte: invalidAt + 1 });
  return ok(withLineFeeds(text));
}

export function describeDecodeError({ encoding, byte }: TextDecodeError): string {
  return `${encoding === 'UTF-32' ? 'it is in UTF-32' : `byte ${byte} is not ${encoding}`}: save it as text in UTF-8`;
}

/** Splits on any line ending. A trailing line ending yields a final empty line. */
function linesOf(text: string): readonly string[] {
  return withLineFeeds(text).split('\n');
}

/** A lone CR counts as a line ending only in text that has no LF. */
export function withLineFeeds(text: string): string {
  return text.includes('\n') ? text.replaceAll('\r\n', '\n') : text.replaceAll('\r', '\n');
}

function readUtf16(file: Bytes, start: number, order: 'little' | 'big'): Result<string, TextDecodeError> {
  const parts: string[] = [];
  for (let at = start; at + 1 < file.length; at += 2) {
    const first = file.charCodeAt(at);
    const second = file.charCodeAt(at + 1);
    parts.push(String.fromCharCode(order === 'big' ? first * 256 + second : second * 256 + first));
  }
  const text = parts.join('');
  // An odd byte count or a lone surrogate means that the file is truncated or is not text.
  const loneSurrogateAt = /[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]/.exec(text)?.index;
  if (loneSurrogateAt === undefined && (file.length - start) % 2 === 0) return ok(withLineFeeds(text));
  const validLength = loneSurrogateAt ?? text.length;
  return fail({ encoding: 'UTF-16', line: linesOf(text.slice(0, validLength)).length, byte: start + 2 * validLength + 1 });
}

/** Position of the first byte that is not valid UTF-8, or -1. */
function firstInvalid(file: Bytes, start: number): number {
  for (let at = start; at < file.length; ) {
    const { code, size } = decodeRune(file, at);
    if (code < 0) return at;
    at += size;
  }
  return -1;
}
