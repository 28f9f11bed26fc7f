/** Encodes protobuf messages and computes their sizes (protobuf.dev, "Encoding"). Zero values are omitted, as in proto3. */
import { type Bytes, type Id64, toId64, utf8Encode, varint, varint64, varint64Size, varintSize } from '../../../base/index.ts';
import { type ProtoMessage, propertiesOf, type ResolvedField } from './descriptor.ts';

export function encode<T>(message: ProtoMessage<T>, value: NoInfer<T>): Bytes {
  const properties = propertiesOf(message, value);
  let out = '';
  for (const field of message.fields) {
    const fieldValue = properties[field.property];
    if (fieldValue === undefined || fieldValue === field.zero) continue;
    if (!Array.isArray(fieldValue)) out += encodeField(field, fieldValue);
    else if (field.kind !== 'enum') for (const item of fieldValue) out += encodeField(field, item);
    else if (fieldValue.length > 0)
      out += delimited(field, fieldValue.map((name) => varint(field.enumNames.indexOf(name))).join(''));
  }
  return out;
}

/** Encodes one field value, even if it is zero. Numbers and booleans are detected with `typeof`, which is faster than `kind`. */
export function encodeField(field: ResolvedField, value: unknown): Bytes {
  if (field.kind === 'message') {
    const inner = encode(field.message(), value);
    return inner === '' && field.isSparse ? '' : delimited(field, inner);
  }
  if (typeof value === 'number') return field.tag + signed(value);
  if (typeof value === 'boolean') return field.tag + (value ? '\x01' : '\0');
  const text = value as string; // all remaining kinds are strings
  if (field.kind === 'bytes' || field.kind === 'string') return delimited(field, text);
  if (field.kind === 'lease' || field.kind === 'id') return field.tag + varint64(text as Id64);
  return field.kind === 'enum' ? field.tag + varint(field.enumNames.indexOf(text)) : delimited(field, utf8Encode(text));
}

function delimited({ tag }: ResolvedField, bytes: Bytes): Bytes {
  return tag + varint(bytes.length) + bytes;
}

/** A negative number is encoded as its 64-bit two's complement. */
function signed(value: number): Bytes {
  return value < 0 ? varint64(toId64(BigInt.asUintN(64, BigInt(value)))) : varint(value);
}

/** How many bytes {@link encode} would write. */
export function sizeOf<T>(message: ProtoMessage<T>, value: NoInfer<T>): number {
  if (message.measure !== undefined) return message.measure(value as never);
  const properties = propertiesOf(message, value);
  let size = 0;
  for (const field of message.fields) {
    const fieldValue = properties[field.property];
    if (fieldValue === undefined || fieldValue === field.zero) continue;
    if (!Array.isArray(fieldValue)) size += fieldSize(field, fieldValue);
    else if (field.kind !== 'enum') for (const item of fieldValue) size += fieldSize(field, item);
    else if (fieldValue.length > 0) size += delimitedSize(field, fieldValue.length); // no enum has more than 127 values
  }
  return size;
}

function fieldSize(field: ResolvedField, value: unknown): number {
  if (field.kind === 'message') {
    const inner = sizeOf(field.message(), value);
    return inner === 0 && field.isSparse ? 0 : delimitedSize(field, inner);
  }
  if (typeof value === 'number') return field.tag.length + varintSize(value);
  if (typeof value === 'boolean') return field.tag.length + 1;
  const text = value as string; // all remaining kinds are strings
  if (field.kind === 'bytes' || field.kind === 'string') return delimitedSize(field, text.length);
  if (field.kind === 'lease' || field.kind === 'id') return field.tag.length + varint64Size(text as Id64);
  return field.kind === 'enum' ? field.tag.length + 1 : delimitedSize(field, utf8Encode(text).length);
}

function delimitedSize({ tag }: ResolvedField, size: number): number {
  return tag.length + varintSize(size) + size;
}
