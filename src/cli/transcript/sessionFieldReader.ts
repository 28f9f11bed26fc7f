/** Applies the shapes of `runs` to the parts of a session file, and reports their errors as usage errors and warnings. */
import {
  type Field,
  type Fields,
  type Json,
  type JsonPath,
  type Problem,
  pathOf,
  pattern,
  record,
  type Shape,
  type ShapeError,
  withDefault,
} from '../../runs/index.ts';
import { UsageError } from '../shared/parseArguments.ts';

/** One value in the file, with its path. */
export interface Reader {
  /** Undefined: the field is absent. */
  readonly json: Json | undefined;
  at(key: string | number): Reader;
  /** Rejects an invalid value and a likely misspelling of a field, and warns about other unknown fields. */
  parse<T>(shape: Shape<T>): T;
  /** Parses an object with these fields. */
  read<T extends object>(fields: Fields<T>): T;
  reject(why: string): never;
}

/** Documentation and recorded results: accepted anywhere, and not needed to play a session. */
const IGNORED_FIELDS: readonly unknown[] = ['note', 'head', 'records'];

/** @param warnings receives one line for each ignored field */
export function createReader(file: string, json: Json | undefined, warnings: string[], trail?: JsonPath): Reader {
  const message = (at: JsonPath | undefined, why: string) => `${file}: ${pathOf(at) || 'the whole'} ${why}`;
  function parse<T>(shape: Shape<T>): T {
    const ignored: ShapeError[] = [];
    const invalid = shape.check(json ?? null, { trail, ignored });
    const unknown = ignored.filter((field) => !IGNORED_FIELDS.includes(field.trail?.key));
    const error = unknown.find(({ problem }) => 'suggestion' in problem && !IGNORED_FIELDS.includes(problem.suggestion)) ?? invalid;
    if (error !== undefined) throw new UsageError(message(error.trail, describeProblem(error.problem)));
    warnings.push(...unknown.map((field) => message(field.trail, 'has no effect here and is ignored')));
    return shape.read(json ?? null);
  }
  return {
    json,
    // Indexing any JSON value by a string or a number gives JSON or undefined.
    at: (key) => createReader(file, (json as Readonly<Record<string, Json>> | null)?.[key], warnings, { parent: trail, key }),
    parse,
    read: (fields) => parse(record(fields, 'ignored')),
    reject(why) {
      throw new UsageError(message(trail, why));
    },
  };
}

const KINDS: Readonly<Record<string, string>> = {
  number: 'is not an integer',
  integer: 'is not an integer',
  text: 'is not a text',
  flag: 'is neither true nor false',
  list: 'is not a list',
  object: 'is not an object',
};

function describeProblem(problem: Problem): string {
  if (problem.code === 'missing') return 'is missing';
  if (problem.code === 'unknown') return `is an unknown field: did you mean "${problem.suggestion}"?`;
  if (problem.code === 'range') return `is not an integer from ${problem.least} to ${problem.most}`;
  if (problem.code === 'word') return `is none of ${problem.words.join(', ')}`;
  return (problem.code === 'kind' ? KINDS[problem.expected] : undefined) ?? 'is invalid';
}

/** Any string, unchanged. */
export const string: Shape<string> = pattern('text', /^/);

export const anyJson: Shape<Json> = { check: () => undefined, read: (json) => json, write: (json) => json, schema: {} };

/** A field with a default. `null` also selects the default. */
export function orDefault<T>(shape: Shape<T>, value: T): Field<T> {
  return {
    ...withDefault(shape, value),
    check: (json, context) => (json === null ? undefined : shape.check(json, context)),
    read: (json) => (json === null ? value : shape.read(json)),
  };
}

/** A union whose member is chosen by the type of the value. Types without a shape are checked as numbers. */
export function byType<S extends string, L extends readonly Json[] = never>(
  ifString: Shape<S>,
  ifNumber: Shape<number>,
  ifList?: Shape<L>,
): Shape<S | number | L> {
  const shapeOf = (json: Json) => (typeof json === 'string' ? ifString : Array.isArray(json) ? (ifList ?? ifNumber) : ifNumber);
  return { ...anyJson, check: (json, context) => shapeOf(json).check(json, context), read: (json) => shapeOf(json).read(json) };
}
