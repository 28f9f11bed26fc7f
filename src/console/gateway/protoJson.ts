/**
 * Encodes and decodes protobuf JSON as etcd's gateway does: protobuf-go's protojson, with proto field names in responses and
 * unknown fields ignored in requests. https://protobuf.dev/programming-guides/json
 */
import {
  type Bytes,
  base64Decode,
  base64Encode,
  decodeRune,
  fail,
  ok,
  type Result,
  toId64,
  utf8Decode,
  utf8Encode,
} from '../../base/index.ts';
import {
  clampToSafeInteger,
  enumValueName,
  formatScalar,
  messageOf,
  type ProtoKind,
  type ProtoMessage,
  type ResolvedField,
  setDecodedField,
} from '../../engine/server/codec/descriptor.ts';
import { goQuote } from '../parse/goText.ts';
import { messageJson } from '../print/messageJson.ts';

/** The maximum message nesting. protojson allows 10,000, which could overflow the JavaScript stack. */
const MAX_DEPTH = 1_000;

export function encodeProtoJson<T>(message: ProtoMessage<T>, value: NoInfer<T>): Bytes {
  return messageJson(message, value, encodeValue);
}

function encodeValue({ kind, message }: ResolvedField, value: unknown): Bytes {
  switch (kind) {
    case 'message':
      return encodeProtoJson(message(), value);
    case 'bytes':
      return `"${base64Encode(value as Bytes)}"`; // `kind` determines the type, here and below
    case 'string':
      return protoJsonString(value as Bytes);
    case 'text':
      return protoJsonString(utf8Encode(value as string));
    case 'enum':
      return typeof value === 'string' ? `"${enumValueName(value)}"` : String(value);
    case 'bool':
    case 'uint32':
      return String(value);
    default:
      return `"${formatScalar(kind, value)}"`;
  }
}

const ESCAPES: Readonly<Record<string, string>> = { '\b': '\\b', '\f': '\\f', '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/** Quotes a string as protojson does, escaping only what JSON requires. */
function protoJsonString(text: Bytes): Bytes {
  let out = '"';
  for (const char of text) {
    if (char === '"' || char === '\\') out += `\\${char}`;
    else if (char < ' ') out += ESCAPES[char] ?? `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;
    else out += char;
  }
  return `${out}"`;
}

/**
 * Decodes a message, failing with protojson's error message.
 *
 * @param text one JSON value that `scanJson` has validated
 */
export function decodeProtoJson<T>(type: ProtoMessage<T>, text: Bytes): Result<T, Bytes> {
  try {
    return ok(new Reader(text).message(type, 0) as T); // the reader follows the descriptor of T
  } catch (error) {
    if (error instanceof DecodeError) return fail(`proto: ${error.text}`);
    throw error;
  }
}

/** Thrown to abort decoding from any depth. */
class DecodeError {
  readonly text: Bytes;
  constructor(text: Bytes) {
    this.text = text;
  }
}

interface Token {
  readonly kind: '{' | '}' | '[' | ']' | 'string' | 'number' | 'bool' | 'null' | 'end';
  readonly at: number;
  readonly raw: Bytes;
  /** The decoded contents of a string token. */
  readonly text: Bytes;
}

/** Decodes a well-formed JSON value. Commas and colons are skipped, because the syntax has been validated. */
class Reader {
  readonly #text: Bytes;
  #at = 0;

  constructor(text: Bytes) {
    this.#text = text;
  }

  message(type: ProtoMessage, depth: number): unknown {
    if (depth >= MAX_DEPTH) throw new DecodeError('exceeded max recursion depth');
    const open = this.#read();
    if (open.kind !== '{') throw this.#unexpected(open);
    const properties: Record<string, unknown> = { ...type.defaults };
    const seen = new Set<string>();
    for (;;) {
      const name = this.#read();
      if (name.kind === '}') return messageOf(type, properties);
      // A field may be given by its JSON name or its proto name.
      const field =
        type.fields.find((one) => jsonName(one.name) === name.text) ?? type.fields.find((one) => one.name === name.text);
      if (field === undefined) {
        this.#skip();
        continue;
      }
      if (seen.has(field.name)) throw this.#fault(name.at, `duplicate field ${name.raw}`);
      seen.add(field.name);
      if (this.#peek().kind === 'null') {
        this.#read();
        continue;
      }
      if (field.oneof !== '') {
        if (seen.has(field.oneof)) throw this.#fault(name.at, `error parsing ${name.raw}, oneof ${field.oneof} is already set`);
        seen.add(field.oneof);
      }
      if (field.isList) this.#list(properties, field, depth);
      else setDecodedField(properties, field, this.#value(field, depth));
    }
  }

  #list(properties: Record<string, unknown>, field: ResolvedField, depth: number): void {
    const open = this.#read();
    if (open.kind !== '[') throw this.#unexpected(open);
    while (this.#peek().kind !== ']') setDecodedField(properties, field, this.#value(field, depth));
    this.#read();
  }

  /** Returns undefined for an unknown enum name. */
  #value(field: ResolvedField, depth: number): unknown {
    const { kind, name, enumNames } = field;
    if (kind === 'message') return this.message(field.message(), depth + 1);
    const token = this.#read();
    if (kind === 'enum' && token.kind === 'string') return enumNames.find((word) => enumValueName(word) === token.text);
    const value = scalar(field, token);
    if (value !== undefined) return value;
    throw this.#fault(token.at, `invalid value for ${PROTO_TYPES[kind] ?? kind} field ${jsonName(name)}: ${token.raw}`);
  }

  #skip(): void {
    let depth = 0;
    do {
      const { kind } = this.#read();
      if (kind === '{' || kind === '[') depth++;
      else if (kind === '}' || kind === ']') depth--;
    } while (depth > 0);
  }

  #peek(): Token {
    const at = this.#at;
    const token = this.#read();
    this.#at = at;
    return token;
  }

  #read(): Token {
    while (/^[ \t\r\n,:]$/.test(this.#text.charAt(this.#at))) this.#at++;
    const at = this.#at;
    const char = this.#text.charAt(at);
    if (char === '') return { kind: 'end', at, raw: '', text: '' };
    if (char === '"') {
      const text = this.#string(at);
      return { kind: 'string', at, raw: this.#text.slice(at, this.#at), text };
    }
    if (char === '{' || char === '}' || char === '[' || char === ']') {
      this.#at++;
      return { kind: char, at, raw: char, text: '' };
    }
    while (/^[-+.0-9a-zA-Z]$/.test(this.#text.charAt(this.#at))) this.#at++;
    const raw = this.#text.slice(at, this.#at);
    const kind = raw === 'null' ? 'null' : raw === 'true' || raw === 'false' ? 'bool' : 'number';
    return { kind, at, raw, text: '' };
  }

  /** Reads the string at `at`. protojson is stricter than encoding/json about UTF-8 and surrogates. */
  #string(at: number): Bytes {
    let out = '';
    this.#at = at + 1;
    // Unescaped text is copied in runs: appending byte by byte takes many times the memory of a large value.
    let runStart = this.#at;
    for (;;) {
      const char = this.#text.charAt(this.#at);
      if (char === '"') break;
      if (char === '\\') {
        out += this.#text.slice(runStart, this.#at) + this.#escape(at);
        runStart = this.#at;
        continue;
      }
      const { code, size } = decodeRune(this.#text, this.#at);
      if (code < 0) throw this.#syntax(at, 'invalid UTF-8 in string');
      this.#at += size;
    }
    return out + this.#text.slice(runStart, this.#at++);
  }

  #escape(start: number): Bytes {
    const escaped = this.#text.charAt(this.#at + 1);
    if (escaped !== 'u') {
      this.#at += 2;
      return { b: '\b', f: '\f', n: '\n', r: '\r', t: '\t' }[escaped] ?? escaped;
    }
    const unit = Number.parseInt(this.#text.slice(this.#at + 2, this.#at + 6), 16);
    this.#at += 6;
    if (unit < 0xd800 || unit > 0xdfff) return utf8Encode(String.fromCharCode(unit));
    const rest = this.#text.slice(this.#at, this.#at + 6);
    if (rest.length < 6) throw new DecodeError('unexpected EOF');
    const low = /^\\u([0-9a-fA-F]{4})$/.exec(rest)?.[1];
    const second = low === undefined ? 0 : Number.parseInt(low, 16);
    if (unit > 0xdbff || second < 0xdc00 || second > 0xdfff)
      throw this.#syntax(start, `invalid escape code ${goQuote(rest)} in string`);
    this.#at += 6;
    return utf8Encode(String.fromCharCode(unit, second));
  }

  #unexpected(token: Token): DecodeError {
    return this.#syntax(token.at, `unexpected token ${token.raw}`);
  }

  #syntax(at: number, text: Bytes): DecodeError {
    return new DecodeError(`syntax error ${this.#place(at)}: ${text}`);
  }

  #fault(at: number, text: Bytes): DecodeError {
    return new DecodeError(`${this.#place(at)}: ${text}`);
  }

  /** Line and column, in characters, from 1. */
  #place(at: number): string {
    const before = this.#text.slice(0, at);
    const lines = before.split('\n');
    const last = lines.at(-1) ?? '';
    let column = 1;
    for (let i = 0; i < last.length; column++) i += decodeRune(last, i).size;
    return `(line ${lines.length}:${column})`;
  }
}

/** lowerCamelCase, as protoc derives it. */
function jsonName(field: string): string {
  return field.replace(/_([a-zA-Z0-9])/g, (_, letter: string) => letter.toUpperCase());
}

/** The proto type names of kinds that have a different representation here. */
const PROTO_TYPES: { readonly [K in ProtoKind]?: string } = { text: 'string', lease: 'int64', id: 'uint64' };

function scalar({ kind, enumNames }: ResolvedField, token: Token): unknown {
  switch (kind) {
    case 'bool':
      return token.kind === 'bool' ? token.raw === 'true' : undefined;
    case 'string':
      return token.kind === 'string' ? token.text : undefined;
    case 'text':
      return token.kind === 'string' ? utf8Decode(token.text) : undefined;
    case 'bytes':
      return token.kind === 'string' ? readBase64(token.text) : undefined;
    case 'enum': {
      const number = token.kind === 'number' ? integer(token.raw, -(1n << 31n), 1n << 31n) : undefined;
      return number === undefined ? undefined : (enumNames[Number(number)] ?? Number(number));
    }
    case 'uint32':
    case 'uint64':
    case 'id':
      return toInternalValue(kind, integer(digitsOf(token), 0n, kind === 'uint32' ? 1n << 32n : 1n << 64n));
    default:
      return toInternalValue(kind, integer(digitsOf(token), -(1n << 63n), 1n << 63n));
  }
}

/** Converts an integer to its internal representation. */
function toInternalValue(kind: ProtoKind, value: bigint | undefined): unknown {
  if (value === undefined) return undefined;
  return kind === 'lease' || kind === 'id' ? toId64(BigInt.asUintN(64, value)) : clampToSafeInteger(Number(value));
}

function digitsOf(token: Token): Bytes {
  if (token.kind === 'number') return token.raw;
  return token.kind === 'string' ? token.text : '';
}

/** The maximum number of digits in a 64-bit integer. */
const MAX_DIGITS = 20;

/** Parses a JSON number with an integer value, such as 1.50e2, in the range [min, max). */
function integer(text: Bytes, min: bigint, max: bigint): bigint | undefined {
  const found = /^(-?)(0|[1-9][0-9]*)(?:\.([0-9]+))?(?:[eE]([+-]?[0-9]+))?$/.exec(text);
  if (found === null) return undefined;
  const [, sign, whole = '', decimals = '', exponent = '0'] = found;
  const digits = whole === '0' ? '' : whole;
  const fraction = decimals.replace(/0+$/, '');
  const shift = Number(exponent);
  let all = digits + fraction;
  if (all === '') return min <= 0n ? 0n : undefined;
  if (shift < -(2 ** 31) || shift >= 2 ** 31) return undefined;
  if (shift >= 0) {
    if (fraction.length > shift || digits.length + shift > MAX_DIGITS) return undefined;
    all += '0'.repeat(shift - fraction.length);
  } else {
    const end = digits.length + shift;
    if (fraction !== '' || end < 0 || !/^0*$/.test(digits.slice(end))) return undefined;
    all = digits.slice(0, end);
  }
  // The negative exponent removed every digit.
  if (all === '') return undefined;
  // An unsigned field rejects a minus sign.
  if (sign === '-' && min === 0n) return undefined;
  const value = sign === '-' ? -BigInt(all) : BigInt(all);
  return value >= min && value < max ? value : undefined;
}

/** Decodes base64 as protojson does: standard or URL-safe, padded or not, ignoring line breaks. Undefined if it is invalid. */
export function readBase64(text: Bytes): Bytes | undefined {
  const isUrl = /[-_]/.test(text);
  const isPadded = text.length % 4 === 0;
  const clean = text.replace(/[\r\n]/g, '');
  const digits = clean.replace(/={1,2}$/, '');
  if (isPadded ? clean.length % 4 !== 0 : digits !== clean || clean.length % 4 === 1) return undefined;
  if (isUrl && !/^[A-Za-z0-9_-]*$/.test(digits)) return undefined;
  return base64Decode(isUrl ? digits.replace(/-/g, '+').replace(/_/g, '/') : digits);
}
