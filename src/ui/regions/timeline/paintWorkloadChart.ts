/**
 * Paints the workload's chart on the timeline's axis, one column per second. Above, the requests that ended: solid for successes,
 * with the errors hatched on top. Below, the mean latency as a line. Each part is scaled to its highest visible value.
 */
import { meanLatency, type WorkloadSample } from '../../../view/index.ts';
import type { Tokens } from '../../core/theme/cssTokens.ts';
import { type Plot, xOf } from './geometry.ts';

const SECOND = 1_000_000;
/** Between the two parts, and between two lines of the hatching, px. */
const GAP = 4;
/** Keeps the line of a healthy cluster low, µs. */
const MIN_LATENCY_SCALE = 100_000;

interface ChartView {
  /** The visible seconds. */
  readonly samples: readonly WorkloadSample[];
  readonly plot: Plot;
  readonly playhead: number;
  readonly live: number;
  readonly height: number;
}

export function paintChart(ctx: CanvasRenderingContext2D, view: ChartView, tokens: Tokens): void {
  const { samples, plot, playhead, live, height } = view;
  const barsBase = Math.round(height * 0.52);
  const latencyBase = height - 1;
  const maxCount = Math.max(1, ...samples.map(({ ok, errors }) => ok + errors));
  const maxLatency = Math.max(MIN_LATENCY_SCALE, ...samples.map((sample) => meanLatency(sample) ?? 0));

  const fontSize = tokens.px('--fs-0');
  ctx.font = `500 ${fontSize}px ${tokens.text('--font-ui')}`;
  ctx.textAlign = 'right';
  ctx.textBaseline = 'middle';
  ctx.fillStyle = tokens.text('--text-2');
  if (samples.length > 0) paintAxisLabel(ctx, `${maxCount}/s`, plot.left - 3, fontSize / 2);
  paintAxisLabel(ctx, formatLatency(maxLatency), plot.left - 3, barsBase + GAP + fontSize / 2);

  ctx.save();
  ctx.beginPath();
  ctx.rect(plot.left, 0, plot.right - plot.left, height);
  ctx.clip();
  ctx.fillStyle = tokens.text('--border');
  for (const base of [barsBase, latencyBase]) ctx.fillRect(plot.left, base, plot.right - plot.left, 1);
  const columns = samples.map((sample) => ({
    sample,
    left: xOf(plot, sample.second * SECOND),
    right: xOf(plot, Math.min(live, (sample.second + 1) * SECOND)),
  }));
  for (const { sample, left, right } of columns) {
    // When zoomed in, a second is wider than the plot.
    const width = Math.max(1, Math.min(plot.right, right - 1) - left);
    const okHeight = barHeight(sample.ok, maxCount, barsBase);
    const errorHeight = barHeight(sample.errors, maxCount, barsBase);
    ctx.fillStyle = tokens.mix(tokens.text('--text-2'), tokens.text('--panel'), 0.7);
    ctx.fillRect(left, barsBase - okHeight, width, okHeight);
    if (errorHeight > 0) hatch(ctx, left, Math.max(0, barsBase - okHeight - errorHeight), width, errorHeight, tokens);
  }
  ctx.beginPath();
  let isLineOpen = false;
  for (const { sample, left, right } of columns) {
    const latency = meanLatency(sample);
    if (latency !== undefined) {
      const y = latencyBase - 1 - (latency / maxLatency) * (latencyBase - barsBase - GAP - 2);
      if (isLineOpen) ctx.lineTo(left, y);
      else ctx.moveTo(left, y);
      ctx.lineTo(right, y);
    }
    isLineOpen = latency !== undefined;
  }
  ctx.strokeStyle = tokens.text('--text');
  ctx.lineWidth = 1.5;
  ctx.stroke();

  // As on the timeline, the run is faded after the playhead.
  const head = xOf(plot, playhead);
  ctx.fillStyle = tokens.text('--panel');
  ctx.globalAlpha = 0.65;
  if (playhead < live) ctx.fillRect(head, 0, plot.right - head, height);
  ctx.globalAlpha = 1;
  ctx.fillStyle = tokens.text('--text');
  ctx.fillRect(head - 0.5, 0, 1, height);
  ctx.restore();
}

/** Narrows a text that would begin left of the canvas. The recorder of exported images has no `maxWidth`. */
function paintAxisLabel(ctx: CanvasRenderingContext2D, text: string, right: number, y: number): void {
  ctx.save();
  ctx.translate(right, y);
  ctx.scale(Math.min(1, right / ctx.measureText(text).width), 1);
  ctx.fillText(text, 0, 0);
  ctx.restore();
}

/** A single request stays visible at any scale. */
function barHeight(count: number, maxCount: number, full: number): number {
  return count === 0 ? 0 : Math.max(3, (count / maxCount) * full);
}

function hatch(ctx: CanvasRenderingContext2D, x: number, y: number, width: number, height: number, tokens: Tokens): void {
  ctx.save();
  ctx.beginPath();
  ctx.rect(x, y, width, height);
  ctx.clip();
  ctx.fillStyle = tokens.text('--panel');
  ctx.fill();
  for (let from = Math.max(0, x) - height; from < x + width; from += GAP) {
    ctx.moveTo(from, y + height);
    ctx.lineTo(from + height, y);
  }
  ctx.strokeStyle = tokens.text('--fault');
  ctx.lineWidth = 1.25;
  ctx.stroke();
  ctx.restore();
}

/** Formats µs as `42 ms` or `1.3 s`. */
export function formatLatency(latency: number): string {
  const ms = Math.round(latency / 1_000);
  return ms < 1_000 ? `${ms} ms` : `${(ms / 1_000).toFixed(1)} s`;
}
