/** Tests the sizes and round trips of protobuf varints. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readFields, toId64, varint64Size, varintSize } from '../../src/base/index.ts';
import { scaled } from '../scale.ts';
import { varintField } from './varintField.ts';

test.each([
  [0, 1],
  [127, 1],
  [128, 2],
  [16_383, 2],
  [16_384, 3],
  [2_097_151, 3],
  [Number.MAX_SAFE_INTEGER, 8],
  [-1, 10],
])('a varint takes one byte per seven bits: %i %i', (value, bytes) => {
  expect(varintSize(value)).toBe(bytes);
  expect(varint64Size(toId64(BigInt.asUintN(64, BigInt(value))))).toBe(bytes);
});

test('varints round-trip and have the computed size', { tags: 'long' }, async () => {
  const bits = fc.nat(63).chain((topBit) => fc.bigInt({ min: 1n, max: 2n ** BigInt(topBit + 1) - 1n }));
  await fc.assert(
    fc.property(bits, (value) => {
      const id = toId64(value);
      const written = varintField(1, id);
      expect(written.length - 1).toBe(varint64Size(id));
      expect(readFields(written)).toMatchObject([{ field: 1, id }]);
      if (value > Number.MAX_SAFE_INTEGER) return;
      expect(varintField(1, Number(value))).toBe(written);
      expect(varintSize(Number(value))).toBe(varint64Size(id));
      expect(readFields(written)).toMatchObject([{ value: Number(value) }]);
    }),
    { numRuns: scaled(500) },
  );
});
