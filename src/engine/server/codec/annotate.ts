/** Lists the fields of an encoded protobuf message with their names, values and bytes, for display. */
import { type Bytes, formatHex, type ProtobufField, readableBytes, readFields, varint, varint64 } from '../../../base/index.ts';
import { enumValueName, isDelimited, type ProtoMessage, type ResolvedField } from './descriptor.ts';

/** One field on the wire. The fields of a nested message follow it, one level deeper. */
export interface AnnotatedField {
  readonly depth: number;
  readonly number: number;
  /** The name in the .proto file. */
  readonly name: string;
  /** The tag, and the length of a length-delimited field. */
  readonly prefix: Bytes;
  /** '' for a nested message, whose fields have the bytes. */
  readonly payload: Bytes;
  /** Display text, with ids in hex as etcdctl prints them; undefined for a nested message. */
  readonly value: string | undefined;
}

/**
 * The prefixes and payloads of the result add up to `bytes`.
 * @param bytes the output of this project's encoder
 */
export function annotateFields(message: ProtoMessage, bytes: Bytes, depth = 0): AnnotatedField[] {
  return readFields(bytes).flatMap((read): AnnotatedField[] => {
    const field = message.byNumber.get(read.field);
    if (field === undefined) return [];
    const { number, name, kind, tag } = field;
    if (!isDelimited(kind) && !field.isList)
      return [{ depth, number, name, prefix: tag, payload: varint64(read.id), value: formatVarint(field, read) }];
    const common = { depth, number, name, prefix: tag + varint(read.bytes.length) };
    if (kind === 'message')
      return [{ ...common, payload: '', value: undefined }, ...annotateFields(field.message(), read.bytes, depth + 1)];
    // A packed list of enum values has one byte for each.
    const value = kind === 'enum' ? [...read.bytes].map((byte) => formatEnum(field, byte.charCodeAt(0))).join(', ') : undefined;
    return [{ ...common, payload: read.bytes, value: value ?? readableBytes(read.bytes) }];
  });
}

function formatVarint(field: ResolvedField, { value, id }: ProtobufField): string {
  switch (field.kind) {
    case 'bool':
      return String(value !== 0);
    case 'enum':
      return formatEnum(field, value);
    case 'lease':
    case 'id':
      return formatHex(id);
    case 'int64':
      return String(BigInt.asIntN(64, BigInt(`0x${id}`)));
    default:
      return String(value);
  }
}

function formatEnum({ enumNames }: ResolvedField, value: number): string {
  const word = enumNames[value];
  return word === undefined ? String(value) : enumValueName(word);
}
