/** The range of log indexes in an exported image. */
import { expect, it } from 'vitest';
import { defaultRange, logWidth, MAX_INDEXES, parseRange } from '../../../../src/ui/features/imageExport/logRange.ts';
import { layoutColumns, minPitch } from '../../../../src/ui/regions/log/layout.ts';
import { frameOf, memberOf } from '../../../view/buildFrame.ts';

const frameWith = (length: number, term = 1) => frameOf([memberOf(1, `${term} `.repeat(length), length, { role: 'leader' })]);

it('is the whole log by default, or its end if that is too long to read', () => {
  expect(defaultRange(frameWith(19), 'whole')).toEqual({ first: 1, last: 19 });
  expect(logWidth(frameWith(19), 'whole', { first: 1, last: 19 })).toBe(440);
  expect(defaultRange(frameWith(100), 'log')).toEqual({ first: 53, last: 100 });
  expect(defaultRange(frameWith(11), 'log', true)).toEqual({ first: 1, last: 12 }); // with nextIndex markers
  expect(defaultRange(frameWith(0), 'log')).toEqual({ first: 1, last: 1 });
});

it('accepts indexes of the log, also in full-width digits, and names what is wrong with others', () => {
  expect(parseRange(' ３', '１２', 200)).toEqual({ first: 3, last: 12 });
  expect(['', '0', '1.5', 'x', '201'].map((from) => parseRange(from, '9', 200))).toEqual(Array(5).fill('outside'));
  expect(parseRange('9', '3', 200)).toBe('reversed');
  expect(parseRange('1', String(MAX_INDEXES + 1), 200)).toBe('tooMany');
});

it('widens the image until every cell holds its term', () => {
  for (const part of ['whole', 'log'] as const) {
    for (const last of [1, 12, 40, MAX_INDEXES]) {
      const width = logWidth(frameWith(last, 123), part, { first: 1, last }) - 32;
      expect(layoutColumns({ width, font: 12, label: 3.5, term: 123 }, last).pitch).toBeGreaterThanOrEqual(minPitch(12, 123));
    }
  }
});
