/** The client history's chart: its compressed scale, rows, lanes and viewport. */
import { describe, expect, it } from 'vitest';
import { below, createPrng } from '../../src/base/index.ts';
import {
  chartHistory,
  fittingZoom,
  type HistoryOperation,
  historyLanes,
  panViewport,
  revealPositions,
  visiblePart,
  WORKLOAD_CLIENT,
  zoomViewport,
} from '../../src/view/index.ts';
import { getX, putX, timedOut } from './clientHistoryBuilders.ts';

const WIDTH = 10;
const chartOf = (operations: readonly HistoryOperation[]) => chartHistory(operations, 1e9, () => WIDTH);
/** One put every minute. */
const sparse = (count: number) => Array.from({ length: count }, (_, i) => putX(1, [i * 60_000, i * 60_000 + 2], `${i}`, i + 2));

describe('the chart of a client history', () => {
  it('gives short operations that are minutes apart the width of their labels, and marks the idle time', () => {
    const { bars, scale, idleGaps } = chartOf(sparse(3));
    expect(bars.map(({ from, to }) => Math.round(to - from))).toEqual([WIDTH, WIDTH, WIDTH]);
    expect(scale.length).toBeLessThan(4 * WIDTH);
    expect(idleGaps).toHaveLength(2);
  });

  it('draws one bar before another exactly if it returned before that was called, and never overlaps two in a row', () => {
    const prng = createPrng(1, 'history');
    const operations = Array.from({ length: 60 }, (_, i) => {
      const from = below(prng, 80);
      return putX(1 + below(prng, 3), [from, from + below(prng, 8)], `${i}`, i);
    }).sort((a, b) => a.called - b.called);
    const { bars } = chartOf(operations);
    const pairs = bars.flatMap((a) => bars.filter((b) => b !== a).map((b) => [a, b] as const));
    expect(pairs.filter(([a, b]) => a.to < b.from !== (a.operation.returned ?? 0) < b.operation.called)).toEqual([]);
    const sameRow = pairs.filter(([a, b]) => a.operation.client === b.operation.client && a.row === b.row);
    expect(sameRow.filter(([a, b]) => a.from <= b.to && b.from <= a.to)).toEqual([]);
    expect(bars.filter(({ from, to, point = -1 }) => !(from < point && point < to && to - from >= WIDTH - 1e-9))).toEqual([]);
  });

  it('puts a read after the write that it saw, even if their points are at the same instant', () => {
    const read = getX(1, [0, 10], 'a', 2);
    const write = putX(2, [1, 9], 'a', 2);
    const { linearization } = chartOf([read, write]);
    expect(linearization.map(({ operation }) => operation)).toEqual([write, read]);
    expect(linearization[0]?.point).toBeLessThan(linearization[1]?.point ?? 0);
  });

  it('continues an unknown outcome beyond its bar, up to the point at which it took effect', () => {
    const lost = timedOut(putX(1, [0, 5_000], 'a', 2));
    const late = timedOut(putX(1, [6_000, 11_000], 'b', 2), 13_000);
    const [first, second, third] = chartOf([lost, late, getX(1, [12_000, 12_001], '', 1)]).bars;
    expect(first?.tailTo).toBeGreaterThan((first?.to ?? 0) + 1);
    expect(second?.tailTo).toBe(second?.point);
    expect([first?.row, second?.row, third?.row]).toEqual([0, 0, 1]);
  });

  it('keeps full rows for a user’s client and the selection in a crowded workload, and drops idle clients only without room', () => {
    const load = Array.from({ length: 30 }, (_, i) => putX(WORKLOAD_CLIENT, [10 + i, 100], `${i}`, i));
    const { bars } = chartOf([putX(2, [0, 1], 'a', 2), putX(1, [5, 100], 'b', 3), ...load]);
    const lanesOf = (capacity: number) =>
      historyLanes(bars, bars.slice(1), { capacity, wantsLabels: true, selected: load[20]?.call });
    const heights = (capacity: number) => lanesOf(capacity).flatMap(({ client, height }) => [client, Math.round(height)]);
    expect(heights(4)).toEqual([1, 1, WORKLOAD_CLIENT, 3]);
    expect(heights(40)).toEqual([1, 1, 2, 1, WORKLOAD_CLIENT, 30]);
    expect([0, 19, 20].map((row) => lanesOf(4)[1]?.rows.get(row)?.height)).toEqual([1, 1 / 28, 1]);
  });
});

describe('the viewport of a client history', () => {
  const operations = sparse(40);
  const boundsOf = (loaded: readonly HistoryOperation[]) => ({
    scale: chartOf(loaded).scale,
    width: 50,
    hasEarlier: false,
    hasLater: false,
  });
  const bounds = boundsOf(operations);
  const fixed = { zoom: 1, centre: 20 * 60e6 };
  const part = visiblePart(fixed, bounds, 0);

  it('follows the playhead', () => {
    for (const playhead of [0, 15 * 60e6, 1e9]) {
      const { left, width } = visiblePart({ zoom: 1, centre: undefined }, bounds, playhead);
      expect(Math.abs(bounds.scale.positionOf(playhead) - left - width / 2)).toBeLessThan(width / 2);
    }
  });

  it('stands still when other operations are loaded', () => {
    const other = boundsOf(operations.slice(10));
    const offsetIn = (each: typeof bounds) => each.scale.positionOf(21 * 60e6) - visiblePart(fixed, each, 0).left;
    expect(offsetIn(other)).toBeCloseTo(offsetIn(bounds));
  });

  it('pans by a share of its width, zooms around a pivot, and zooms out no further than to show everything', () => {
    expect(visiblePart(panViewport(fixed, bounds, part, 0.5), bounds, 0).left).toBeCloseTo(part.left + 25);
    expect(visiblePart(zoomViewport(fixed, bounds, part, 2, part.left + 10), bounds, 0).left).toBeCloseTo(part.left - 10);
    expect(zoomViewport(fixed, bounds, part, 1_000, undefined).zoom).toBe(fittingZoom(bounds));
  });

  it('scrolls to a bar only if it is not visible', () => {
    expect(revealPositions(fixed, bounds, part, part.left + 1, part.left + 11)).toBe(fixed);
    const { left, width } = visiblePart(revealPositions(fixed, bounds, part, 400, 410), bounds, 0);
    expect([left < 400, left + width > 410]).toEqual([true, true]);
  });
});
