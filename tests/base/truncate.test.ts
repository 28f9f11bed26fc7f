import { expect, it } from 'vitest';
import { truncate } from '../../src/base/index.ts';

it('truncates by code points, with the ellipsis inside the limit', () => {
  const texts = ['abc', 'abcd', '😀😀😀', '😀😀😀😀', 'a😀😀b'];
  expect(texts.map((text) => truncate(text, 3))).toEqual(['abc', 'ab…', '😀😀😀', '😀😀…', 'a😀…']);
});
