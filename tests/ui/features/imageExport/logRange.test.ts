/** The range of log indexes in an exported image. */
import { expect, it } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { logWidth, MAX_INDEXES, parseRange } from '../../../../src/ui/features/imageExport/logRange.ts';
import { boundaryAfter, layoutLog } from '../../../../src/ui/regions/log/layout.ts';
import { frameOf, memberOf, textsOf } from '../../../view/buildFrame.ts';

const frameWith = (length: number, term = 1) => frameOf([memberOf(1, `${term} `.repeat(length), length, { role: 'leader' })]);

it('accepts indexes of the log, also in full-width digits, and names what is wrong with others', () => {
  expect(parseRange(' ３', '１２', 200)).toEqual({ first: 3, last: 12 });
  expect([' ', '0', '1.5', 'x', '201'].map((from) => parseRange(from, '9', 200))).toEqual(Array(5).fill('outside'));
  expect([parseRange('', '9', 20), parseRange('9', '', 20)]).toEqual([
    { first: 1, last: 9 },
    { first: 9, last: 20 },
  ]);
  expect(parseRange('9', '3', 200)).toBe('reversed');
  expect(parseRange('1', String(MAX_INDEXES + 1), 200)).toBe('tooMany');
});

it('widens the image until every cell holds its term, and the newest write its value', () => {
  for (const font of [12, 16]) {
    for (const last of [1, 12, 40, MAX_INDEXES]) {
      const texts = textsOf({ term: 123, index: last, kind: 'put', key: 'abcdef', value: 'uvwxyz', call: 1 });
      const frame = { ...frameWith(last, 123), texts };
      const range = { first: 1, last };
      const width = logWidth(frame, ENGLISH, font, range) - 32;
      const layout = layoutLog(frame, ENGLISH, { width, font, label: 3.5 }, { range, windowOf: () => range, mode: 'exact' });
      expect(boundaryAfter(last, layout)).toBeLessThanOrEqual(width);
      expect(layout.columns.at(-1)?.chars).toBe(13);
    }
  }
});
