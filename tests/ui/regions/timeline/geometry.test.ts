/**
 * Timeline geometry: the span keeps the playhead visible, and times and positions are inverse.
 * Also the formats of the top bar's numbers.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatClock, formatSpeed } from '../../../../src/ui/core/format/formatTime.ts';
import { scrollSpeedAt } from '../../../../src/ui/regions/timeline/edgeScroll.ts';
import { type Plot, spanFor, ticksOf, tickText, timeOf, xOf } from '../../../../src/ui/regions/timeline/geometry.ts';

describe('spanFor', () => {
  it('keeps the playhead visible wherever it goes', async () => {
    const moments = fc.array(fc.tuple(fc.nat(120_000_000), fc.option(fc.integer({ min: 50_000, max: 60_000_000 }))), {
      maxLength: 20,
    });
    await fc.assert(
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

describe('a drag beyond an end', () => {
  const plot: Plot = { from: 600_000_000, to: 645_000_000, left: 100, right: 600 };

  it('covers ten minutes in seven seconds, but is slow just beyond the end', () => {
    expect(7_000 * scrollSpeedAt(plot, 640_000_000, 50)).toBeLessThan(-600_000_000);
    expect(1_000 * scrollSpeedAt(plot, 640_000_000, 98)).toBeGreaterThan(-10_000_000);
  });

  it('scrolls only where the run continues', () => {
    const directions = (shown: Plot, live: number) => [0, 300, 610].map((x) => Math.sign(scrollSpeedAt(shown, live, x)));
    expect(directions(plot, 640_000_000)).toEqual([-1, 0, 0]);
    expect(directions({ ...plot, from: 0 }, 900_000_000)).toEqual([0, 0, 1]);
  });
});

describe('axis and numbers', () => {
  const plot: Plot = { from: 1_000_000, to: 13_000_000, left: 36, right: 1236 };

  it('positions and times are inverse', async () => {
    await fc.assert(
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
