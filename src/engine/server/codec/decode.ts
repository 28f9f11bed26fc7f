/** Decodes protobuf messages from untrusted bytes (protobuf.dev, "Encoding"). */
import { type Bytes, fail, hex8, type Id64, ok, type Result, toId64, utf8Decode } from '../../../base/index.ts';
import {
  clampToSafeInteger,
  isDelimited,
  messageOf,
  type ProtoMessage,
  type ResolvedField,
  setDecodedField,
} from './descriptor.ts';

/** Nesting limit. It is lower than protobuf-go's, which would overflow the JavaScript stack. */
const MAX_DEPTH = 1_000;

/** Skips unknown fields. @returns the message, or protobuf-go's error text */
export function decode<T>(message: ProtoMessage<T>, bytes: Bytes): Result<T, string> {
  try {
    return ok(new Reader(bytes).message(message, bytes.length, 0) as T); // the reader follows the descriptor of T
  } catch (error) {
    if (error instanceof DecodeError) return fail(error.text);
    throw error;
  }
}

/** A list of numbers may come packed (wire type 2) or as single varints (0). */
function fitsWireType({ kind, isList }: ResolvedField, wire: number): boolean {
  return isDelimited(kind) ? wire === 2 : wire === 0 || (isList && wire === 2);
}

/** `range_end` is `RangeEnd` in Go. */
function goName(name: string): string {
  return name.replace(/(?:^|_)([a-z])/g, (_, letter: string) => letter.toUpperCase());
}

/** Thrown to abort decoding from any depth; caught in {@link decode}. */
class DecodeError {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

class Reader {
  readonly #bytes: Bytes;
  #at = 0;
  /** The upper 32 bits of the varint that was read last. */
  #high = 0;

  constructor(bytes: Bytes) {
    this.#bytes = bytes;
  }

  message(type: ProtoMessage, to: number, depth: number): unknown {
    if (depth >= MAX_DEPTH) throw new DecodeError('exceeded max recursion depth');
    const properties: Record<string, unknown> = { ...type.defaults };
    while (this.#at < to) {
      const tag = this.#varint(to);
      const wire = tag & 7;
      if (tag < 8) throw new DecodeError(`proto: illegal tag 0 (wire type ${wire})`);
      const field = type.byNumber.get(tag >>> 3);
      if (field !== undefined && !fitsWireType(field, wire))
        throw new DecodeError(`proto: wrong wireType = ${wire} for field ${goName(field.name)}`);
      if (wire === 2) this.#delimited(properties, field, to, depth);
      else if (wire === 0) {
        const value = this.#number(field, to);
        if (field !== undefined) setDecodedField(properties, field, value);
      } else if (wire === 1) this.#skip(8, to);
      else if (wire === 5) this.#skip(4, to);
      else throw new DecodeError(`proto: illegal wireType ${wire}`);
    }
    return messageOf(type, properties);
  }

  #delimited(properties: Record<string, unknown>, field: ResolvedField | undefined, to: number, depth: number): void {
    const size = this.#varint(to);
    const start = this.#at;
    const end = start + size;
    if (this.#high > 0 || end > to) throw new DecodeError('unexpected EOF');
    if (field?.kind === 'message') setDecodedField(properties, field, this.message(field.message(), end, depth + 1));
    else if (field !== undefined && isDelimited(field.kind)) {
      const bytes = this.#bytes.slice(start, end);
      setDecodedField(properties, field, field.kind === 'text' ? utf8Decode(bytes) : bytes);
    } else if (field !== undefined) while (this.#at < end) setDecodedField(properties, field, this.#number(field, end)); // packed
    this.#at = end;
  }

  #skip(size: number, to: number): void {
    this.#at += size;
    if (this.#at > to) throw new DecodeError('unexpected EOF');
  }

  #number(field: ResolvedField | undefined, to: number): unknown {
    const low = this.#varint(to);
    const high = this.#high;
    switch (field?.kind) {
      case 'bool':
        return low !== 0 || high !== 0;
      case 'enum':
        return field.enumNames[low] ?? low | 0; // an unknown value stays a signed 32-bit number
      case 'uint32':
        return low;
      case 'lease':
      case 'id':
        return high === 0 ? toId64(low) : ((hex8(high) + hex8(low)) as Id64); // two halves of 8 hex digits
      case 'int64':
        return clampToSafeInteger((high | 0) * 2 ** 32 + low);
      default:
        return clampToSafeInteger(high * 2 ** 32 + low);
    }
  }

  /** Reads a varint. Returns its lower 32 bits and stores the upper 32 in `#high`. */
  #varint(to: number): number {
    let low = 0;
    let high = 0;
    for (let shift = 0; shift < 70; shift += 7) {
      if (this.#at >= to) throw new DecodeError('unexpected EOF');
      const byte = this.#bytes.charCodeAt(this.#at++);
      const bits = byte & 0x7f;
      if (shift < 28) low |= bits << shift;
      else if (shift === 28) {
        low |= bits << 28;
        high = bits >> 4;
      } else high |= bits << (shift - 32);
      if (byte >= 0x80) continue;
      this.#high = high >>> 0;
      return low >>> 0;
    }
    throw new DecodeError('proto: integer overflow');
  }
}
