/** An invisible or look-alike character in JSON is named, at its position. */
import { expect, it } from 'vitest';
import { utf8Encode } from '../../src/base/index.ts';
import { ENGLISH, formatRunReadError } from '../../src/i18n/index.ts';
import { readRunFile } from '../../src/runs/index.ts';

const read = (fields: string) => readRunFile(utf8Encode(`{"format": "etcdscope run 2",\n${fields}}`));

it.each([
  ['"end":\u00a01', 7, 'unexpected no-break space (U+00A0). Write a plain space instead.'],
  ['\u3000"end": 1', 1, 'unexpected full-width space (U+3000). Write a plain space instead.'],
  ['"end":\u20091', 7, 'unexpected special space (U+2009). Write a plain space instead.'],
  ['"end": nu\u200bll', 10, 'unexpected zero-width space (U+200B). Delete it.'],
  ['"end": 1\u200e', 9, 'unexpected invisible character (U+200E). Delete it.'],
  ['"end"：1', 6, 'unexpected “：” (U+FF1A), which is not ASCII. Write : instead.'],
  ['"end": tru\u0435', 11, 'unexpected “\u0435” (U+0435), which is not ASCII.'],
  ['"title": "x”,\n"end": 1', 12, 'unexpected “”” (U+201D), which is not ASCII. Write " instead.'],
  ['"title”: "x"', 7, 'unexpected “”” (U+201D), which is not ASCII. Write " instead.'],
  ['"title": "他说“好”，" x', 19, 'unexpected “x”.'],
  ['"title": "a\tb"', 12, String.raw`a tab inside a string. Write \t instead.`],
  ['"title": "a\nb"', 12, String.raw`a line break inside a string. Close the string with ", or write \n instead.`],
])('%j', (fields, column, why) => {
  const result = read(fields);
  expect(result).toMatchObject({ error: { line: 2, column } });
  expect(result.ok || formatRunReadError(ENGLISH, result.error).why).toBe(`Invalid JSON: ${why}`);
});

it.each([
  ['end\u200b', 'end<U+200B> (end?)'],
  ['\u0435nd', '<U+0435>nd (end?)'],
  ['备注', '备注'],
])('shows what sets the field %j apart', (name, shown) => {
  expect(read(`"${name}": 1`)).toMatchObject({ value: { ignored: [shown] } });
});
