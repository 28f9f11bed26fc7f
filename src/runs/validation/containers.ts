/** Shapes of containers: lists, records and tagged unions. */
import {
  type CheckContext,
  childContextOf,
  errorAt,
  isObject,
  type Json,
  type JsonObject,
  type Shape,
  unknownField,
} from './shape.ts';

export function list<T>(
  itemShape: Shape<T>,
  { least = 0, most }: { readonly least?: number; readonly most: number },
): Shape<readonly T[]> {
  return {
    check(json, context) {
      if (!Array.isArray(json)) return errorAt(context, { code: 'kind', expected: 'list' });
      if (json.length < least) return errorAt(context, { code: 'short', least });
      if (json.length > most) return errorAt(context, { code: 'long', most });
      for (const [i, item] of json.entries()) {
        const error = itemShape.check(item, childContextOf(context, i));
        if (error !== undefined) return error;
      }
      return undefined;
    },
    read: (json) => (json as readonly Json[]).map((item) => itemShape.read(item)), // as checked
    write: (values) => values.map((value) => itemShape.write(value)),
    schema: { type: 'array', items: itemShape.schema, ...(least > 0 && { minItems: least }), maxItems: most },
  };
}

/** An object with arbitrary keys. */
export function dictionary<T>(itemShape: Shape<T>): Shape<Readonly<Record<string, T>>> {
  const mapValues = <A, B>(values: Readonly<Record<string, A>>, convert: (value: A) => B) =>
    Object.fromEntries(Object.entries(values).map(([name, value]) => [name, convert(value)]));
  return {
    check(json, context) {
      if (!isObject(json)) return errorAt(context, { code: 'kind', expected: 'object' });
      return Object.entries(json).flatMap(([name, item]) => itemShape.check(item, childContextOf(context, name)) ?? [])[0];
    },
    read: (json) => mapValues(json as JsonObject, itemShape.read), // as checked
    write: (values) => mapValues(values, itemShape.write),
    schema: { type: 'object', additionalProperties: itemShape.schema },
  };
}

/** A field of a record. */
export interface Field<T> {
  /** The default; undefined for a required field. */
  readonly fallback: { readonly value: T } | undefined;
  check: Shape<T>['check'];
  read(json: Json): T;
  write(value: T): Json;
  readonly schema: JsonObject;
}

/** A required field. @param description its description in the JSON Schema */
export function required<T>(shape: Shape<T>, description?: string): Field<T> {
  return { ...shape, schema: withDescription(shape.schema, description), fallback: undefined };
}

/** A field with a default, which is omitted when written. */
export function withDefault<T>(shape: Shape<T>, value: T, description?: string): Field<T> {
  const schema = { ...withDescription(shape.schema, description), default: shape.write(value) };
  return { ...shape, schema, fallback: { value } };
}

/** An optional field without a default. */
export function optional<T>(shape: Shape<T>, description?: string): Field<T | undefined> {
  return {
    check: shape.check,
    read: shape.read,
    write: (value) => (value === undefined ? null : shape.write(value)), // undefined is as usual, and never written
    schema: withDescription(shape.schema, description),
    fallback: { value: undefined },
  };
}

export type Fields<T> = { readonly [Name in keyof T]-?: Field<T[Name]> };

/** Optional fields that only some versions of a record have. */
export function fieldsIf<T extends object>(isKnown: boolean, fields: T): T {
  return (isKnown ? fields : {}) as T; // an optional field may be missing
}

/** @param unknownFields how unknown fields are treated: `refused` where ignoring one would change the simulation */
export function record<T extends object>(fields: Fields<T>, unknownFields: 'refused' | 'ignored' = 'refused'): Shape<T> {
  const entries = Object.entries(fields) as [keyof T & string, Field<T[keyof T]>][]; // each under its name
  const known = new Set<string>(entries.map(([name]) => name));
  return {
    check(json, context) {
      if (!isObject(json)) return errorAt(context, { code: 'kind', expected: 'object' });
      for (const name of Object.keys(json)) {
        if (known.has(name)) continue;
        // Next to the field that it resembles, an ignorable field is more likely an annotation than a misspelling.
        const problem = unknownField(
          name,
          unknownFields === 'refused' ? [...known] : [...known].filter((other) => json[other] === undefined),
        );
        const error = errorAt(childContextOf(context, name), problem);
        // A misspelled required field is reported as the misspelling, not as missing.
        const isRequired = entries.some(([other, { fallback }]) => other === problem.suggestion && fallback === undefined);
        if (unknownFields === 'refused' || isRequired) return error;
        context.ignored.push(error);
      }
      for (const [name, field] of entries) {
        const item = json[name];
        const childContext = childContextOf(context, name);
        if (item === undefined && field.fallback === undefined) return errorAt(childContext, { code: 'missing' });
        const error = item === undefined ? undefined : field.check(item, childContext);
        if (error !== undefined) return error;
      }
      return undefined;
    },
    read(json) {
      const given = json as JsonObject; // as checked
      const value: Partial<T> = {};
      for (const [name, field] of entries) {
        const item = given[name];
        const fieldValue = item === undefined ? field.fallback?.value : field.read(item);
        if (fieldValue !== undefined) value[name] = fieldValue as T[typeof name]; // read by this field's shape
      }
      return value as T; // every field is set or optional
    },
    write(value) {
      const json: Record<string, Json> = {};
      for (const [name, field] of entries) {
        const fieldValue = value[name];
        if (fieldValue === undefined || fieldValue === field.fallback?.value) continue;
        const written = field.write(fieldValue);
        if (field.fallback?.value === undefined || !isSame(written, field.write(field.fallback.value))) json[name] = written;
      }
      return json;
    },
    schema: {
      type: 'object',
      properties: Object.fromEntries(entries.map(([name, { schema }]) => [name, schema])),
      required: entries.filter(([, { fallback }]) => fallback === undefined).map(([name]) => name),
      ...(unknownFields === 'refused' && { additionalProperties: false }),
    },
  };
}

/** A union of records, discriminated by the field `tag`. */
export function variants<Tag extends string, T extends { readonly [Name in Tag]: string }>(
  tag: Tag,
  shapes: { readonly [Name in T[Tag]]: Shape<Omit<Extract<T, { readonly [Key in Tag]: Name }>, Tag>> },
): Shape<T> {
  const byName = new Map(Object.entries(shapes) as [string, Shape<object>][]); // each gets only its own variant
  const words = [...byName.keys()];
  const split = (json: Json) => {
    const { [tag]: name = null, ...rest } = json as JsonObject; // an object, as checked
    return { name, rest };
  };
  return {
    check(json, context) {
      if (!isObject(json)) return errorAt(context, { code: 'kind', expected: 'object' });
      const { name, rest } = split(json);
      const shape = typeof name === 'string' ? byName.get(name) : undefined;
      return shape === undefined ? errorAt(childContextOf(context, tag), { code: 'word', words }) : shape.check(rest, context);
    },
    read(json) {
      const { name, rest } = split(json);
      return { [tag]: name, ...byName.get(name as string)?.read(rest) } as unknown as T; // as checked
    },
    write(value) {
      const name = value[tag];
      return { [tag]: name, ...(byName.get(name)?.write(value) as JsonObject) }; // a record's
    },
    schema: { oneOf: [...byName].map(([name, { schema }]) => tagged(tag, name, schema)) },
  };
}

/** A shape that appears once in the schema, under `definitions`. It may be recursive. */
export interface Named<T> extends Shape<T> {
  definition(): readonly [name: string, schema: JsonObject];
}

export function named<T>(name: string, make: () => Shape<T>): Named<T> {
  let cached: Shape<T> | undefined;
  const shape = () => {
    cached ??= make();
    return cached;
  };
  return {
    check: (json, context: CheckContext) => shape().check(json, context),
    read: (json) => shape().read(json),
    write: (value) => shape().write(value),
    schema: { $ref: `#/definitions/${name}` },
    definition: () => [name, shape().schema],
  };
}

function tagged(tag: string, name: string, schema: JsonObject): JsonObject {
  const properties = { [tag]: { const: name }, ...(schema.properties as JsonObject) }; // a record's
  return { ...schema, properties, required: [tag, ...(schema.required as readonly string[])] };
}

function withDescription(schema: JsonObject, description: string | undefined): JsonObject {
  return description === undefined ? schema : { ...schema, description };
}

function isSame(a: Json, b: Json): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
  const left = Object.entries(a);
  const right = Object.entries(b);
  return left.length === right.length && left.every(([name, item], i) => name === right[i]?.[0] && isSame(item, right[i][1]));
}
