/** Generates arbitrary etcd messages from their descriptors in `src/engine/server/codec/messages.ts`. */
import * as fc from 'fast-check';
import { toId64, utf8Encode } from '../../src/base/index.ts';
import { messageOf, type ProtoMessage, type ResolvedField } from '../../src/engine/server/codec/descriptor.ts';

/** @param depth the nesting depth of messages */
export function anyMessage<T>(type: ProtoMessage<T>, depth: number): fc.Arbitrary<T> {
  const fields = type.fields.filter(({ kind }) => depth > 0 || kind !== 'message');
  const drawn = fc.record(Object.fromEntries(fields.map((field) => [field.property, fc.option(anyField(field, depth))])));
  return drawn.map((record) => {
    const result: Record<string, unknown> = { ...type.defaults };
    const taken = new Set<string>();
    for (const { property, oneof } of fields) {
      const value = record[property] ?? undefined;
      if (value === undefined || taken.has(oneof)) continue;
      if (oneof !== '') taken.add(oneof);
      result[property] = value;
    }
    return messageOf(type, result) as T; // by its own description
  });
}

function anyField(field: ResolvedField, depth: number): fc.Arbitrary<unknown> {
  const value = anyValue(field, depth);
  const isDefined = (item: unknown) => item !== undefined; // one of several messages, but none of them
  return field.isList ? fc.array(value, { maxLength: 3 }).map((items) => items.filter(isDefined)) : value;
}

function anyValue({ kind, enumNames, message }: ResolvedField, depth: number): fc.Arbitrary<unknown> {
  switch (kind) {
    case 'message':
      return anyMessage(message(), depth - 1);
    case 'bytes':
      return fc.string({ unit: fc.integer({ min: 0, max: 255 }).map((code) => String.fromCharCode(code)) });
    case 'string':
      return fc.string({ unit: 'binary' }).map(utf8Encode);
    case 'text':
      return fc.string({ unit: 'binary' });
    case 'bool':
      return fc.boolean();
    case 'int64':
      return fc.maxSafeInteger();
    case 'uint64':
      return fc.maxSafeNat();
    case 'uint32':
      return fc.nat();
    case 'lease':
    case 'id':
      return fc.bigInt({ min: 0n, max: (1n << 64n) - 1n }).map(toId64);
    case 'enum':
      return fc.constantFrom(...enumNames);
  }
}
