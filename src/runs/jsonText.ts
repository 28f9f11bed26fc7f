/** Parses the JSON of a file or link, and gives errors their line. */
import { fail, type Result } from '../base/index.ts';
import type { RunReadError } from './model/errors.ts';
import { MAX_JSON_VALUES } from './model/limits.ts';
import { findInJson, parseJson } from './validation/parseJson.ts';
import { type Json, keysOf, pathOf, type ShapeError } from './validation/shape.ts';

export function parseJsonText(text: string): Result<Json, RunReadError> {
  const json = parseJson(text, MAX_JSON_VALUES);
  if (json.ok) return json;
  const { code } = json.error;
  const at = code === 'text' ? causeOf(text, json.error.at) : json.error.at;
  const line = lineOf(text, at);
  if (code === 'many') return fail({ code: 'long', unit: 'things', count: MAX_JSON_VALUES + 1, most: MAX_JSON_VALUES });
  const name = text.slice(at + 1, text.indexOf('"', at + 1));
  if (code === 'twice') return fail({ code: 'content', path: name, line, problem: { code: 'twice', value: name } });
  const column = at - text.slice(0, at).lastIndexOf('\n');
  const [found = ''] = text.slice(at, at + 2);
  return fail({ code: 'syntax', line, column, found });
}

/** How far from a syntax error its cause is looked for, in characters. */
const CAUSE_DISTANCE = 200;

/**
 * The parser stops after a string that a typographic quote should have closed, and before a literal with a non-ASCII character in
 * it.
 */
function causeOf(text: string, at: number): number {
  const before = text.slice(Math.max(0, at - CAUSE_DISTANCE), at);
  const afterQuote = /"[^"“\n]*([“”＂] *(?:[:,}\]：，][^"\n]*"?)?)$/.exec(before)?.[1];
  if (afterQuote !== undefined) return at - afterQuote.length;
  return at + (/^[\w.+-]+(?=\P{ASCII})/u.exec(text.slice(at, at + CAUSE_DISTANCE))?.[0].length ?? 0);
}

/** The field that an unknown one is probably a misspelling of. */
export function suggestionOf({ problem }: ShapeError): string | undefined {
  return problem.code === 'unknown' ? problem.suggestion : undefined;
}

export function misspellingIn(ignored: readonly ShapeError[]): ShapeError | undefined {
  return ignored.find((error) => suggestionOf(error) !== undefined);
}

export function locateError({ trail, problem }: ShapeError, text: string): RunReadError {
  return { code: 'content', path: pathOf(trail), line: lineOf(text, findInJson(text, keysOf(trail))), problem };
}

/** For a link, or a file that was never written, where a line number would not help. */
export function withoutLine<T, E extends { readonly code: string }>(read: Result<T, E>): Result<T, E> {
  return read.ok || read.error.code !== 'content' ? read : fail({ ...read.error, line: 0 });
}

function lineOf(text: string, at: number): number {
  return text.slice(0, at).split('\n').length;
}
