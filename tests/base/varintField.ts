import { type Bytes, type Id64, varint, varint64, ZERO_ID } from '../../src/base/index.ts';

/** Encodes a field with a non-negative safe integer or a 64-bit id. Omitted for 0. */
export function varintField(field: number, value: number | Id64): Bytes {
  if (value === 0 || value === ZERO_ID) return '';
  return varint(field * 8) + (typeof value === 'number' ? varint(value) : varint64(value));
}
