/**
 * Builders for protobuf message descriptors. A descriptor maps each property of a TypeScript type to a field, in the order of the
 * .proto file. Encoding, decoding, sizes and text formats are all driven by descriptors.
 */
import { type Bytes, formatDecimal, formatSigned, type Id64, varint, ZERO_ID } from '../../../base/index.ts';

/** @template T the TypeScript representation of the message */
export interface ProtoMessage<T = unknown> {
  readonly fields: readonly ResolvedField[];
  readonly byNumber: ReadonlyMap<number, ResolvedField>;
  /** The properties of a message with no fields set. */
  readonly defaults: object;
  /** Converts a T to field properties. Undefined, like `fromFields`, if the two have the same shape. */
  readonly toFields: ((value: never) => object) | undefined;
  /** Converts field properties to a T. Returns undefined for an unknown variant. */
  readonly fromFields: ((properties: never) => T | undefined) | undefined;
  /** Optional fast path for the encoded size of a frequently measured message. */
  readonly measure: ((value: never) => number) | undefined;
}

/**
 * A field's protobuf type and its representation here: numbers are safe integers, `text` is a string sent as UTF-8, `lease` and
 * `id` are an int64 and a uint64 held as opaque ids, and an enum value is its name.
 */
export type ProtoKind = 'bytes' | 'string' | 'text' | 'bool' | 'int64' | 'uint64' | 'uint32' | 'lease' | 'id' | 'enum' | 'message';

export interface ProtoField<T> {
  /** The field name in the .proto file. */
  readonly name: string;
  readonly kind: ProtoKind;
  /** The property's value when the field is absent. */
  readonly zero: T;
  /** Default: the field's position, counted from 1. */
  readonly number?: number;
  readonly isList?: boolean;
  /** Full name of the oneof that contains the field. A oneof field is encoded even if it is zero. */
  readonly oneof?: string;
  /** Enum value names, indexed by number. An unknown number is kept as a number. */
  readonly enumNames?: readonly string[];
  readonly message?: () => ProtoMessage;
  /** Omit this message field when it is empty. */
  readonly isSparse?: boolean;
}

export interface ResolvedField extends Required<ProtoField<unknown>> {
  /** The TypeScript property name. */
  readonly property: string;
  /** The encoded tag that precedes the value on the wire. */
  readonly tag: Bytes;
}

/** One field per property. The `type` discriminant of a union may be given as a constant instead. */
type FieldsOf<T> = { readonly [P in keyof T]-?: P extends 'type' ? T[P] | ProtoField<T[P]> : ProtoField<T[P]> };

/** Builds a descriptor. T is given explicitly or inferred from the expected return type. */
export function message<T extends object>(properties: FieldsOf<NoInfer<T>>): ProtoMessage<T> {
  const fields: ResolvedField[] = [];
  const blank: Record<string, unknown> = {};
  for (const [property, field] of Object.entries<string | ProtoField<unknown>>(properties as never)) {
    const initial = typeof field === 'string' ? field : field.zero;
    if (initial !== undefined) blank[property] = initial;
    if (typeof field === 'string') continue;
    const { name, kind, zero, isList = false, oneof = '', enumNames = [], message = noMessage, isSparse = false } = field;
    const { number = fields.length + 1 } = field;
    const tag = varint(number * 8 + (isDelimited(kind) || isList ? 2 : 0));
    // All fields get the same object shape, because they are read in the hot loop of every codec.
    fields.push({ property, name, kind, zero, number, tag, isList, oneof, enumNames, message, isSparse });
  }
  const byNumber = new Map(fields.map((field) => [field.number, field]));
  return { fields, byNumber, defaults: blank, toFields: undefined, fromFields: undefined, measure: undefined };
}

function noMessage(): ProtoMessage {
  throw new Error('a field of another kind has no message');
}

/** Adapts a descriptor to a TypeScript type whose shape differs from etcd's message. */
export function reshaped<T, Fields extends object>(
  base: ProtoMessage<Fields>,
  toFields: (value: T) => Fields,
  fromFields: (fields: Fields) => T | undefined,
): ProtoMessage<T> {
  return { ...base, toFields, fromFields };
}

/** One optional property per variant of a union, keyed by its `type`. */
export type OneofVariants<T extends { readonly type: string }> = {
  readonly [P in T['type']]?: Extract<T, { readonly type: P }> | undefined;
};

/**
 * A message that consists of one oneof.
 * @param oneof its full name
 * @param none the value when no field is set
 */
export function choice<T extends { readonly type: string }, None = never>(
  oneof: string,
  types: FieldsOf<OneofVariants<T>>,
  none?: None,
): ProtoMessage<T | None> {
  const fields = Object.entries<ProtoField<unknown>>(types as never).map(([type, field]) => [type, oneOf(oneof, field)]);
  return reshaped<T, object>(
    message(Object.fromEntries(fields)),
    (value) => ({ [value.type]: value }),
    (variants) => Object.values(variants).at(-1) ?? none,
  );
}

export const bytes = (name: string): ProtoField<Bytes> => ({ name, kind: 'bytes', zero: '' });
export const string = (name: string): ProtoField<Bytes> => ({ name, kind: 'string', zero: '' });
export const text = (name: string): ProtoField<string> => ({ name, kind: 'text', zero: '' });
export const bool = (name: string): ProtoField<boolean> => ({ name, kind: 'bool', zero: false });
export const int64 = (name: string): ProtoField<number> => ({ name, kind: 'int64', zero: 0 });
export const uint64 = (name: string): ProtoField<number> => ({ name, kind: 'uint64', zero: 0 });
export const uint32 = (name: string): ProtoField<number> => ({ name, kind: 'uint32', zero: 0 });
export const lease = (name: string): ProtoField<Id64> => ({ name, kind: 'lease', zero: ZERO_ID });
export const id = (name: string): ProtoField<Id64> => ({ name, kind: 'id', zero: ZERO_ID });

export function enumField<const Word extends string>(name: string, ...enumNames: readonly [Word, ...Word[]]): ProtoField<Word> {
  return { name, kind: 'enum', enumNames, zero: enumNames[0] };
}

/** A required message field. If it is missing on decoding it gets a default, which is omitted again on encoding. */
export function one<T>(name: string, descriptor: ProtoMessage<T>): ProtoField<T> {
  const zero = (
    descriptor.fromFields === undefined ? descriptor.defaults : descriptor.fromFields(descriptor.defaults as never)
  ) as T; // the empty message as a T
  return { name, kind: 'message', message: () => descriptor, zero };
}

/** Like {@link one}, but omitted when the message is empty. */
export function sparse<T>(name: string, descriptor: ProtoMessage<T>): ProtoField<T> {
  return { ...one(name, descriptor), isSparse: true };
}

/**
 * An optional message field.
 * @param descriptor a descriptor, or a function that returns one for forward references
 */
export function maybe<T>(name: string, descriptor: ProtoMessage<T> | (() => ProtoMessage<T>)): ProtoField<T | undefined> {
  return { name, kind: 'message', message: typeof descriptor === 'function' ? descriptor : () => descriptor, zero: undefined };
}

const EMPTY_LIST: readonly never[] = [];

export function list<T>(field: ProtoField<T>): ProtoField<readonly Exclude<T, undefined>[]> {
  return { ...field, isList: true, zero: EMPTY_LIST };
}

/** Marks a field as part of a oneof. @param oneof its full name */
export function oneOf<T>(oneof: string, field: ProtoField<T>): ProtoField<T | undefined> {
  return { ...field, oneof, zero: undefined };
}

export function at<T>(number: number, field: ProtoField<T>): ProtoField<T> {
  return { ...field, number };
}

/** Whether the kind is length-delimited on the wire. */
export function isDelimited(kind: ProtoKind): boolean {
  return kind === 'bytes' || kind === 'string' || kind === 'text' || kind === 'message';
}

/** Returns a value's field properties. */
export function propertiesOf<T>(message: ProtoMessage<T>, value: T): Readonly<Record<string, unknown>> {
  // Messages are records.
  return (message.toFields === undefined ? value : message.toFields(value as never)) as Readonly<Record<string, unknown>>;
}

/** Converts an enum value name to etcd's spelling: `notEqual` becomes NOT_EQUAL. */
export function enumValueName(word: string): string {
  return word.replace(/[A-Z]/g, '_$&').toUpperCase();
}

/** Formats a number or a boolean. Lease and member ids are printed in decimal. */
export function formatScalar(kind: ProtoKind, value: unknown): string {
  if (kind === 'lease') return formatSigned(value as Id64); // `kind` determines the type
  return kind === 'id' ? formatDecimal(value as Id64) : String(value);
}

/** Stores a decoded field value. Repeated fields append; for other fields the last value wins. */
export function setDecodedField(
  properties: Record<string, unknown>,
  { property, isList, zero }: ResolvedField,
  value: unknown,
): void {
  if (value === undefined) return; // an unknown variant
  const before = properties[property];
  if (!isList) properties[property] = value;
  else if (before === zero) properties[property] = [value];
  else (before as unknown[]).push(value); // the array was created in the branch above
}

/** Converts decoded field properties to the message's TypeScript representation. */
export function messageOf(message: ProtoMessage, properties: object): unknown {
  return message.fromFields === undefined ? properties : message.fromFields(properties as never);
}

/** Clamps a number to the safe integer range. */
export function clampToSafeInteger(value: number): number {
  return Math.max(Number.MIN_SAFE_INTEGER, Math.min(Number.MAX_SAFE_INTEGER, value));
}
