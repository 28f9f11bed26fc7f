/** Round-trip tests of binary serialization: values, order and shared references are preserved. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { pack, unpack } from '../../src/base/index.ts';

const plain = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 5 },
    fc.constantFrom(undefined, null, true, false, -0, Number.NaN, Number.POSITIVE_INFINITY, 223, 224, 2 ** 31, 2 ** 53 - 1),
    fc.integer(),
    fc.maxSafeInteger(),
    fc.double(),
    fc.bigInt(),
    fc.string({ unit: 'binary' }),
    fc.array(tie('value')),
    fc.dictionary(fc.string(), tie('value'), { noNullPrototype: true }),
    fc.array(fc.tuple(tie('value'), tie('value'))).map((pairs) => new Map(pairs)),
    fc.array(tie('value')).map((items) => new Set(items)),
  ),
})).value;

test('any plain data round-trips, with roots read in any order', { tags: 'long' }, async () => {
  await fc.assert(
    fc.property(fc.array(plain), fc.nat(), (roots, first) => {
      const read = unpack(structuredClone(pack([...roots, roots])));
      const order = roots.map((_, i) => (i + first) % roots.length);
      for (const i of order) expect(read(i)).toStrictEqual(roots[i]);
      expect(read(roots.length)).toStrictEqual(roots);
    }),
  );
});

test('shared references and cycles are preserved, whichever root is read first', () => {
  const shared: Record<string, unknown> = { name: 'shared', more: [1] };
  shared.self = shared;
  const roots = [[shared, { shared }], new Map([['of', shared]]), shared.more];
  for (const order of [
    [0, 1, 2],
    [2, 1, 0],
    [1, 2, 0],
  ]) {
    const read = unpack(pack(roots));
    for (const root of order) read(root);
    const [list, map, more] = roots.map((_, root) => read(root)) as [
      [typeof shared, { shared: typeof shared }],
      Map<string, unknown>,
      unknown,
    ];
    expect(list[0]).toBe(list[1].shared);
    expect(map.get('of')).toBe(list[0]);
    expect(list[0].self).toBe(list[0]);
    expect(list[0].more).toBe(more);
    expect(more).toEqual([1]);
  }
});

test('fields keep their order, and values that are not plain data are rejected', () => {
  expect(Object.keys(unpack(pack([{ b: 1, a: 2 }]))(0) as object)).toEqual(['b', 'a']);
  expect(() => pack([{ rule: () => 1 }])).toThrow('only plain data');
  expect(() => pack([new Date(0)])).toThrow('only plain data');
  const whole = pack([['a', 'b', 300]]);
  expect(() => unpack({ ...whole, bytes: whole.bytes.slice(0, 5) })(0)).toThrow('whole');
});
