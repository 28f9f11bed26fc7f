/** The placement of the timeline's labels. In `PLOT`, a time equals its position. */
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import type { Tokens } from '../../../../src/ui/core/theme/cssTokens.ts';
import {
  clearOfPlayhead,
  type Extent,
  type LabelRow,
  layoutMarkers,
  markerAt,
  placeTime,
} from '../../../../src/ui/regions/timeline/markerLayout.ts';
import { createMarkerRow } from '../../../../src/ui/regions/timeline/markerRow.ts';
import type { Marker } from '../../../../src/ui/regions/timeline/markers.ts';
import { timelineUntil } from '../../../../src/view/index.ts';
import { scaled } from '../../../scale.ts';
import { createSceneRun } from '../../inlineRun.ts';

const PLOT = { from: 0, to: 512, left: 0, right: 512 };
const measure = (text: string) => 7 * text.length;
const marker = (time: number, kind: Marker['kind'], name: string): Marker => ({ time, kind, name });
const pinAt = (left: number) => ({ left, right: left + 24 });
const layout = (markers: readonly Marker[], row: Partial<LabelRow> = {}) =>
  layoutMarkers(markers, PLOT, { right: PLOT.right, pins: [], measure, ...row });
const labelsOf = (...args: Parameters<typeof layout>) => layout(...args).all.flatMap(({ label }) => label?.text ?? []);

test('a label is whole, stands at its own marker, and overlaps nothing, wherever the playhead is', async () => {
  const position = fc.nat(PLOT.to);
  const kind = fc.constantFrom('fault', 'term', 'action', 'command');
  const markers = fc.array(fc.record({ time: position, kind, name: fc.string({ minLength: 3, maxLength: 20 }) }), {
    maxLength: 25,
  });
  const areApart = (a: Extent, b: Extent) => a.right <= b.left || b.right <= a.left;
  const property = fc.property(markers, position, position.map(pinAt), (unsorted, head, pin) => {
    const { drawn } = layout(
      unsorted.toSorted((a, b) => a.time - b.time),
      { pins: [pin] },
    );
    const time = placeTime(head, 40, PLOT, [pin], drawn);
    const shown = clearOfPlayhead(drawn, head, time);
    const symbols = shown.filter(({ isCovered }) => !isCovered).map(({ x }) => ({ left: x - 4, right: x + 4 }));
    const taken = [pin, time, { left: head - 7, right: head + 7 }, ...symbols];
    for (const { x, kind, name, label, isCovered } of shown) {
      if (kind === 'fault' || kind === 'term' || label !== undefined) expect(isCovered).toBe(false);
      if (label === undefined) continue;
      expect(label.text).toBe(name);
      expect(label.left >= 0 && label.right <= PLOT.right).toBe(true);
      expect(Math.max(label.left - x, x - label.right)).toBeLessThan(10);
      expect(taken.filter((other) => !areApart(label, other))).toEqual([]);
      taken.push(label);
    }
  });
  await fc.assert(property, { numRuns: scaled(200) });
});

test('faults and terms come first, then the newest command', () => {
  const example = marker(100, 'command', 'put a 1');
  const commands = [example, marker(470, 'command', 'put b 2'), marker(498, 'command', 'put c 3'), marker(500, 'command', 'get c')];
  expect(labelsOf(commands)).toEqual(['get c']);
  expect(labelsOf([...commands, marker(505, 'fault', 'crash n1')])).toEqual(['crash n1']);
  expect(labelsOf([marker(0, 'term', 'term 2: leader n1'), example])).toEqual(['term 2: leader n1']);
});

test("a term's label stays on its right, without the leader if necessary", () => {
  const term = (time: number) => ({ ...marker(time, 'term', 'term 2: leader n1'), shortName: 'term 2' });
  expect(labelsOf([term(450)])).toEqual(['term 2']);
  expect(labelsOf([term(500)])).toEqual([]);
});

test('overlapping markers share a label if they have the same name, and otherwise take a side each', () => {
  expect(labelsOf([200, 203, 500].map((time) => marker(time, 'fault', 'partition')))).toHaveLength(2);
  expect(labelsOf([marker(200, 'fault', 'partition'), marker(200, 'command', 'get a')])).toHaveLength(2);
});

test('a label neither covers an action nor takes the room of its label', () => {
  const term = { ...marker(0, 'term', 'term 2: leader n1'), shortName: 'term 2' };
  expect(labelsOf([term, marker(110, 'action', 'heal')])).toEqual(['term 2', 'heal']);
  expect(labelsOf([term, marker(160, 'action', 'heal')], { right: 170 })).toEqual(['term 2', 'heal']);
  expect(labelsOf([term, marker(110, 'command', 'get a')])).toEqual(['term 2: leader n1']);
});

test('of overlapping symbols, only the most important is drawn', () => {
  const { all } = layout([marker(200, 'fault', 'crash n1'), marker(204, 'action', 'start n1'), marker(400, 'action', 'heal')]);
  expect(all.filter(({ sharesSymbol }) => sharesSymbol).map(({ name }) => name)).toEqual(['start n1']);
});

test('pointing at a label finds its marker, and not one that it covers', () => {
  const { drawn } = layout([marker(170, 'command', 'get a'), marker(200, 'fault', 'partition')]);
  expect(markerAt(drawn, 170, true, 4)?.name).toBe('partition');
  expect(markerAt(drawn, 170, false, 4)?.name).toBe('get a');
  expect(markerAt(drawn, 180, false, 4)).toBeUndefined();
});

test('the playhead’s time stays clear of pins, and of markers where it can', () => {
  const place = (head: number, pins: readonly number[], xs: readonly number[]) =>
    placeTime(
      head,
      40,
      { left: 36, right: 500 },
      pins.map(pinAt),
      xs.map((x) => ({ ...marker(x, 'fault', ''), x })),
    ).left;
  expect(place(200, [], [])).toBe(212);
  expect(place(200, [], [220])).toBe(148);
  expect(place(200, [200], [170])).toBe(148);
  expect(place(200, [160, 200], [])).toBe(228);
  expect(place(60, [60], []), 'the button before the row stays free').toBe(88);
  expect(place(490, [450], [])).toBe(406);
});

test.each([true, false])('a move of the playhead places and measures nothing (future disclosed: %s)', (future) => {
  const wholeTimeline = createSceneRun('election').timeline();
  // The row uses no other token or metric.
  const rowOf = createMarkerRow({ text: String, px: () => 12, scale: () => 1, version: () => 0 } as unknown as Tokens);
  const ctx = { font: '', measureText: vi.fn((text: string) => ({ width: measure(text) }) as TextMetrics) };
  const markersAt = (playhead: number) => {
    const timeline = future ? wholeTimeline : timelineUntil(wholeTimeline, playhead);
    const room = { plot: { ...PLOT, to: 5e6 }, width: 512, height: 27, pins: [] } as const;
    return rowOf(ctx, { ...room, messages: ENGLISH, wholeTimeline, timeline, violations: [], playhead, timeText: `${playhead}` })
      .all;
  };
  const first = markersAt(2.5e6);
  ctx.measureText.mockClear();
  expect(markersAt(2.2e6)).toBe(first);
  expect(ctx.measureText).not.toHaveBeenCalled();
  expect(markersAt(2e6).some(({ name }) => name === 'crash n1')).toBe(future);
});
