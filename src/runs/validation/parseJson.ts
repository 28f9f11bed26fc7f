/**
 * A JSON parser that reports positions, so that errors can name their line. It accepts trailing commas and rejects duplicate keys,
 * because one of the two values would be lost.
 */
import { fail, ok, type Result } from '../../base/index.ts';
import type { Json } from './shape.ts';

export interface JsonError {
  /** `text`: a syntax error; `twice`: a duplicate key; `many`: too many values. */
  readonly code: 'text' | 'twice' | 'many';
  /** Position in the text. */
  readonly at: number;
}

/** Deeper than any run; bounds the recursion. */
const MAX_DEPTH = 100;

/** @param maxValues maximum number of values */
export function parseJson(text: string, maxValues: number): Result<Json, JsonError> {
  const parser: Parser = { text, maxValues, at: 0, depth: 0, problem: undefined, path: [], matchedDepth: 0, foundOffset: 0 };
  const json = parseAll(parser);
  return json === undefined ? fail(parser.problem ?? { code: 'text', at: parser.at }) : ok(json);
}

/** Offset of the value at a path, or of its nearest existing ancestor. The text must be valid for {@link parseJson}. */
export function findInJson(text: string, path: readonly (string | number)[]): number {
  const parser: Parser = {
    text,
    maxValues: Number.POSITIVE_INFINITY,
    at: 0,
    depth: 0,
    problem: undefined,
    path,
    matchedDepth: 0,
    foundOffset: 0,
  };
  parseAll(parser);
  return parser.foundOffset;
}

interface Parser {
  readonly text: string;
  readonly path: readonly (string | number)[];
  /** Number of values that may still follow. */
  maxValues: number;
  at: number;
  depth: number;
  problem: JsonError | undefined;
  /** Number of path segments matched so far, and the offset of the last one. */
  matchedDepth: number;
  foundOffset: number;
}

function parseAll(parser: Parser): Json | undefined {
  const json = parseValue(parser);
  if (json === undefined) return undefined;
  skipSpace(parser);
  return parser.at === parser.text.length ? json : undefined;
}

/** Returns undefined on an error, with `at` pointing at it. */
function parseValue(parser: Parser): Json | undefined {
  skipSpace(parser);
  if (--parser.maxValues < 0) return stop(parser, 'many', parser.at);
  switch (parser.text[parser.at]) {
    case '{':
      return parseRecord(parser);
    case '[':
      return parseList(parser);
    case '"':
      return parseString(parser);
    default:
      return parseLiteral(parser);
  }
}

function parseRecord(parser: Parser): Json | undefined {
  const record: Record<string, Json> = Object.create(null); // `__proto__` is a name like others
  return parseItems(parser, '}', () => {
    const at = parser.at;
    const name = parser.text[at] === '"' ? parseString(parser) : undefined;
    if (name === undefined) return false;
    if (name in record) return stop(parser, 'twice', at) !== undefined;
    skipSpace(parser);
    if (parser.text[parser.at] !== ':') return false;
    parser.at++;
    const value = parseChild(parser, name, at);
    if (value === undefined) return false;
    record[name] = value;
    return true;
  })
    ? record
    : undefined;
}

function parseList(parser: Parser): Json | undefined {
  const list: Json[] = [];
  return parseItems(parser, ']', () => {
    const value = parseChild(parser, list.length, parser.at);
    if (value === undefined) return false;
    list.push(value);
    return true;
  })
    ? list
    : undefined;
}

/** Parses comma-separated items up to the closing bracket. @param parseItem returns false on an error */
function parseItems(parser: Parser, end: string, parseItem: () => boolean): boolean {
  if (parser.depth === MAX_DEPTH) return false;
  parser.depth++;
  parser.at++;
  for (skipSpace(parser); parser.text[parser.at] !== end; skipSpace(parser)) {
    if (!parseItem()) return false;
    skipSpace(parser);
    if (parser.text[parser.at] === ',') parser.at++;
    else if (parser.text[parser.at] !== end) return false;
  }
  parser.at++;
  parser.depth--;
  return true;
}

/** Parses a child value, and records its offset if it is on the requested path. */
function parseChild(parser: Parser, key: string | number, at: number): Json | undefined {
  const { path, depth, matchedDepth } = parser;
  if (matchedDepth !== depth - 1 || path[matchedDepth] !== key) return parseValue(parser);
  parser.matchedDepth++;
  parser.foundOffset = at;
  return parseValue(parser);
}

function parseString(parser: Parser): string | undefined {
  const { text, at } = parser;
  let isPlain = true;
  let end = at + 1;
  for (; end < text.length; end++) {
    const code = text.charCodeAt(end);
    if (code === 0x22) break;
    if (code < 0x20) return moveTo(parser, end);
    if (code !== 0x5c) continue;
    isPlain = false;
    const escapePattern = /\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})/y;
    escapePattern.lastIndex = end;
    if (!escapePattern.test(text)) return moveTo(parser, end);
    end = escapePattern.lastIndex - 1;
  }
  if (end >= text.length) return moveTo(parser, text.length);
  parser.at = end + 1;
  return isPlain ? text.slice(at + 1, end) : JSON.parse(text.slice(at, end + 1));
}

/** A number, `true`, `false` or `null`. */
function parseLiteral(parser: Parser): Json | undefined {
  const pattern = /(?:-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)(?![\w.])/y;
  pattern.lastIndex = parser.at;
  const word = pattern.exec(parser.text)?.[0];
  if (word === undefined) return undefined;
  parser.at += word.length;
  return JSON.parse(word);
}

function skipSpace(parser: Parser): void {
  for (; ; parser.at++) {
    const code = parser.text.charCodeAt(parser.at);
    if (code !== 0x20 && code !== 0x0a && code !== 0x0d && code !== 0x09) return;
  }
}

function moveTo(parser: Parser, at: number): undefined {
  parser.at = at;
  return undefined;
}

function stop(parser: Parser, code: JsonError['code'], at: number): undefined {
  parser.problem ??= { code, at };
  return undefined;
}
