/**
 * Timeline geometry: labels never overlap each other or a marker of equal or higher rank, the span keeps the playhead visible, and
 * times and positions are inverse. Also the formats of the top bar's numbers.
 */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatClock, formatSpeed } from '../../../../src/ui/core/format/formatTime.ts';
import {
  type Plot,
  placeLabels,
  placeTime,
  spanFor,
  type TimelineLabelRequest,
  ticksOf,
  tickText,
  timeOf,
  xOf,
} from '../../../../src/ui/regions/timeline/geometry.ts';

const WIDTH = 600;
const measure = (text: string) => text.length * 7;

const request = fc.record({
  x: fc.integer({ min: 0, max: WIDTH }),
  texts: fc.constant(['a long sentence', 'shorter', 'x']),
  rank: fc.integer({ min: 0, max: 3 }),
  side: fc.constantFrom('left' as const, 'right' as const),
  gap: fc.constant(8),
});

describe('label placement', () => {
  it('keeps labels apart and inside the row', () => {
    fc.assert(
      fc.property(fc.array(request, { maxLength: 25 }), fc.integer({ min: 0, max: WIDTH - 90 }), (requests, head) => {
        const taken = [head, head + 80] as const;
        const placed = placeLabels(requests, measure, 0, WIDTH, [taken]);
        const intervals = [...placed.map(({ x, text }) => [x, x + measure(text)] as const), taken];
        intervals.forEach(([from, to], i) => {
          expect(from).toBeGreaterThanOrEqual(0);
          expect(to).toBeLessThanOrEqual(WIDTH);
          for (const [otherFrom, otherTo] of intervals.slice(i + 1)) expect(to < otherFrom || from > otherTo).toBe(true);
        });
      }),
    );
  });

  it('covers only markers of a lower rank, and reports which', () => {
    fc.assert(
      fc.property(fc.array(request, { maxLength: 25 }), (requests) => {
        for (const { index: labelIndex, x, text, covers } of placeLabels(requests, measure, 0, WIDTH, [])) {
          requests.forEach((other, i) => {
            if (i === labelIndex || other.x < x || other.x > x + measure(text)) return;
            expect(covers).toContain(i);
            // Every placed label has a request.
            expect(other.rank).toBeLessThan((requests[labelIndex] as TimelineLabelRequest).rank);
          });
        }
      }),
    );
  });

  it('tries shorter texts and the other side before omitting a label', () => {
    const crowded: TimelineLabelRequest[] = [
      { x: 100, texts: ['fourteen chars', 'seven!!'], rank: 1, side: 'right', gap: 8 },
      { x: 180, texts: ['one'], rank: 1, side: 'right', gap: 8 },
    ];
    expect(
      placeLabels(crowded, measure, 0, WIDTH, [])
        .map(({ text }) => text)
        .sort(),
    ).toEqual(['one', 'seven!!']);
    const [left] = placeLabels([{ x: 590, texts: ['fourteen chars'], rank: 1, side: 'right', gap: 8 }], measure, 0, WIDTH, []);
    expect(left?.x).toBe(590 - 8 - 14 * 7);
    expect(
      placeLabels([{ x: 590, texts: ['term 2'], rank: 1, side: 'right', keepsSide: true, gap: 8 }], measure, 0, WIDTH, []),
    ).toEqual([]);
  });
});

describe('spanFor', () => {
  it('keeps the playhead visible wherever it goes', () => {
    const moments = fc.array(fc.tuple(fc.nat(120_000_000), fc.option(fc.integer({ min: 50_000, max: 60_000_000 }))), {
      maxLength: 20,
    });
    fc.assert(
      fc.property(moments, (steps) => {
        const live = 120_000_000;
        let span = spanFor(live, live, undefined, undefined);
        for (const [playhead, zoom] of steps) {
          span = spanFor(playhead, live, zoom ?? undefined, span);
          expect(span.from).toBeGreaterThanOrEqual(0);
          expect(playhead).toBeGreaterThanOrEqual(span.from - 1);
          expect(playhead).toBeLessThanOrEqual(span.to + 1);
        }
      }),
    );
  });

  it('shows a short run whole, and scrolls with a long one', () => {
    expect(spanFor(4_000_000, 4_000_000, undefined, undefined).from).toBe(0);
    expect(spanFor(600_000_000, 600_000_000, undefined, undefined).from).toBeGreaterThan(550_000_000);
  });

  it('does not move while the playhead is dragged inside it', () => {
    const span = spanFor(40_000_000, 40_000_000, undefined, undefined);
    expect(spanFor(20_000_000, 40_000_000, undefined, span)).toEqual(span);
  });
});

describe('axis and numbers', () => {
  const plot: Plot = { from: 1_000_000, to: 13_000_000, left: 36, right: 1236 };

  it('positions and times are inverse', () => {
    fc.assert(
      fc.property(fc.integer({ min: 0, max: 20_000_000 }), (time) => {
        expect(timeOf(plot, xOf(plot, time))).toBeCloseTo(time, 3);
      }),
    );
  });

  it('ticks are round and spaced apart', () => {
    const { times, step } = ticksOf(plot, 84);
    expect(step).toBe(1_000_000);
    expect(times.map((time) => tickText(time, step)).slice(0, 2)).toEqual(['1 s', '2 s']);
    expect(tickText(250_000, 50_000)).toBe('0.25 s');
  });

  it('formats the clock and the speed factor', () => {
    expect(formatClock(12_222_900)).toBe('00:12.222');
    expect(formatClock(3_661_005_000)).toBe('61:01.005');
    expect([1 / 50, 1 / 1000, 1 / 10, 1, 10, 0.0233].map(formatSpeed)).toEqual(['1/50', '1/1000', '1/10', '1', '10', '1/43']);
  });
});

it('places the playhead’s time clear of pins, and of markers where it can', () => {
  const place = (head: number, pins: readonly number[], markers: readonly number[]) =>
    placeTime(
      head,
      40,
      { left: 36, right: 500 },
      pins.map((x) => [x, x + 24]),
      markers,
    );
  expect(place(200, [], [])).toBe(212);
  expect(place(200, [], [220])).toBe(148);
  expect(place(200, [200], [170])).toBe(148);
  expect(place(200, [160, 200], [])).toBe(228);
  expect(place(60, [60], []), 'the button before the row stays free').toBe(88);
  expect(place(490, [450], [])).toBe(406);
});

it('gives neighbouring markers with the same text one label', () => {
  const labels = [200, 203, 500].map((x): TimelineLabelRequest => ({ x, texts: ['partition'], rank: 3, side: 'left', gap: 9 }));
  expect(placeLabels(labels, () => 60, 0, WIDTH, []).map(({ index }) => index)).toEqual([2, 1]);
});
