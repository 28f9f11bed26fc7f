/** `Shape`: one declaration that validates, decodes and encodes a JSON value, and describes it as JSON Schema (draft 7). */
import { codePointName, isInvisible, suggestName } from '../../base/index.ts';
import type { Problem } from '../model/errors.ts';

export type Json = null | boolean | number | string | readonly Json[] | JsonObject;
export interface JsonObject {
  readonly [name: string]: Json;
}

/** A JSON path, as a linked list from the leaf to the root. */
export interface JsonPath {
  readonly parent: JsonPath | undefined;
  readonly key: string | number;
}

/** A validation error and its path. */
export interface ShapeError {
  readonly trail: JsonPath | undefined;
  readonly problem: Problem;
}

/** The context of a validation. */
export interface CheckContext {
  readonly trail: JsonPath | undefined;
  /** Collects the unknown fields that can be ignored without changing the simulation. */
  readonly ignored: ShapeError[];
}

export interface Shape<T> {
  /** Returns the first error. If there is none, `read` accepts the value. */
  check(json: Json, context: CheckContext): ShapeError | undefined;
  read(json: Json): T;
  write(value: T): Json;
  readonly schema: JsonObject;
}

/** The context of a child value. */
export function childContextOf(context: CheckContext, key: string | number): CheckContext {
  return { trail: { parent: context.trail, key }, ignored: context.ignored };
}

export function errorAt({ trail }: CheckContext, problem: Problem): ShapeError {
  return { trail, problem };
}

/** The problem of an unknown field, with a suggestion if its name is close to one of the candidates. */
export function unknownField(name: string, candidates: readonly string[]): Extract<Problem, { code: 'unknown' }> {
  // A prefix makes another word: `remarks` is no misspelling of `marks`.
  const stem = /^[a-z]{2}(.+)/i.exec(name)?.[1];
  const suggestion = suggestName(
    name,
    candidates.filter((candidate) => candidate !== stem),
  );
  return { code: 'unknown', ...(suggestion !== undefined && { suggestion }) };
}

/** Spells out the characters that make a name look like another: invisible ones, and Cyrillic or Greek letters among Latin ones. */
function revealCharacters(name: string): string {
  const isLatin = /[a-z]/i.test(name);
  return name.replace(/[^ -~]/gu, (character) =>
    isInvisible(character) || (isLatin && /[\p{Script=Cyrillic}\p{Script=Greek}]/u.test(character))
      ? `<${codePointName(character)}>`
      : character,
  );
}

/** Formats a path as `journal[3].put[0]`; '' for the root. */
export function pathOf(trail: JsonPath | undefined): string {
  return keysOf(trail).reduce<string>(
    (path, key) => (typeof key === 'number' ? `${path}[${key}]` : `${path}${path === '' ? '' : '.'}${revealCharacters(key)}`),
    '',
  );
}

/** The path's keys from the root to the leaf. */
export function keysOf(trail: JsonPath | undefined): readonly (string | number)[] {
  const keys: (string | number)[] = [];
  for (let step = trail; step !== undefined; step = step.parent) keys.push(step.key);
  return keys.reverse();
}

export function isObject(json: Json): json is JsonObject {
  return typeof json === 'object' && json !== null && !Array.isArray(json);
}
