/**
 * Paints the scrubber: a labelled band per term, markers for the user's actions, and the playhead. The run is faded between a past
 * playhead and live time, and dotted beyond live time.
 */
import { bandLeaderAt } from '../../../view/index.ts';
import type { Tokens } from '../../core/theme/cssTokens.ts';
import { xOf } from './geometry.ts';
import { drawMarkers, drawPlayhead, fontOf, LABELS_BASELINE } from './paintMarkers.ts';
import type { Context2D, MarkerRow, ScrubberView, Strip } from './scrubberView.ts';

/** Height of the scrubber's strip of term bands, px. */
const STRIP_HEIGHT = 5;
/** Space between that strip and the bottom of the window, px. */
const STRIP_MARGIN = 1;

export function paintScrubber(ctx: CanvasRenderingContext2D, view: ScrubberView, row: MarkerRow, tokens: Tokens): void {
  const { plot, height, timeline } = view;
  const strip = { top: height - STRIP_MARGIN - STRIP_HEIGHT, bottom: height - STRIP_MARGIN };
  ctx.textBaseline = 'alphabetic';
  const now = xOf(plot, timeline.live);
  const head = xOf(plot, view.playhead);

  // The run is drawn in clipped parts: faded where it is still being replayed, solid up to the playhead, faded after it.
  const replayedX = Math.max(plot.left - 1, view.missing === undefined ? 0 : xOf(plot, view.missing.until));
  drawClipped(ctx, view, plot.left - 1, replayedX, 0.35, () => drawRun(ctx, view, strip, tokens));
  drawClipped(ctx, view, replayedX, Math.min(head, now), 1, () => drawRun(ctx, view, strip, tokens));
  if (view.playhead < timeline.live) {
    drawClipped(ctx, view, head, now, 0.35, () => drawRun(ctx, view, strip, tokens));
  }
  drawUnsimulated(ctx, view, strip, Math.max(now, head), tokens);
  drawMarkers(ctx, row.drawn, view.playhead, strip, tokens);
  drawBefore(ctx, view, tokens);
  drawMissing(ctx, view, strip, replayedX, tokens);
  drawPlayhead(ctx, view, strip, head, tokens, row.time);
}

function drawClipped(ctx: Context2D, view: ScrubberView, from: number, to: number, alpha: number, draw: () => void): void {
  if (to <= from) return;
  ctx.save();
  ctx.beginPath();
  ctx.rect(from, 0, to - from, view.height);
  ctx.clip();
  ctx.globalAlpha = alpha;
  draw();
  ctx.restore();
}

function drawRun(ctx: Context2D, view: ScrubberView, strip: Strip, tokens: Tokens): void {
  const { plot, timeline } = view;
  for (const band of timeline.bands) {
    if (band.to < plot.from || band.from > plot.to) continue;
    const x = Math.max(plot.left, xOf(plot, band.from));
    ctx.fillStyle = tokens.termColour(band.term);
    const fillUntil = (time: number, inset: number) => {
      const width = Math.max(1, Math.min(plot.right, xOf(plot, time)) - x);
      ctx.fillRect(x, strip.top + inset, width, strip.bottom - strip.top - 2 * inset);
    };
    // A band is thin, and thick for as long as the term's leader leads.
    fillUntil(band.to, 2);
    if (bandLeaderAt(band, plot.from) !== 0) fillUntil(Math.min(band.to, band.ledUntil ?? band.to), 0);
  }
}

/** Draws a dotted line for the time that has not been simulated yet. */
function drawUnsimulated(ctx: Context2D, view: ScrubberView, strip: Strip, from: number, tokens: Tokens): void {
  if (from + 8 >= view.plot.right) return;
  ctx.strokeStyle = tokens.text('--border-2');
  ctx.lineWidth = 1.5;
  ctx.lineCap = 'round';
  ctx.setLineDash([0.1, 6]);
  ctx.beginPath();
  const y = Math.round((strip.top + strip.bottom) / 2);
  ctx.moveTo(Math.max(view.plot.left, from + 8), y);
  ctx.lineTo(view.plot.right, y);
  ctx.stroke();
  ctx.setLineDash([]);
  ctx.lineCap = 'butt';
}

function drawBefore(ctx: Context2D, { before }: ScrubberView, tokens: Tokens): void {
  if (before === undefined) return;
  ctx.font = fontOf(tokens, 400, '--font-ui');
  ctx.fillStyle = tokens.text('--text-2');
  ctx.fillText(before.text, before.x, LABELS_BASELINE);
}

/** Explains why part of the past cannot be reached yet, if the text fits. */
function drawMissing(
  ctx: Context2D,
  { plot, messages, missing }: ScrubberView,
  strip: Strip,
  replayedX: number,
  tokens: Tokens,
): void {
  if (missing === undefined) return;
  const text = messages.persistence.restoringHistory(missing.percent);
  ctx.font = fontOf(tokens, 400, '--font-mono');
  const { width } = ctx.measureText(text);
  const available = Math.min(plot.right, replayedX) - plot.left;
  if (available < width + 16) return;
  const middle = strip.bottom / 2;
  ctx.fillStyle = tokens.text('--panel');
  ctx.fillRect(plot.left + (available - width) / 2 - 8, middle - 10, width + 16, 20);
  ctx.fillStyle = tokens.text('--text-2');
  ctx.fillText(text, plot.left + (available - width) / 2, middle + 4);
}
