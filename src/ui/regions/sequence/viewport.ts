/** Computes the diagram's time range: zooming, panning, and following the activity or the playhead. Times are virtual µs. */
import type { SequenceExchange, TimeRange, TrafficSpan } from '../../../view/index.ts';

const MIN_SPAN = 1;
const HOUR = 3_600_000_000;
/** While it follows the playhead, the playhead stays between these shares of the width. */
const PLAYHEAD_BOUNDS = [0.05, 0.9] as const;
/** Covers an election timeout on either side of an event. */
const SILENT_SPAN = 4_000_000;
const SPAN_STEPS = [1, 1.2, 1.4, 1.7, 2, 2.5, 3, 3.5, 4, 5, 6, 7, 8.5, 10];

export function spanOf({ from, to }: TimeRange): number {
  return to - from;
}

export function rangeOf({ parts }: SequenceExchange): TimeRange {
  return { from: parts[0]?.from ?? 0, to: parts.at(-1)?.to ?? 0 };
}

/** A range that starts within the run. */
function rangeAt(from: number, span: number, live: number): TimeRange {
  const start = Math.max(0, Math.min(from, live - 0.05 * span));
  return { from: start, to: start + span };
}

/** Multiplies the span by `factor`, and keeps `pivot` in place. The longest span is an hour, or the whole run. */
export function zoomRange(range: TimeRange, factor: number, pivot: number, live: number): TimeRange {
  const span = Math.max(MIN_SPAN, Math.min(Math.max(HOUR, spanOf(wholeRun(live))), spanOf(range) * factor));
  return rangeAt(pivot - ((pivot - range.from) / spanOf(range)) * span, span, live);
}

/** @param fraction of the span; positive towards later times */
export function panRange(range: TimeRange, fraction: number, live: number): TimeRange {
  return rangeAt(range.from + fraction * spanOf(range), spanOf(range), live);
}

export function wholeRun(live: number): TimeRange {
  return { from: 0, to: Math.max(1_000, 1.04 * live) };
}

/** Scrolls as little as possible to keep the playhead in view. */
export function followPlayhead(range: TimeRange, playhead: number): TimeRange {
  const span = spanOf(range);
  const from = Math.max(
    0,
    Math.min(playhead - PLAYHEAD_BOUNDS[0] * span, Math.max(range.from, playhead - PLAYHEAD_BOUNDS[1] * span)),
  );
  return from === range.from ? range : { from, to: from + span };
}

/**
 * Shows a burst of activity whole. The span grows in steps, so that the diagram stands still while a burst unfolds. Under a steady
 * load, and before the first event, it follows `time` instead. A burst without messages is shown with the seconds around it.
 *
 * @param minSpan leaves room for a burst that has only begun
 */
export function fitActivity(
  activity: TrafficSpan | undefined,
  time: number,
  current: TimeRange | undefined,
  minSpan: number,
): TimeRange {
  if (activity === undefined || activity.isTruncated) {
    const span = roundSpan(2 * minSpan);
    const from = current !== undefined && Math.abs(spanOf(current) - span) < 1 ? current.from : 0;
    return followPlayhead({ from, to: from + span }, Math.min(time, activity?.to ?? time));
  }
  if (activity.isSilent) {
    const from = Math.max(0, activity.from - SILENT_SPAN / 2);
    return { from, to: from + SILENT_SPAN };
  }
  const span = roundSpan(Math.max(minSpan, 1.12 * spanOf(activity)));
  const from = Math.max(0, activity.from - 0.06 * span);
  return { from, to: from + span };
}

function roundSpan(span: number): number {
  const power = 10 ** Math.floor(Math.log10(span));
  return power * (SPAN_STEPS.find((step) => step * power >= span) ?? 10);
}

export function contains(range: TimeRange, time: number): boolean {
  return time >= range.from && time <= range.to;
}

/** Centres the range on `time`, unless it is visible already. */
export function revealTime(range: TimeRange, time: number, live: number): TimeRange {
  return contains(range, time) ? range : rangeAt(time - spanOf(range) / 2, spanOf(range), live);
}
