/** Timeline geometry: the visible span, time-to-pixel mapping and axis ticks. Times are virtual µs. */
import type { TimeRange } from '../../../view/index.ts';

/** The visible interval of the run. */
export type Span = TimeRange;

export interface Plot extends Span {
  /** Left and right end of the span. */
  readonly left: number;
  readonly right: number;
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

const MINUTE = 60_000_000;
const STEPS = [
  1_000,
  2_000,
  5_000,
  10_000,
  20_000,
  50_000,
  100_000,
  200_000,
  500_000,
  1_000_000,
  2_000_000,
  5_000_000,
  10_000_000,
  20_000_000,
  30_000_000,
  ...[1, 2, 5, 10, 20, 30, 60, 120, 240, 480].map((minutes) => minutes * MINUTE),
];

/** Round times for the axis, at least `gap` px apart, with the step between them. */
export function ticksOf(plot: Plot, gap: number): { readonly times: readonly number[]; readonly step: number } {
  const perPixel = (plot.to - plot.from) / (plot.right - plot.left);
  const step = STEPS.find((candidate) => candidate >= gap * perPixel) ?? 24 * 60 * MINUTE;
  const times: number[] = [];
  for (let time = Math.ceil(plot.from / step) * step; time <= plot.to; time += step) times.push(time);
  return { times, step };
}

/** Formats a tick with as many decimals as `step` needs: "2 min", "12 s", "12.25 s". */
export function tickText(time: number, step: number): string {
  if (step >= MINUTE) return `${time / MINUTE} min`;
  return `${(time / 1_000_000).toFixed(decimalsFor(step))} s`;
}

function decimalsFor(step: number): number {
  if (step >= 1_000_000) return 0;
  if (step >= 100_000) return 1;
  return step >= 10_000 ? 2 : 3;
}
