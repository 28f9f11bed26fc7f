/**
 * Paints the timeline: a labelled band per term, a lane per member (thickness and pattern show the role, colour the term), markers
 * for the user's actions, and the playhead. The run is faded between a past playhead and live time, and dotted beyond live time.
 */
import type { LaneSegment, Timeline, TimelineEvent } from '../../../view/index.ts';
import type { RunState } from '../../../workers/index.ts';
import type { Tokens } from '../../core/theme/cssTokens.ts';
import {
  type LabelRequest,
  type MarkerTarget,
  type PlacedLabel,
  type Plot,
  placeLabels,
  ticksOf,
  tickText,
  xOf,
} from './geometry.ts';

/** Translated labels. Lists hold alternatives, from longest to shortest. */
export interface TimelineLabels {
  readonly band: (term: number, leader: number) => readonly string[];
  readonly event: (event: TimelineEvent) => readonly string[];
  /** Progress text for the part of the past that is still being replayed. */
  readonly missing?: (percent: number) => string;
}

export interface TimelineView {
  readonly timeline: Timeline;
  readonly names: readonly string[];
  readonly playhead: number;
  readonly missing?: RunState['missing'];
  /** This event is labelled in preference to other requests. */
  readonly request?: TimelineEvent | undefined;
  readonly plot: Plot;
  readonly width: number;
  readonly height: number;
  readonly messages: TimelineLabels;
  /** Cache of measured text widths by font and text, which the caller retains between frames. */
  readonly widths: Map<string, number>;
}

/** Height of the label row above the lanes, px. */
export const LABELS_HEIGHT = 30;
/** Height of the axis below the lanes, px. */
const AXIS_HEIGHT = 20;

/** @returns the markers, for hit testing */
export function paintTimeline(ctx: CanvasRenderingContext2D, view: TimelineView, tokens: Tokens): readonly MarkerTarget[] {
  const { plot, height, timeline } = view;
  ctx.clearRect(0, 0, view.width, height);
  const lanes = {
    top: LABELS_HEIGHT,
    bottom: height - AXIS_HEIGHT,
    pitch: (height - AXIS_HEIGHT - LABELS_HEIGHT) / view.names.length,
  };
  ctx.textBaseline = 'alphabetic';
  const now = xOf(plot, timeline.live);
  const head = xOf(plot, view.playhead);

  // The run is drawn in clipped parts: faded where it is still being replayed, solid up to the playhead, faded after it.
  const known = Math.max(plot.left - 1, view.missing === undefined ? 0 : xOf(plot, view.missing.until));
  drawClipped(ctx, view, plot.left - 1, known, 0.35, () => drawRun(ctx, view, lanes, tokens));
  drawClipped(ctx, view, known, Math.min(head, now), 1, () => drawRun(ctx, view, lanes, tokens));
  if (view.playhead < timeline.live) {
    drawClipped(ctx, view, head, now, 0.35, () => drawRun(ctx, view, lanes, tokens));
  }
  drawUnsimulated(ctx, view, lanes, Math.max(now, head), tokens);
  drawNames(ctx, view, lanes, tokens);
  drawMissing(ctx, view, lanes, known, tokens);
  drawAxis(ctx, view, tokens);
  const { timeX, targets } = drawMarkers(ctx, view, lanes, tokens);
  drawPlayhead(ctx, view, lanes, head, tokens, timeX);
  return targets;
}

interface Lanes {
  readonly top: number;
  readonly bottom: number;
  readonly pitch: number;
}

type Context2D = CanvasRenderingContext2D;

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
  const share = tokens.px('--band') / 100;
  for (const band of timeline.bands) {
    if (band.to < plot.from || band.from > plot.to) continue;
    const x = Math.max(plot.left, xOf(plot, band.from));
    ctx.fillStyle = tokens.mix(tokens.termColour(band.term), panel, share);
    ctx.fillRect(x, lanes.top, Math.max(1, Math.min(plot.right, xOf(plot, band.to)) - x), lanes.bottom - lanes.top);
  }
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
      ctx.beginPath();
      ctx.roundRect(from, y - thick / 2, Math.max(2, to - from - 1), thick, 1.5);
      ctx.fill();
      return;
    case 'follower': {
      // Before the first term there is no leader to follow, so the line is thin and grey.
      const line = segment.term === 0 ? 1.25 : tokens.px('--w-life');
      if (segment.term === 0) ctx.fillStyle = tokens.text('--rule-2');
      ctx.fillRect(from, y - line / 2, Math.max(1, to - from - 0.5), line);
      return;
    }
    case 'candidate':
    case 'preCandidate': {
      // At least 6 px wide and aligned with the campaign's end, so that a short campaign is visible.
      const width = Math.max(6, to - from);
      const high = segment.role === 'candidate' ? thick : Math.max(5, thick - 3);
      ctx.fillStyle = tokens.text('--panel');
      ctx.lineWidth = 1.5;
      ctx.beginPath();
      ctx.rect(to - width + 0.75, y - high / 2 + 0.75, width - 1.5, high - 1.5);
      ctx.fill();
      ctx.stroke();
      if (segment.role === 'candidate' && width > 12) {
        ctx.beginPath();
        for (let x = to - width + 5; x < to - 2; x += 4) {
          ctx.moveTo(x, y - high / 2 + 2);
          ctx.lineTo(x, y + high / 2 - 2);
        }
        ctx.lineWidth = 1;
        ctx.stroke();
      }
      return;
    }
    case 'stopped':
      ctx.strokeStyle = tokens.text('--ink-3');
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
  ctx.strokeStyle = tokens.text('--rule-2');
  ctx.lineWidth = 1.5;
  ctx.lineCap = 'round';
  ctx.setLineDash([0.1, 6]);
  ctx.beginPath();
  view.names.forEach((_, i) => {
    const y = Math.round(lanes.top + (i + 0.5) * lanes.pitch);
    ctx.moveTo(Math.max(view.plot.left, from + 8), y);
    ctx.lineTo(view.plot.right, y);
  });
  ctx.stroke();
  ctx.setLineDash([]);
  ctx.lineCap = 'butt';
}

function drawNames(ctx: Context2D, view: TimelineView, lanes: Lanes, tokens: Tokens): void {
  ctx.fillStyle = tokens.text('--ink-2');
  // Member names have no descenders, so they can fill the lane without reaching into the next.
  const size = Math.min(tokens.px('--fs-0'), 1.1 * lanes.pitch);
  ctx.font = `400 ${size}px ${tokens.text('--font-mono')}`;
  ctx.textAlign = 'left';
  view.names.forEach((name, i) => {
    ctx.fillText(name, 0, lanes.top + (i + 0.5) * lanes.pitch + 0.36 * size);
  });
}

/** Explains why part of the past cannot be reached yet, if the text fits. */
function drawMissing(ctx: Context2D, { plot, messages, missing }: TimelineView, lanes: Lanes, known: number, tokens: Tokens): void {
  if (missing === undefined || messages.missing === undefined) return;
  const text = messages.missing(missing.percent);
  const { width } = ctx.measureText(text);
  const available = Math.min(plot.right, known) - plot.left;
  if (available < width + 16) return;
  const middle = (lanes.top + lanes.bottom) / 2;
  ctx.fillStyle = tokens.text('--panel');
  ctx.fillRect(plot.left + (available - width) / 2 - 8, middle - 10, width + 16, 20);
  ctx.fillStyle = tokens.text('--ink-2');
  ctx.fillText(text, plot.left + (available - width) / 2, middle + 4);
}

function drawAxis(ctx: Context2D, view: TimelineView, tokens: Tokens): void {
  const { times, step } = ticksOf(view.plot, 84);
  ctx.fillStyle = tokens.text('--ink-3');
  ctx.font = monoFont(tokens);
  ctx.textAlign = 'center';
  for (const time of times) {
    const x = xOf(view.plot, time);
    if (x < view.plot.left - 4 || x > view.plot.right - 14) continue;
    ctx.fillText(tickText(time, step), x, view.height - 5);
  }
  ctx.textAlign = 'left';
}

interface Marker {
  readonly time: number;
  readonly wish: LabelRequest;
  readonly colour: string;
  readonly bold: boolean;
  readonly fault: boolean;
  readonly dot: boolean;
  /** Later than the playhead. */
  readonly late: boolean;
}

/** Request markers closer than this are dropped, so that thousands of calls become one row of dots; px. */
const MIN_MARKER_GAP = 7;

/** Removes overlapping request markers in place, and sorts the list by x. Markers of terms and faults always stay. */
function thinMarkers(markers: Marker[]): void {
  markers.sort((a, b) => a.wish.x - b.wish.x || b.wish.rank - a.wish.rank);
  const strong = markers.filter((marker) => marker.dot && marker.wish.rank > 0).map((marker) => marker.wish.x);
  let last = Number.NEGATIVE_INFINITY;
  let next = 0;
  let kept = 0;
  for (const marker of markers) {
    const { x, rank } = marker.wish;
    while ((strong[next] ?? Number.POSITIVE_INFINITY) < x - MIN_MARKER_GAP) next++;
    const near = x - last < MIN_MARKER_GAP || Math.abs((strong[next] ?? Number.POSITIVE_INFINITY) - x) < MIN_MARKER_GAP;
    if (rank === 0 && near) continue;
    if (rank === 0) last = x;
    markers[kept++] = marker;
  }
  markers.length = kept;
}

interface LabelLayout {
  /** Left end of the playhead's time label. */
  readonly timeX: number;
  readonly targets: readonly MarkerTarget[];
}

/** Draws the markers and labels of terms and user actions in one row. */
function drawMarkers(ctx: Context2D, view: TimelineView, lanes: Lanes, tokens: Tokens): LabelLayout {
  const { plot, timeline } = view;
  const isVisible = (time: number) => time >= plot.from && time <= plot.to;
  const markers: Marker[] = [];
  for (const band of timeline.bands) {
    if (band.to < plot.from || band.from > plot.to) continue;
    const x = Math.max(plot.left, xOf(plot, band.from));
    markers.push({
      time: band.from,
      wish: { x, texts: view.messages.band(band.term, band.leader), rank: 3, side: 'right', gap: 6 },
      colour: tokens.termColour(band.term),
      bold: true,
      fault: false,
      dot: false,
      late: band.from > view.playhead,
    });
  }
  for (const event of timeline.events) {
    if (!isVisible(event.time)) continue;
    markers.push({
      time: event.time,
      wish: {
        x: xOf(plot, event.time),
        texts: view.messages.event(event),
        // Nothing covers a fault; a term's label may cover any other marker.
        rank: event.fault ? 3 : event.kind === 'call' && event !== view.request ? 0 : 1,
        side: event.fault ? 'left' : 'right',
        gap: 9,
      },
      colour: event.fault ? tokens.text('--fault') : tokens.text('--ink-2'),
      bold: event.fault,
      fault: event.fault,
      dot: true,
      late: event.time > view.playhead,
    });
  }
  thinMarkers(markers);
  const fontOf = (bold: boolean) => `${bold ? 600 : 400} ${tokens.text('--fs-0')} ${tokens.text('--font-ui')}`;
  const head = xOf(plot, view.playhead);
  const timeWidth = widthOf(ctx, timeFont(tokens), playheadText(view).replace(/\d/g, '0'), view.widths); // digits are tabular
  // The time goes right of the playhead, unless a marker is there and the left is free.
  const crowded = (from: number, to: number) => to > view.width || markers.some(({ wish }) => wish.x > from - 5 && wish.x < to + 5);
  const onLeft =
    crowded(head + 10, head + 12 + timeWidth) && !crowded(head - 12 - timeWidth, head - 10) && head - 12 - timeWidth > 0;
  const timeX = onLeft || head + 12 + timeWidth > view.width ? head - 12 - timeWidth : head + 12;
  const placed = placeLabels(
    markers.map((marker) => marker.wish),
    (text, wish) => {
      const font = fontOf(markers[wish]?.bold ?? false);
      return widthOf(ctx, font, text, view.widths);
    },
    plot.left,
    view.width,
    [[Math.min(head - 8, timeX), Math.max(head + 8, timeX + timeWidth - 4)]],
  );
  const messages = new Map<number, PlacedLabel>(placed.map((one) => [one.index, one]));
  const covered = new Set(placed.flatMap((one) => one.covers));
  const requestIndex = markers.findIndex(({ time, wish }) => time === view.request?.time && wish.rank === 1);
  const requestX = markers[requestIndex]?.wish.x ?? Number.NaN;
  // Hides the request's dot if it would overlap another marker.
  if (markers.some(({ dot, wish }, i) => i !== requestIndex && dot && Math.abs(wish.x - requestX) < MIN_MARKER_GAP))
    covered.add(requestIndex);
  const targets: MarkerTarget[] = [];
  markers.forEach((marker, i) => {
    ctx.globalAlpha = marker.late ? 0.45 : 1;
    const { x } = marker.wish;
    ctx.strokeStyle = marker.dot && !marker.fault ? tokens.text('--ink-3') : marker.colour;
    ctx.lineWidth = marker.fault ? 1.75 : marker.dot ? 1 : 1.5;
    ctx.beginPath();
    ctx.moveTo(x, covered.has(i) ? lanes.top : marker.dot ? 14 : 8);
    ctx.lineTo(x, lanes.bottom);
    ctx.stroke();
    if (covered.has(i)) {
      // Another marker's label covers this one, so only its line is drawn.
    } else if (marker.fault) {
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
    const text = messages.get(i);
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

function drawPlayhead(ctx: Context2D, view: TimelineView, lanes: Lanes, x: number, tokens: Tokens, timeX: number): void {
  const ink = tokens.text('--ink');
  ctx.strokeStyle = ctx.fillStyle = ink;
  ctx.lineWidth = 2;
  ctx.beginPath();
  ctx.moveTo(x, 8);
  ctx.lineTo(x, lanes.bottom + 4);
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
  const text = playheadText(view);
  const width = widthOf(ctx, timeFont(tokens), text.replace(/\d/g, '0'), view.widths);
  ctx.fillStyle = tokens.text('--panel');
  ctx.fillRect(timeX - 3, 4, width + 6, 17);
  ctx.fillStyle = ink;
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

/** Seconds with three decimals, rounded down like the clock. */
function playheadText(view: TimelineView): string {
  return (Math.floor(view.playhead / 1000) / 1000).toFixed(3);
}

function timeFont(tokens: Tokens): string {
  return `600 ${tokens.text('--fs-0')} ${tokens.text('--font-mono')}`;
}

function monoFont(tokens: Tokens): string {
  return `400 ${tokens.text('--fs-0')} ${tokens.text('--font-mono')}`;
}
