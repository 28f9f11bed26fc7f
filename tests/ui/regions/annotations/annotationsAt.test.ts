/** Selection of the annotations at the playhead. */
import { expect, it } from 'vitest';
import { annotationsAt } from '../../../../src/ui/core/run/annotationNavigation.ts';
import type { Mark } from '../../../../src/workers/index.ts';

const marks = [5, 5, 6, 9].map((at, i): Mark => ({ type: 'caption', at, text: `${i}` }));
const shownText = (playhead: number, live: number) =>
  annotationsAt(marks, { playhead: () => playhead, live: () => live }).map(({ text }) => text);

it('returns all annotations at the time, and none earlier or later', () => {
  expect([4, 5, 6, 7, 9].map((time) => shownText(time, 20))).toEqual([[], ['0', '1'], ['2'], [], ['3']]);
});

it('still matches one microsecond later at the live edge, which shows the same events', () => {
  expect([6, 7, 10, 11].map((time) => shownText(time, time))).toEqual([['2'], ['2'], ['3'], []]);
});
