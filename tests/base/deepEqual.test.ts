/** Tests structural equality: plain data equals its copy and differs from any modified one. */
import { expect, test } from 'vitest';
import { deepEqual } from '../../src/base/index.ts';

const make = (deep: unknown) => ({ a: [1, new Map([['k', { deep }]])], b: new Set([Number.NaN]), c: undefined });

test('a value equals its copy', () => {
  expect(deepEqual(make('x'), make('x'))).toBe(true);
  expect(deepEqual(make(['x']), make(['x']))).toBe(true);
});

test.each([
  [make('x'), make('y')],
  [make({}), make([])],
  [make([1]), make([1, 2])],
  [{ a: undefined }, {}],
  [{ a: undefined }, { b: undefined }],
  [new Map(), new Set()],
  [new Map([[1, 2]]), new Map([[1, 3]])],
  [null, {}],
  [0, '0'],
])('a modified value differs: %#', (a, b) => {
  expect(deepEqual(a, b)).toBe(false);
  expect(deepEqual(b, a)).toBe(false);
});
