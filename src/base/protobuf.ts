/**
 * Low-level protobuf wire format (protobuf.dev, "Encoding"): the varints and length-delimited fields that etcd's messages use. Zero
 * and empty fields are omitted, as in proto3.
 */
import { assert } from './assert.ts';
import type { Bytes } from './bytes.ts';
import { paddedHex } from './goQuote.ts';
import { type Id64, toId64, ZERO_ID } from './id64.ts';

/** Encodes a field with bytes, UTF-8 text or a nested message. Omitted if empty. */
export function bytesField(field: number, value: Bytes): Bytes {
  return value === '' ? '' : messageField(field, value);
}

/** Like {@link bytesField}, but also encodes an empty value, as a nested message that is set requires. */
export function messageField(field: number, value: Bytes): Bytes {
  // Every member decodes what one member encodes, so a wrong type must be caught here.
  assert(typeof value === 'string', 'a field of bytes has bytes', { field });
  return varint(field * 8 + 2) + varint(value.length) + value;
}

/** A decoded field. */
export interface ProtobufField {
  readonly field: number;
  /** Set for a length-delimited field. */
  readonly bytes: Bytes;
  /** Set for a varint; exact up to 2^53. */
  readonly value: number;
  /** The same varint as 64 bits. */
  readonly id: Id64;
}

/** Decodes all fields of a message in order. Throws on malformed input, so use it only on data from this project's encoders. */
export function readFields(message: Bytes): ProtobufField[] {
  const fields: ProtobufField[] = [];
  let at = 0;
  const readVarint = (): { low: number; high: number } => {
    let low = 0;
    let high = 0;
    for (let shift = 0; shift < 70; shift += 7) {
      assert(at < message.length, 'a varint ends inside its message', { at });
      const byte = message.charCodeAt(at++);
      const bits = byte & 0x7f;
      if (shift < 28) low |= bits << shift;
      else if (shift === 28) {
        low |= (bits & 15) << 28;
        high |= bits >> 4;
      } else high |= bits << (shift - 32);
      if (byte < 0x80) break;
    }
    return { low: low >>> 0, high: high >>> 0 };
  };
  while (at < message.length) {
    const tag = readVarint().low;
    const wire = tag & 7;
    assert(wire === 0 || wire === 2, 'only varints and bytes are used', { wire, at });
    const { low, high } = readVarint();
    if (wire === 2) {
      assert(at + low <= message.length, 'bytes end inside their message', { at, length: low });
      fields.push({ field: tag >>> 3, bytes: message.slice(at, at + low), value: 0, id: ZERO_ID });
      at += low;
    } else {
      const id = high === 0 ? toId64(low) : ((hex8(high) + hex8(low)) as Id64); // two halves of 8 hex digits
      fields.push({ field: tag >>> 3, bytes: '', value: high * 0x1_0000_0000 + low, id });
    }
  }
  return fields;
}

/** The encoded size of a varint. A negative number is sent as its 64-bit two's complement and takes ten bytes. */
export function varintSize(value: number): number {
  if (value < 0) return 10;
  let size = 1;
  for (let rest = value; rest >= 0x80; rest = Math.floor(rest / 0x80)) size++;
  return size;
}

/** The encoded size of a 64-bit id as a varint. */
export function varint64Size(id: Id64): number {
  if (id === ZERO_ID) return 1;
  let at = 0;
  while (digitAt(id, at) === 0) at++;
  const bits = 4 * (15 - at) + 32 - Math.clz32(digitAt(id, at));
  return Math.ceil(bits / 7);
}

/** Formats a 32-bit word as 8 hex digits. */
export function hex8(word: number): string {
  return paddedHex(word, 8);
}

/** Encodes a non-negative safe integer as a varint. */
export function varint(value: number): Bytes {
  if (value < 0x80) return String.fromCharCode(value);
  let rest = value;
  let out = '';
  while (rest >= 0x80) {
    out += String.fromCharCode((rest % 0x80) | 0x80);
    rest = Math.floor(rest / 0x80);
  }
  return out + String.fromCharCode(rest);
}

export function varint64(id: Id64): Bytes {
  let high = wordAt(id, 0);
  let low = wordAt(id, 8);
  let out = '';
  while (high > 0 || low >= 0x80) {
    out += String.fromCharCode((low & 0x7f) | 0x80);
    low = ((low >>> 7) | (high << 25)) >>> 0;
    high >>>= 7;
  }
  return out + String.fromCharCode(low);
}

/** Parses 8 hex digits of an id. `parseInt` takes twice as long, and this runs for every log entry. */
function wordAt(id: Id64, start: number): number {
  let word = 0;
  for (let at = start; at < start + 8; at++) word = (word << 4) | digitAt(id, at);
  return word >>> 0;
}

function digitAt(id: Id64, at: number): number {
  const code = id.charCodeAt(at);
  return code > 0x39 ? code - 0x57 : code - 0x30; // a letter, or a digit
}
