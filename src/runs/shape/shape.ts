/**
 * How something stands in a file: one declaration checks, reads and writes it, and says it to editors (JSON Schema, draft 7).
 */
import { suggestName } from '../../base/index.ts';
import type { Problem } from '../kept/refusal.ts';

export type Json = null | boolean | number | string | readonly Json[] | JsonObject;
export interface JsonObject {
  readonly [name: string]: Json;
}

/** The way to a thing, from there back to the whole. */
export interface Trail {
  readonly up: Trail | undefined;
  readonly key: string | number;
}

/** What is wrong, and where. */
export interface Flaw {
  readonly trail: Trail | undefined;
  readonly problem: Problem;
}

/** Where a check stands. */
export interface Spot {
  readonly trail: Trail | undefined;
  /** Collects the unknown fields that can be ignored without changing the simulation. */
  readonly ignored: Flaw[];
}

export interface Shape<T> {
  /** The first thing that is not as it must be; undefined: all is, and `read` takes it. */
  check(json: Json, spot: Spot): Flaw | undefined;
  read(json: Json): T;
  write(value: T): Json;
  readonly schema: JsonObject;
}

/** One step further in. */
export function inside(spot: Spot, key: string | number): Spot {
  return { trail: { up: spot.trail, key }, ignored: spot.ignored };
}

export function flawAt({ trail }: Spot, problem: Problem): Flaw {
  return { trail, problem };
}

/** The problem of an unknown field, with a suggestion if its name is close to one of the candidates. */
export function unknownField(name: string, candidates: readonly string[]): Extract<Problem, { code: 'unknown' }> {
  const suggestion = suggestName(name, candidates);
  return { code: 'unknown', ...(suggestion !== undefined && { suggestion }) };
}

/** `journal[3].put[0]`; '' = the whole. */
export function pathOf(trail: Trail | undefined): string {
  return keysOf(trail).reduce<string>(
    (path, key) => (typeof key === 'number' ? `${path}[${key}]` : path === '' ? key : `${path}.${key}`),
    '',
  );
}

/** From the whole to the thing. */
export function keysOf(trail: Trail | undefined): readonly (string | number)[] {
  const keys: (string | number)[] = [];
  for (let step = trail; step !== undefined; step = step.up) keys.push(step.key);
  return keys.reverse();
}

export function isObject(json: Json): json is JsonObject {
  return typeof json === 'object' && json !== null && !Array.isArray(json);
}
