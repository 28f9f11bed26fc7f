/** Paints the timeline's label row: the markers of terms and user actions, and the playhead with its time. */

import type { Tokens } from '../../core/theme/cssTokens.ts';
import {
  type MarkerTarget,
  PIN_WIDTH,
  type PlacedLabel,
  placeLabels,
  placeTime,
  type TimelineLabelRequest,
  xOf,
} from './geometry.ts';
import { eventRank, labelledLeader } from './timelineLabels.ts';
import type { Context2D, Lanes, TimelineView } from './timelineView.ts';

interface Marker {
  readonly time: number;
  readonly label: TimelineLabelRequest;
  readonly colour: string;
  readonly bold: boolean;
  readonly fault: boolean;
  readonly dot: boolean;
  readonly isViolation?: true;
  /** Later than the playhead. */
  readonly isAfterPlayhead: boolean;
}

/** Request markers closer than this are dropped, so that thousands of calls become one row of dots; px. */
const MIN_MARKER_GAP = 7;

/** Removes overlapping request markers in place, and sorts the list by x. Markers of terms and faults always stay. */
function thinMarkers(markers: Marker[]): void {
  markers.sort((a, b) => a.label.x - b.label.x || b.label.rank - a.label.rank);
  const importantXs = markers.filter((marker) => marker.dot && marker.label.rank > 0).map((marker) => marker.label.x);
  let last = Number.NEGATIVE_INFINITY;
  let next = 0;
  let keptCount = 0;
  for (const marker of markers) {
    const { x, rank } = marker.label;
    while ((importantXs[next] ?? Number.POSITIVE_INFINITY) < x - MIN_MARKER_GAP) next++;
    const near = x - last < MIN_MARKER_GAP || Math.abs((importantXs[next] ?? Number.POSITIVE_INFINITY) - x) < MIN_MARKER_GAP;
    if (rank === 0 && near) continue;
    if (rank === 0) last = x;
    markers[keptCount++] = marker;
  }
  markers.length = keptCount;
}

interface LabelLayout {
  /** Left end of the playhead's time label. */
  readonly timeX: number;
  readonly targets: readonly MarkerTarget[];
}

/** Draws the markers and labels of terms and user actions in one row. */
export function drawMarkers(ctx: Context2D, view: TimelineView, lanes: Lanes, tokens: Tokens): LabelLayout {
  const { plot, timeline } = view;
  const isVisible = (time: number) => time >= plot.from && time <= plot.to;
  const markers: Marker[] = [];
  for (const [i, band] of timeline.bands.entries()) {
    if (band.to < plot.from || band.from > plot.to) continue;
    const x = Math.max(plot.left, xOf(plot, band.from));
    const texts = view.messages.band(band.term, labelledLeader(timeline.bands, i, plot.from));
    markers.push({
      time: band.from,
      // On the left, it would stand over the previous term.
      label: { x, texts, rank: 3, side: 'right', keepsSide: i > 0, gap: 6 },
      colour: tokens.termColour(band.term),
      bold: true,
      fault: false,
      dot: false,
      isAfterPlayhead: band.from > view.playhead,
    });
  }
  for (const event of timeline.events) {
    if (!isVisible(event.time)) continue;
    markers.push({
      time: event.time,
      label: {
        x: xOf(plot, event.time),
        texts: view.messages.event(event),
        rank: eventRank(event, view.request),
        side: event.fault ? 'left' : 'right',
        gap: 9,
      },
      colour: event.fault ? tokens.text('--fault') : tokens.text('--text-2'),
      bold: event.fault,
      fault: event.fault,
      dot: true,
      isAfterPlayhead: event.time > view.playhead,
    });
  }
  for (const { time, labels: texts } of view.violations) {
    if (!isVisible(time)) continue;
    const label: TimelineLabelRequest = { x: xOf(plot, time), texts, rank: 4, side: 'left', gap: 12 };
    const colour = tokens.text('--fault');
    markers.push({
      time,
      label,
      colour,
      bold: true,
      fault: true,
      dot: true,
      isViolation: true,
      isAfterPlayhead: time > view.playhead,
    });
  }
  thinMarkers(markers);
  const fontOf = (bold: boolean) => `${bold ? 600 : 400} ${tokens.text('--fs-0')} ${tokens.text('--font-ui')}`;
  const head = xOf(plot, view.playhead);
  const timeWidth = widthOf(ctx, timeFont(tokens), view.timeText.replace(/\d/g, '0'), view.widths); // digits are tabular
  const pins = view.pins.map((time) => [xOf(plot, time), xOf(plot, time) + PIN_WIDTH] as const);
  const hasLabels = view.form !== 'lanes';
  const timeX = placeTime(
    head,
    timeWidth,
    { left: plot.left, right: view.width },
    pins,
    markers.map(({ label }) => label.x),
  );
  const placed = placeLabels(
    hasLabels ? markers.map((marker) => marker.label) : [],
    (text, index) => {
      const font = fontOf(markers[index]?.bold ?? false);
      return widthOf(ctx, font, text, view.widths);
    },
    plot.left,
    view.width,
    [[Math.min(head - 8, timeX), Math.max(head + 8, timeX + timeWidth - 4)], ...pins],
  );
  const labels = new Map<number, PlacedLabel>(placed.map((one) => [one.index, one]));
  const covered = new Set(hasLabels ? placed.flatMap((one) => one.covers) : markers.keys());
  const requestIndex = markers.findIndex(({ time, label }) => time === view.request?.time && label.rank === 1);
  const requestX = markers[requestIndex]?.label.x ?? Number.NaN;
  // Hides the request's dot if it would overlap another marker.
  if (markers.some(({ dot, label }, i) => i !== requestIndex && dot && Math.abs(label.x - requestX) < MIN_MARKER_GAP))
    covered.add(requestIndex);
  const targets: MarkerTarget[] = [];
  markers.forEach((marker, i) => {
    ctx.globalAlpha = marker.isAfterPlayhead ? 0.45 : 1;
    const { x } = marker.label;
    ctx.strokeStyle = marker.dot && !marker.fault ? tokens.text('--text-3') : marker.colour;
    ctx.lineWidth = marker.fault ? 1.75 : marker.dot ? 1 : 1.5;
    ctx.beginPath();
    ctx.moveTo(x, covered.has(i) ? lanes.top : marker.dot ? 14 : 8);
    ctx.lineTo(x, lanes.bottom);
    ctx.stroke();
    if (covered.has(i)) {
      // Another marker's label covers this one, so only its line is drawn.
    } else if (marker.isViolation) drawWarningSign(ctx, x, tokens);
    else if (marker.fault) {
      ctx.lineWidth = 2.2;
      ctx.beginPath();
      ctx.moveTo(x - 4, 10);
      ctx.lineTo(x + 4, 18);
      ctx.moveTo(x + 4, 10);
      ctx.lineTo(x - 4, 18);
      ctx.stroke();
    } else if (marker.dot) {
      ctx.fillStyle = marker.colour;
      ctx.beginPath();
      ctx.arc(x, 14, 3, 0, 2 * Math.PI);
      ctx.fill();
    }
    const text = labels.get(i);
    const end = text && text.x + widthOf(ctx, fontOf(marker.bold), text.text, view.widths);
    targets.push({ time: marker.time, x, left: Math.min(x, text?.x ?? x), right: Math.max(x, end ?? x) });
    if (text !== undefined) {
      ctx.font = fontOf(marker.bold);
      ctx.fillStyle = marker.colour;
      ctx.fillText(text.text, text.x, 18.2);
    }
  });
  ctx.globalAlpha = 1;
  return { timeX, targets };
}

function drawWarningSign(ctx: Context2D, x: number, tokens: Tokens): void {
  ctx.fillStyle = tokens.text('--fault');
  ctx.beginPath();
  ctx.moveTo(x, 4);
  ctx.lineTo(x + 10, 22);
  ctx.lineTo(x - 10, 22);
  ctx.fill();
  ctx.fillStyle = tokens.text('--panel');
  ctx.fillRect(x - 1, 10, 2, 6);
  ctx.fillRect(x - 1, 18, 2, 2);
}

export function drawPlayhead(ctx: Context2D, view: TimelineView, lanes: Lanes, x: number, tokens: Tokens, timeX: number): void {
  const textColor = tokens.text('--text');
  ctx.strokeStyle = ctx.fillStyle = textColor;
  ctx.lineWidth = 2;
  ctx.beginPath();
  ctx.moveTo(x, view.form === 'lanes' ? lanes.top : 8);
  ctx.lineTo(x, lanes.bottom + 4);
  ctx.stroke();
  if (view.form === 'lanes') return;
  ctx.beginPath();
  ctx.moveTo(x - 7, 5);
  ctx.lineTo(x + 7, 5);
  ctx.lineTo(x + 7, 12);
  ctx.lineTo(x, 19);
  ctx.lineTo(x - 7, 12);
  ctx.closePath();
  ctx.fill();
  ctx.font = timeFont(tokens);
  const text = view.timeText;
  const width = widthOf(ctx, timeFont(tokens), text.replace(/\d/g, '0'), view.widths);
  ctx.fillStyle = tokens.text('--panel');
  ctx.fillRect(timeX - 3, 4, width + 6, 17);
  ctx.fillStyle = textColor;
  ctx.fillText(text, timeX, 16.5);
}

/** The width cache is cleared when it exceeds this many entries. */
const MAX_CACHED_WIDTHS = 2000;

function widthOf(ctx: Context2D, font: string, text: string, widths: Map<string, number>): number {
  const key = `${font} ${text}`;
  const known = widths.get(key);
  if (known !== undefined) return known;
  if (widths.size > MAX_CACHED_WIDTHS) widths.clear();
  ctx.font = font;
  const { width } = ctx.measureText(text);
  widths.set(key, width);
  return width;
}

function timeFont(tokens: Tokens): string {
  return `600 ${tokens.text('--fs-0')} ${tokens.text('--font-mono')}`;
}
