/**
 * Timeline geometry: the visible span, time-to-pixel mapping, axis ticks, hit testing and label placement. Times are virtual µs.
 */
import type { TimelineEvent, TimeRange } from '../../../view/index.ts';

/** The visible interval of the run. */
export type Span = TimeRange;

export interface Plot extends Span {
  /** Left and right end of the lanes. */
  readonly left: number;
  readonly right: number;
}

/** A fixed excerpt of the run that leads up to the playhead, for views that show only that. */
export interface TimelineExcerpt {
  readonly span: Span;
  /** The latest client request. It is labelled even if a fault happened at the same time. */
  readonly request: TimelineEvent | undefined;
}

/** The width of an annotation without its text, px. Must match the stylesheet. */
export const PIN_WIDTH = 24;

/** The shortest span that can be zoomed to. */
export const MIN_SPAN = 50_000;
/** The shortest span without zooming. */
const MIN_AUTO_SPAN = 5_000_000;
/** The whole run is shown up to this length; after that the span scrolls with live time. */
const MAX_AUTO_SPAN = 45_000_000;
/** Fraction of the width that stays empty to the right of live time. */
export const RIGHT_MARGIN = 0.09;

/**
 * The span to show. Without `zoom`, it starts at 0 while the run is short. With the playhead in the past, the span stays as it
 * `previous` and scrolls only to keep the playhead visible.
 */
export function spanFor(playhead: number, live: number, zoom: number | undefined, previous: Span | undefined): Span {
  const length = zoom ?? Math.min(MAX_AUTO_SPAN, Math.max(MIN_AUTO_SPAN, live / (1 - RIGHT_MARGIN)));
  if (playhead >= live || previous === undefined) return spanAt(live - length * (1 - RIGHT_MARGIN), length);
  const margin = length * 0.02;
  let from = previous.from;
  if (previous.to - previous.from !== length) {
    // The zoom has changed: the playhead keeps its position on the screen.
    from = playhead - ((playhead - previous.from) / (previous.to - previous.from)) * length;
  }
  if (playhead < from + margin) from = playhead - margin;
  if (playhead > from + length - margin) from = playhead - length + margin;
  return spanAt(from, length);
}

function spanAt(from: number, length: number): Span {
  const start = Math.max(0, from);
  return { from: start, to: start + length };
}

export function xOf(plot: Plot, time: number): number {
  return plot.left + ((time - plot.from) / (plot.to - plot.from)) * (plot.right - plot.left);
}

export function timeOf(plot: Plot, x: number): number {
  return plot.from + ((x - plot.left) / (plot.right - plot.left)) * (plot.to - plot.from);
}

/** The clickable extent of an event's marker and label, px. */
export interface MarkerTarget {
  readonly time: number;
  readonly x: number;
  /** The ends of the marker and its label in the row above the lanes. */
  readonly left: number;
  readonly right: number;
}

/**
 * The marker at `x`; undefined if there is none, and a click then seeks to that time.
 *
 * @param isOnLabels the pointer is in the label row; within the lanes only a marker's line counts
 * @param hitRadius hit tolerance, px
 */
export function targetAt(
  targets: readonly MarkerTarget[],
  x: number,
  isOnLabels: boolean,
  hitRadius: number,
): MarkerTarget | undefined {
  let best: MarkerTarget | undefined;
  for (const target of targets) {
    const [left, right] = isOnLabels ? [target.left, target.right] : [target.x, target.x];
    if (x < left - hitRadius || x > right + hitRadius) continue;
    if (best === undefined || Math.abs(target.x - x) < Math.abs(best.x - x)) best = target;
  }
  return best;
}

const STEPS = [
  1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000, 200_000, 500_000, 1_000_000, 2_000_000, 5_000_000, 10_000_000, 20_000_000,
  30_000_000, 60_000_000,
];

/** Round times for the axis, at least `gap` px apart, with the step between them. */
export function ticksOf(plot: Plot, gap: number): { readonly times: readonly number[]; readonly step: number } {
  const perPixel = (plot.to - plot.from) / (plot.right - plot.left);
  const step = STEPS.find((candidate) => candidate >= gap * perPixel) ?? 60_000_000;
  const times: number[] = [];
  for (let time = Math.ceil(plot.from / step) * step; time <= plot.to; time += step) times.push(time);
  return { times, step };
}

/** Formats a tick in seconds with as many decimals as `step` needs: "12 s", "12.25 s". */
export function tickText(time: number, step: number): string {
  return `${(time / 1_000_000).toFixed(decimalsFor(step))} s`;
}

function decimalsFor(step: number): number {
  if (step >= 1_000_000) return 0;
  if (step >= 100_000) return 1;
  return step >= 10_000 ? 2 : 3;
}

/** A label to be placed in the row above the lanes. */
export interface TimelineLabelRequest {
  readonly x: number;
  /** Alternative texts, from longest to shortest. */
  readonly texts: readonly string[];
  /** Labels of higher rank are placed first. */
  readonly rank: number;
  /** The preferred side of its marker; the other is used if it does not fit. */
  readonly side: 'left' | 'right';
  /** The other side is never used. */
  readonly keepsSide?: boolean;
  /** Distance from the marker to the text, px. */
  readonly gap: number;
}

export interface PlacedLabel {
  readonly index: number;
  readonly text: string;
  /** Left end of the text. */
  readonly x: number;
  /** Indexes of the lower-ranked markers that the text hides. */
  readonly covers: readonly number[];
}

/** Minimum gap between two labels, px. */
const LABEL_GAP = 8;

/**
 * Greedily gives each label a text and a side, in order of rank, so that none overlap. Labels that do not fit are omitted, and none
 * covers a marker of equal or higher rank. `taken` lists intervals that are already occupied.
 */
export function placeLabels(
  labels: readonly TimelineLabelRequest[],
  measure: (text: string, label: number) => number,
  left: number,
  right: number,
  taken: readonly (readonly [number, number])[],
): readonly PlacedLabel[] {
  const busy: (readonly [number, number])[] = [...taken];
  const order = labels.map((_, i) => i).sort((a, b) => (labels[b]?.rank ?? 0) - (labels[a]?.rank ?? 0) || b - a);
  const placed: PlacedLabel[] = [];
  for (const i of order) {
    const label = labels[i];
    if (label === undefined) continue;
    const found = place(label, i);
    if (found === undefined) continue;
    placed.push(found);
    busy.push([found.x, found.x + measure(found.text, i)]);
  }
  return placed;

  function place(label: TimelineLabelRequest, i: number): PlacedLabel | undefined {
    const sides = label.side === 'right' ? (['right', 'left'] as const) : (['left', 'right'] as const);
    for (const text of label.texts) {
      const width = measure(text, i);
      // Neighbouring markers with the same text share one label.
      if (placed.some((other) => other.text === text && Math.abs((labels[other.index]?.x ?? 0) - label.x) < width)) break;
      for (const side of label.keepsSide ? [label.side] : sides) {
        const x = side === 'right' ? label.x + label.gap : label.x - label.gap - width;
        const free = busy.every(([from, to]) => x + width + LABEL_GAP <= from || x - LABEL_GAP >= to);
        if (x < left || x + width > right || !free) continue;
        const covers = labels.flatMap((other, j) => (j !== i && other.x > x - 6 && other.x < x + width + 6 ? [j] : []));
        if (covers.every((j) => (labels[j]?.rank ?? 0) < label.rank)) return { index: i, text, x, covers };
      }
    }
    return undefined;
  }
}

/**
 * The left end of the playhead's time. It goes right of the playhead, unless a marker is there and the left is free. Pins would
 * hide it, so with pins on both sides it takes the nearest place beside one.
 */
export function placeTime(
  head: number,
  width: number,
  row: Pick<Plot, 'left' | 'right'>,
  pins: readonly (readonly [number, number])[],
  markerXs: readonly number[],
): number {
  const isVisible = (x: number) =>
    x > row.left && x + width <= row.right && !pins.some(([left, right]) => left < x + width && right > x);
  const distance = (x: number) => Math.abs(x + width / 2 - head) - width / 2;
  const sides = [head + 12, head - 12 - width].filter(isVisible);
  return (
    sides.find((x) => !markerXs.some((marker) => marker > x - 7 && marker < x + width + 7)) ??
    sides[0] ??
    pins
      .flatMap(([left, right]) => [right + 4, left - 4 - width])
      .filter((x) => distance(x) >= 12)
      .sort((a, b) => distance(a) - distance(b))
      .find(isVisible) ??
    head + 12
  );
}
