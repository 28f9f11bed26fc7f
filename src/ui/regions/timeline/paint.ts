/**
 * Paints the timeline: a labelled band per term, a lane per member (thickness and pattern show the role, colour the term), markers
 * for the user's actions, and the playhead. The run is faded between a past playhead and live time, and dotted beyond live time.
 */
import { bandLeaderAt, type LaneSegment } from '../../../view/index.ts';
import type { Tokens } from '../../core/theme/cssTokens.ts';
import { ticksOf, tickText, xOf } from './geometry.ts';
import { drawMarkers, drawPlayhead } from './paintMarkers.ts';
import type { Context2D, Lanes, MarkerRow, TimelineView } from './timelineView.ts';

/** Height of the label row above the lanes, px. */
const LABELS_HEIGHT = 30;
/** Height of the axis below the lanes, px. */
const AXIS_HEIGHT = 20;
/** Height of the scrubber's strip of term bands, px. */
const STRIP_HEIGHT = 5;
/** Space between that strip and the bottom of the window, px. */
const STRIP_MARGIN = 1;

export function paintTimeline(ctx: CanvasRenderingContext2D, view: TimelineView, row: MarkerRow, tokens: Tokens): void {
  const { plot, height, timeline } = view;
  const lanes = lanesOf(view, tokens);
  ctx.textBaseline = 'alphabetic';
  const now = xOf(plot, timeline.live);
  const head = xOf(plot, view.playhead);

  // The run is drawn in clipped parts: faded where it is still being replayed, solid up to the playhead, faded after it.
  const replayedX = Math.max(plot.left - 1, view.missing === undefined ? 0 : xOf(plot, view.missing.until));
  drawClipped(ctx, view, plot.left - 1, replayedX, 0.35, () => drawRun(ctx, view, lanes, tokens));
  drawClipped(ctx, view, replayedX, Math.min(head, now), 1, () => drawRun(ctx, view, lanes, tokens));
  if (view.playhead < timeline.live) {
    drawClipped(ctx, view, head, now, 0.35, () => drawRun(ctx, view, lanes, tokens));
  }
  drawUnsimulated(ctx, view, lanes, Math.max(now, head), tokens);
  if (view.form !== 'scrubber') {
    drawNames(ctx, view, lanes, tokens);
    drawAxis(ctx, view, view.form === 'lanes' ? lanes.top - 5 : height - 5, tokens);
  }
  drawMarkers(ctx, row.drawn, view.playhead, lanes, tokens);
  drawMissing(ctx, view, lanes, replayedX, tokens);
  drawPlayhead(ctx, view, lanes, head, tokens, row.time);
}

function lanesOf({ form, height, names }: TimelineView, tokens: Tokens): Lanes {
  if (form === 'scrubber') return { top: height - STRIP_MARGIN - STRIP_HEIGHT, bottom: height - STRIP_MARGIN, pitch: STRIP_HEIGHT };
  const [top, bottom] = form === 'lanes' ? [tokens.px('--fs-0') + 6, height] : [LABELS_HEIGHT, height - AXIS_HEIGHT];
  return { top, bottom, pitch: (bottom - top) / names.length };
}

function drawClipped(ctx: Context2D, view: TimelineView, from: number, to: number, alpha: number, draw: () => void): void {
  if (to <= from) return;
  ctx.save();
  ctx.beginPath();
  ctx.rect(from, 0, to - from, view.height);
  ctx.clip();
  ctx.globalAlpha = alpha;
  draw();
  ctx.restore();
}

function drawRun(ctx: Context2D, view: TimelineView, lanes: Lanes, tokens: Tokens): void {
  const { plot, timeline } = view;
  const panel = tokens.text('--panel');
  const opacity = tokens.px('--band') / 100;
  for (const band of timeline.bands) {
    if (band.to < plot.from || band.from > plot.to) continue;
    const x = Math.max(plot.left, xOf(plot, band.from));
    const isStrip = view.form === 'scrubber';
    ctx.fillStyle = isStrip ? tokens.termColour(band.term) : tokens.mix(tokens.termFill(band.term), panel, opacity);
    const fillUntil = (time: number, inset: number) => {
      const width = Math.max(1, Math.min(plot.right, xOf(plot, time)) - x);
      ctx.fillRect(x, lanes.top + inset, width, lanes.bottom - lanes.top - 2 * inset);
    };
    // In the scrubber a band is thin, and thick for as long as the term's leader leads.
    fillUntil(band.to, isStrip ? 2 : 0);
    if (isStrip && bandLeaderAt(band, plot.from) !== 0) fillUntil(Math.min(band.to, band.ledUntil ?? band.to), 0);
  }
  if (view.form === 'scrubber') return;
  for (const segment of timeline.segments) {
    if (segment.to >= plot.from && segment.from <= plot.to) drawSegment(ctx, view, lanes, segment, tokens);
  }
}

function drawSegment(ctx: Context2D, { plot }: TimelineView, lanes: Lanes, segment: LaneSegment, tokens: Tokens): void {
  const y = Math.round(lanes.top + (segment.member - 0.5) * lanes.pitch);
  const from = Math.max(plot.left - 4, xOf(plot, segment.from));
  const to = Math.min(plot.right, xOf(plot, segment.to));
  const thick = Math.min(22, Math.max(6, Math.round(lanes.pitch * 0.6)));
  ctx.fillStyle = ctx.strokeStyle = tokens.termColour(segment.term);
  ctx.setLineDash([]);
  switch (segment.role) {
    case 'leader':
      ctx.fillStyle = tokens.termFill(segment.term);
      ctx.lineWidth = 2;
      ctx.beginPath();
      ctx.roundRect(from + 1, y - thick / 2, Math.max(1, to - from - 3), thick, 1.5);
      ctx.fill();
      ctx.stroke();
      return;
    case 'follower': {
      // Before the first term there is no leader to follow, so the line is thin and grey.
      const line = segment.term === 0 ? 1.25 : tokens.px('--w-lifeline');
      if (segment.term === 0) ctx.fillStyle = tokens.text('--border-2');
      ctx.fillRect(from, y - line / 2, Math.max(1, to - from - 0.5), line);
      return;
    }
    case 'candidate':
    case 'preCandidate': {
      // At least 6 px wide and aligned with the campaign's end, so that a short campaign is visible.
      const width = Math.max(6, to - from);
      const barHeight = segment.role === 'candidate' ? thick : Math.max(5, thick - 3);
      ctx.fillStyle = tokens.text('--panel');
      ctx.lineWidth = 1.5;
      ctx.beginPath();
      ctx.rect(to - width + 0.75, y - barHeight / 2 + 0.75, width - 1.5, barHeight - 1.5);
      ctx.fill();
      ctx.stroke();
      if (segment.role === 'candidate' && width > 12) {
        ctx.beginPath();
        for (let x = to - width + 5; x < to - 2; x += 4) {
          ctx.moveTo(x, y - barHeight / 2 + 2);
          ctx.lineTo(x, y + barHeight / 2 - 2);
        }
        ctx.lineWidth = 1;
        ctx.stroke();
      }
      return;
    }
    case 'stopped':
      ctx.strokeStyle = tokens.text('--text-3');
      ctx.lineWidth = 1.25;
      ctx.setLineDash([2, 4]);
      ctx.beginPath();
      ctx.moveTo(from, y);
      ctx.lineTo(to - 2, y);
      ctx.stroke();
      ctx.setLineDash([]);
  }
}

/** Draws dotted lanes for the time that has not been simulated yet. */
function drawUnsimulated(ctx: Context2D, view: TimelineView, lanes: Lanes, from: number, tokens: Tokens): void {
  ctx.strokeStyle = tokens.text('--border-2');
  ctx.lineWidth = 1.5;
  ctx.lineCap = 'round';
  ctx.setLineDash([0.1, 6]);
  ctx.beginPath();
  for (let y = lanes.top + lanes.pitch / 2; y < lanes.bottom; y += lanes.pitch) {
    ctx.moveTo(Math.max(view.plot.left, from + 8), Math.round(y));
    ctx.lineTo(view.plot.right, Math.round(y));
  }
  ctx.stroke();
  ctx.setLineDash([]);
  ctx.lineCap = 'butt';
}

function drawNames(ctx: Context2D, view: TimelineView, lanes: Lanes, tokens: Tokens): void {
  ctx.fillStyle = tokens.text('--text-2');
  // Member names have no descenders, so they can fill the lane without reaching into the next.
  const size = Math.min(tokens.px('--fs-0'), 1.1 * lanes.pitch);
  ctx.font = `400 ${size}px ${tokens.text('--font-mono')}`;
  ctx.textAlign = 'left';
  view.names.forEach((name, i) => {
    ctx.fillText(name, 0, lanes.top + (i + 0.5) * lanes.pitch + 0.36 * size);
  });
}

/** Explains why part of the past cannot be reached yet, if the text fits. */
function drawMissing(
  ctx: Context2D,
  { form, plot, messages, missing }: TimelineView,
  lanes: Lanes,
  replayedX: number,
  tokens: Tokens,
): void {
  if (missing === undefined) return;
  const text = messages.persistence.restoringHistory(missing.percent);
  ctx.font = monoFont(tokens);
  const { width } = ctx.measureText(text);
  const available = Math.min(plot.right, replayedX) - plot.left;
  if (available < width + 16) return;
  const middle = ((form === 'scrubber' ? 0 : lanes.top) + lanes.bottom) / 2;
  ctx.fillStyle = tokens.text('--panel');
  ctx.fillRect(plot.left + (available - width) / 2 - 8, middle - 10, width + 16, 20);
  ctx.fillStyle = tokens.text('--text-2');
  ctx.fillText(text, plot.left + (available - width) / 2, middle + 4);
}

function drawAxis(ctx: Context2D, view: TimelineView, baseline: number, tokens: Tokens): void {
  const { times, step } = ticksOf(view.plot, 84);
  ctx.fillStyle = tokens.text('--text-3');
  ctx.font = monoFont(tokens);
  ctx.textAlign = 'center';
  for (const time of times) {
    const x = xOf(view.plot, time);
    if (x < view.plot.left - 4 || x > view.plot.right - 14) continue;
    ctx.fillText(tickText(time, step), x, baseline);
  }
  ctx.textAlign = 'left';
}

function monoFont(tokens: Tokens): string {
  return `400 ${tokens.text('--fs-0')} ${tokens.text('--font-mono')}`;
}
