/** Shapes of scalar values. */
import { type Bytes, base64Decode, base64Encode, type Id64, utf8Decode, utf8Encode } from '../../base/index.ts';
import type { Problem, ValueKind } from '../model/errors.ts';
import { errorAt, isObject, type Json, type JsonObject, type Shape } from './shape.ts';

export function integer(least: number, most: number): Shape<number> {
  const schema = { type: 'integer', minimum: least, maximum: most };
  return plain(schema, (json) => checkRange(json, least, most) ?? (Number.isInteger(json) ? undefined : kind('integer')));
}

/** An integer in memory and a decimal in the file: 4,160,000 µs is 4.16 seconds. Finer fractions are rounded. */
export function scaled(scale: number, least: number, most: number): Shape<number> {
  return {
    check(json, context) {
      const problem = checkRange(json, least / scale, most / scale);
      return problem && errorAt(context, problem);
    },
    read: (json) => Math.round((json as number) * scale), // a number, as checked
    write: (value) => value / scale,
    schema: { type: 'number', minimum: least / scale, maximum: most / scale },
  };
}

/** Any number in a closed range. */
export function fraction(least: number, most: number): Shape<number> {
  return plain({ type: 'number', minimum: least, maximum: most }, (json) => checkRange(json, least, most));
}

export const flag: Shape<boolean> = plain({ type: 'boolean' }, (json) => (typeof json === 'boolean' ? undefined : kind('flag')));

/** A string of at most `most` code points. Lone surrogates become U+FFFD. */
export function text(most: number): Shape<string> {
  return {
    check(json, context) {
      if (typeof json !== 'string') return errorAt(context, kind('text'));
      return json.length > most && countCharacters(json) > most ? errorAt(context, { code: 'long', most }) : undefined;
    },
    read: (json) => wellFormed(json as string), // as checked
    write: wellFormed,
    schema: { type: 'string', maxLength: most },
  };
}

/** A string enum. */
export function word<const W extends string>(...words: readonly W[]): Shape<W> {
  return plain({ enum: words }, (json) => (words.includes(json as W) ? undefined : { code: 'word', words })); // any value works
}

/** A string that matches `regex`; `expected` names it in errors. */
export function pattern<T extends string>(expected: ValueKind, regex: RegExp): Shape<T> {
  return plain({ type: 'string', pattern: regex.source }, (json) =>
    typeof json === 'string' && regex.test(json) ? undefined : kind(expected),
  );
}

export const id64: Shape<Id64> = pattern('id', /^[0-9a-f]{16}$/);

const BASE64 = /^[A-Za-z0-9+/]*={0,2}$/;

/** A byte string: text if it is valid UTF-8, otherwise `{"base64": …}`. */
export const bytes: Shape<Bytes> = {
  check(json, context) {
    if (typeof json === 'string') return undefined;
    const encoded = base64In(json);
    const isBase64 = encoded !== undefined && encoded.length % 4 === 0 && BASE64.test(encoded);
    return isBase64 ? undefined : errorAt(context, kind('bytes'));
  },
  read: (json) => (typeof json === 'string' ? utf8Encode(json) : (base64Decode(base64In(json) ?? '') ?? '')), // as checked
  write(value) {
    const decoded = utf8Decode(value);
    return utf8Encode(decoded) === value ? decoded : { base64: base64Encode(value) };
  },
  schema: {
    anyOf: [
      { type: 'string' },
      {
        type: 'object',
        properties: { base64: { type: 'string', pattern: '^([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$' } },
        required: ['base64'],
        additionalProperties: false,
      },
    ],
  },
};

function base64In(json: Json): string | undefined {
  return isObject(json) && typeof json.base64 === 'string' && Object.keys(json).length === 1 ? json.base64 : undefined;
}

/** A value that is the same in memory and in the file. */
function plain<T extends Json>(schema: JsonObject, validate: (json: Json) => Problem | undefined): Shape<T> {
  return {
    check(json, context) {
      const problem = validate(json);
      return problem && errorAt(context, problem);
    },
    read: (json) => json as T, // as checked
    write: (value) => value,
    schema,
  };
}

function checkRange(json: Json, least: number, most: number): Problem | undefined {
  if (typeof json !== 'number') return kind('number');
  return json >= least && json <= most ? undefined : { code: 'range', least, most };
}

function kind(expected: ValueKind): Problem {
  return { code: 'kind', expected };
}

function wellFormed(value: string): string {
  return utf8Decode(utf8Encode(value));
}

function countCharacters(value: string): number {
  let count = 0;
  for (const _ of value) count++;
  return count;
}
