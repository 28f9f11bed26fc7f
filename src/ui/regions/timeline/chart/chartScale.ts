/** The visible span of a timeline chart, which is the whole run until the user zooms in. Times are virtual µs. */
import { clamp } from '../../../../base/index.ts';
import { memoize } from '../../../../view/index.ts';
import { MIN_SPAN, type Span } from '../geometry.ts';

export interface ChartScale {
  /** Undefined while the whole run is shown. */
  zoomed: Span | undefined;
}

/** A run that has just begun does not fill the chart. */
const MIN_WHOLE_SPAN = 1_000_000;
/** The playhead keeps this fraction of the span between itself and either end, where the run goes on. */
const PLAYHEAD_MARGIN = 0.02;

/** Charts with the same owner share their scale. A run's recording is the owner for the page and for its exported images. */
export const chartScaleOf = memoize((_owner: object): ChartScale => ({ zoomed: undefined }));

/** Returns the span to show. A zoomed one is scrolled as little as keeps the playhead in it. */
export function updateSpan(scale: ChartScale, playhead: number, end: number): Span {
  const whole = { from: 0, to: Math.max(end, MIN_WHOLE_SPAN) };
  if (scale.zoomed === undefined) return whole;
  const length = scale.zoomed.to - scale.zoomed.from;
  if (length >= whole.to) return whole;
  const margin = PLAYHEAD_MARGIN * length;
  const following = clamp(scale.zoomed.from, playhead + margin - length, playhead - margin);
  const from = clamp(following, 0, whole.to - length);
  scale.zoomed = { from, to: from + length };
  return scale.zoomed;
}

/** Multiplies the span's length by a factor. The playhead keeps its position on the screen. */
export function zoomBy(scale: ChartScale, factor: number, playhead: number, end: number): void {
  const { from, to } = updateSpan(scale, playhead, end);
  const length = Math.max(MIN_SPAN, Math.round((to - from) * factor));
  const start = Math.round(playhead - ((playhead - from) / (to - from)) * length);
  scale.zoomed = length >= Math.max(end, MIN_WHOLE_SPAN) ? undefined : { from: start, to: start + length };
}
