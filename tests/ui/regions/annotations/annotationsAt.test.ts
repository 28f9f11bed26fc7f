/** Selection of the annotations at the playhead. */
import { expect, it } from 'vitest';
import { annotationsAt } from '../../../../src/ui/core/run/annotationNavigation.ts';
import type { Mark } from '../../../../src/workers/index.ts';

const marks = [5, 5, 6, 9].map((at, i): Mark => ({ type: 'caption', at, text: `${i}` }));
const shownText = (playhead: number) => annotationsAt(marks, playhead).map(({ text }) => text);

it('returns all annotations at the time, and none earlier or much later', () => {
  expect([4, 5, 6, 8, 9].map(shownText)).toEqual([[], ['0', '1'], ['2'], [], ['3']]);
});

it('still matches one microsecond later, where a run shared from its past opens', () => {
  expect([7, 10, 11].map(shownText)).toEqual([['2'], ['3'], []]);
});
