/** Paints the scrubber's label row: the markers of terms and user actions, and the playhead with its time. */

import type { Tokens } from '../../core/theme/cssTokens.ts';
import type { Extent, PlacedMarker } from './markerLayout.ts';
import type { Marker } from './markers.ts';
import type { Context2D, ScrubberView, Strip } from './scrubberView.ts';

/** The labels end here, above the scrubber's strip of terms, px. */
export const LABELS_BOTTOM = 20;
export const LABELS_BASELINE = 18.2;

const LINE_WIDTHS: Readonly<Record<Marker['kind'], number>> = { violation: 1.75, fault: 1.75, term: 1.5, action: 1, command: 1 };

/** The first marker is drawn on top. */
export function drawMarkers(
  ctx: Context2D,
  markers: readonly PlacedMarker[],
  playhead: number,
  strip: Strip,
  tokens: Tokens,
): void {
  for (const marker of markers.toReversed()) {
    const { x, kind, label, isCovered, sharesSymbol } = marker;
    const colour = colourOf(marker, tokens);
    const top = kind === 'term' ? 8 : 14;
    ctx.globalAlpha = marker.time > playhead ? 0.45 : 1;
    ctx.fillStyle = colour;
    ctx.strokeStyle = isDot(marker) ? tokens.text('--text-3') : colour;
    ctx.lineWidth = LINE_WIDTHS[kind];
    ctx.beginPath();
    ctx.moveTo(x, isCovered || sharesSymbol ? strip.top : top);
    ctx.lineTo(x, strip.bottom);
    ctx.stroke();
    if (isCovered) continue;
    if (label !== undefined) {
      ctx.font = labelFont(tokens, marker);
      ctx.fillText(label.text, label.left, LABELS_BASELINE);
    }
    if (sharesSymbol) continue;
    if (kind === 'violation') drawWarningSign(ctx, x, tokens);
    else if (kind === 'fault') drawCross(ctx, x);
    else if (isDot(marker)) drawDot(ctx, x);
  }
  ctx.globalAlpha = 1;
}

function isDot({ kind }: Marker): boolean {
  return kind === 'action' || kind === 'command';
}

function colourOf(marker: Marker, tokens: Tokens): string {
  if (marker.term !== undefined) return tokens.termColour(marker.term);
  return tokens.text(isDot(marker) ? '--text-2' : '--fault');
}

function drawDot(ctx: Context2D, x: number): void {
  ctx.beginPath();
  ctx.arc(x, 14, 3, 0, 2 * Math.PI);
  ctx.fill();
}

function drawCross(ctx: Context2D, x: number): void {
  ctx.lineWidth = 2.2;
  ctx.beginPath();
  ctx.moveTo(x - 4, 10);
  ctx.lineTo(x + 4, 18);
  ctx.moveTo(x + 4, 10);
  ctx.lineTo(x - 4, 18);
  ctx.stroke();
}

function drawWarningSign(ctx: Context2D, x: number, tokens: Tokens): void {
  ctx.beginPath();
  ctx.moveTo(x, 4);
  ctx.lineTo(x + 10, 22);
  ctx.lineTo(x - 10, 22);
  ctx.fill();
  ctx.fillStyle = tokens.text('--panel');
  ctx.fillRect(x - 1, 10, 2, 6);
  ctx.fillRect(x - 1, 18, 2, 2);
}

export function drawPlayhead(ctx: Context2D, view: ScrubberView, strip: Strip, x: number, tokens: Tokens, time: Extent): void {
  const textColor = tokens.text('--text');
  ctx.strokeStyle = ctx.fillStyle = textColor;
  ctx.lineWidth = 2;
  ctx.beginPath();
  ctx.moveTo(x, 8);
  ctx.lineTo(x, strip.bottom + 4);
  ctx.stroke();
  ctx.beginPath();
  ctx.moveTo(x - 7, 5);
  ctx.lineTo(x + 7, 5);
  ctx.lineTo(x + 7, 12);
  ctx.lineTo(x, 19);
  ctx.lineTo(x - 7, 12);
  ctx.closePath();
  ctx.fill();
  ctx.font = timeFont(tokens);
  ctx.fillStyle = tokens.text('--panel');
  ctx.fillRect(time.left - 3, 4, time.right - time.left + 6, 17);
  ctx.fillStyle = textColor;
  ctx.fillText(view.timeText, time.left, 16.5);
}

export function labelFont(tokens: Tokens, marker: Marker): string {
  return fontOf(tokens, isDot(marker) ? 400 : 600, '--font-ui');
}

export function timeFont(tokens: Tokens): string {
  return fontOf(tokens, 600, '--font-mono');
}

/** The smallest text at scale 1, at which the scrubber is painted. */
export function fontOf(tokens: Tokens, weight: number, family: '--font-ui' | '--font-mono'): string {
  return `${weight} ${tokens.px('--fs-0') / tokens.scale()}px ${tokens.text(family)}`;
}
