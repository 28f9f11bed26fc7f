/** Finds the boundaries of JSON values, and reports syntax errors as Go's encoding/json does (scanner.go, Decoder). */
import { type Bytes, fail, ok, type Result, utf8Encode } from '../../base/index.ts';
import { goQuote } from '../parse/goText.ts';

/** The position of one value in a body, excluding surrounding whitespace. */
export interface JsonSpan {
  readonly start: number;
  readonly end: number;
}

/** The error for a text that ends inside a value. */
export const UNEXPECTED_EOF: Bytes = 'unexpected EOF';

/** Values nested deeper than this are rejected. */
const MAX_DEPTH = 10_000;

/**
 * Finds the value that starts at `at`, after optional whitespace. Checks only its syntax.
 *
 * @returns undefined if only whitespace remains; fails with Go's error message
 */
export function scanJson(text: Bytes, at: number): Result<JsonSpan | undefined, Bytes> {
  const scan = new Scanner(text, at);
  const start = scan.skipWhitespace();
  if (start >= text.length) return ok(undefined);
  const error = scan.value();
  return error === undefined ? ok({ start, end: scan.at }) : fail(error);
}

/** An error message, or undefined on success. */
type ScanError = Bytes | undefined;

class Scanner {
  at: number;
  readonly #text: Bytes;

  constructor(text: Bytes, at: number) {
    this.#text = text;
    this.at = at;
  }

  skipWhitespace(): number {
    while (/^[ \t\r\n]$/.test(this.#text.charAt(this.at))) this.at++;
    return this.at;
  }

  /** Scans a value iteratively, so that deep nesting cannot overflow the stack. */
  value(): ScanError {
    const open: ('{' | '[')[] = [];
    for (;;) {
      this.skipWhitespace();
      const char = this.#text.charAt(this.at);
      if (char === '{' || char === '[') {
        if (open.length >= MAX_DEPTH) return this.#syntaxError('exceeded max depth');
        open.push(char);
        this.at++;
        this.skipWhitespace();
        const next = this.#text.charAt(this.at);
        if (char === '[' ? next !== ']' : next !== '}') {
          const error = char === '{' ? this.#name() : undefined;
          if (error !== undefined) return error;
          continue;
        }
      } else {
        const error = this.#scalar(char);
        if (error !== undefined) return error;
        if (open.length === 0) return undefined;
        this.skipWhitespace();
        if (this.#text.charAt(this.at) === ',') {
          const next = this.#next(open);
          if (next !== undefined) return next;
          continue;
        }
      }
      // Consume closing brackets up to the next comma.
      for (;;) {
        const container = open.at(-1);
        if (container === undefined) return undefined;
        this.skipWhitespace();
        const end = this.#text.charAt(this.at);
        if (end === ',') {
          const next = this.#next(open);
          if (next !== undefined) return next;
          break;
        }
        if (end !== (container === '{' ? '}' : ']'))
          return this.#syntaxError(container === '{' ? 'after object key:value pair' : 'after array element');
        this.at++;
        open.pop();
      }
    }
  }

  /** Skips a comma and, in an object, the key after it. */
  #next(open: readonly ('{' | '[')[]): ScanError {
    this.at++;
    return open.at(-1) === '{' ? this.#name() : undefined;
  }

  #name(): ScanError {
    this.skipWhitespace();
    if (this.#text.charAt(this.at) !== '"') return this.#syntaxError('looking for beginning of object key string');
    const error = this.#string();
    if (error !== undefined) return error;
    this.skipWhitespace();
    if (this.#text.charAt(this.at) !== ':') return this.#syntaxError('after object key');
    this.at++;
    return undefined;
  }

  #scalar(char: string): ScanError {
    if (char === '"') return this.#string();
    if (/^[-0-9]$/.test(char)) return this.#number();
    const word = { t: 'true', f: 'false', n: 'null' }[char];
    if (word === undefined) return this.#syntaxError('looking for beginning of value');
    for (let i = 0; i < word.length; i++, this.at++) {
      const expected = word.charAt(i);
      if (this.#text.charAt(this.at) !== expected) return this.#syntaxError(`in literal ${word} (expecting '${expected}')`);
    }
    return undefined;
  }

  #string(): ScanError {
    this.at++;
    for (;;) {
      const char = this.#text.charAt(this.at);
      if (char === '' || char < ' ') return this.#syntaxError('in string literal');
      this.at++;
      if (char === '"') return undefined;
      if (char !== '\\') continue;
      const escaped = this.#text.charAt(this.at);
      if (!/^[bfnrt\\/"u]$/.test(escaped)) return this.#syntaxError('in string escape code');
      this.at++;
      if (escaped !== 'u') continue;
      for (let i = 0; i < 4; i++, this.at++) {
        if (!/^[0-9a-fA-F]$/.test(this.#text.charAt(this.at))) return this.#syntaxError('in \\u hexadecimal character escape');
      }
    }
  }

  #number(): ScanError {
    if (this.#text.charAt(this.at) === '-') this.at++;
    if (this.#text.charAt(this.at) === '0') this.at++;
    else if (this.#digits() === 0) return this.#syntaxError('in numeric literal');
    if (this.#text.charAt(this.at) === '.') {
      this.at++;
      if (this.#digits() === 0) return this.#syntaxError('after decimal point in numeric literal');
    }
    if (/^[eE]$/.test(this.#text.charAt(this.at))) {
      this.at++;
      if (/^[+-]$/.test(this.#text.charAt(this.at))) this.at++;
      if (this.#digits() === 0) return this.#syntaxError('in exponent of numeric literal');
    }
    return undefined;
  }

  #digits(): number {
    const from = this.at;
    while (/^[0-9]$/.test(this.#text.charAt(this.at))) this.at++;
    return this.at - from;
  }

  #syntaxError(context: string): Bytes {
    const char = this.#text.charAt(this.at);
    return char === '' ? UNEXPECTED_EOF : `invalid character ${quoteCharacter(char)} ${context}`;
  }
}

/** Quotes one byte as encoding/json does: as a character in single quotes. */
function quoteCharacter(byte: Bytes): Bytes {
  if (byte === "'") return "'\\''";
  if (byte === '"') return "'\"'";
  return `'${goQuote(utf8Encode(byte)).slice(1, -1)}'`;
}
