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

  ctx.font = `500 ${tokens.px('--fs-0')}px ${tokens.text('--font-ui')}`;
  ctx.textAlign = 'right';
  ctx.textBaseline = 'top';
  ctx.fillStyle = tokens.text('--text-2');
  if (samples.length > 0) ctx.fillText(`${maxCount}/s`, plot.left - 3, 0, plot.left - 3);
  ctx.fillText(formatLatency(maxLatency), plot.left - 3, barsBase + GAP, plot.left - 3);

  ctx.save();
  ctx.beginPath();
  ctx.rect(plot.left, 0, plot.right - plot.left, height);
  ctx.clip();
  ctx.fillStyle = tokens.text('--border');
  for (const base of [barsBase, latencyBase]) ctx.fillRect(plot.left, base, plot.right - plot.left, 1);
  const line = new Path2D();
  let isLineOpen = false;
  for (const sample of samples) {
    const left = xOf(plot, sample.second * SECOND);
    const right = xOf(plot, Math.min(live, (sample.second + 1) * SECOND));
    const width = Math.max(1, right - left - 1);
    const okHeight = barHeight(sample.ok, maxCount, barsBase);
    const errorHeight = barHeight(sample.errors, maxCount, barsBase);
    ctx.fillStyle = tokens.mix(tokens.text('--text-2'), tokens.text('--panel'), 0.7);
    ctx.fillRect(left, barsBase - okHeight, width, okHeight);
    if (errorHeight > 0) hatch(ctx, left, Math.max(0, barsBase - okHeight - errorHeight), width, errorHeight, tokens);
    const latency = meanLatency(sample);
    if (latency !== undefined) {
      const y = latencyBase - 1 - (latency / maxLatency) * (latencyBase - barsBase - GAP - 2);
      if (isLineOpen) line.lineTo(left, y);
      else line.moveTo(left, y);
      line.lineTo(right, y);
    }
    isLineOpen = latency !== undefined;
  }
  ctx.strokeStyle = tokens.text('--text');
  ctx.lineWidth = 1.5;
  ctx.stroke(line);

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
  // When zoomed in, a bar is wider than the canvas.
  const end = Math.min(x + width, ctx.canvas.width);
  for (let from = Math.max(0, x) - height; from < end; from += GAP) {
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
