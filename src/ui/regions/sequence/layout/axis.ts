/** Lays out the time axis, the playhead, and the captions of the causal past and future. */
import { formatClock } from '../../../core/format/formatTime.ts';
import { clampedX, type LayoutContext } from './sheet.ts';

const SECOND = 1_000_000;
const LONG_STEPS = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600].map((seconds) => seconds * SECOND);
const STEPS = [...[1, 10, 100, 1_000, 10_000, 100_000].flatMap((power) => [power, 2 * power, 5 * power]), ...LONG_STEPS];

/** A part of the axis, px. */
type Extent = readonly [left: number, right: number];

const overlaps = (a: Extent, b: Extent) => a[0] < b[1] && b[0] < a[1];

/** Formats a time like the page's clock, with the precision that `step` needs: 01:05, 01:05.250 or 01:05.250125. */
export function formatTick(time: number, step: number): string {
  const clock = formatClock(time);
  if (step >= SECOND) return clock.slice(0, -4);
  return step >= 1_000 ? clock : `${clock}${String(time % 1_000).padStart(3, '0')}`;
}

/** The part of a layout pass that an axis needs. Its time scale need not be linear. */
export interface AxisContext
  extends Pick<
    LayoutContext,
    'range' | 'live' | 'playhead' | 'plot' | 'width' | 'palette' | 'fontSize' | 'scale' | 'measure' | 'xOf' | 'frame'
  > {
  readonly labels: Pick<LayoutContext['labels'], 'playhead'>;
  readonly layers: Pick<LayoutContext['layers'], 'labels'>;
}

export interface Tick {
  readonly x: number;
  readonly text: string;
}

/** The sequence diagram's axis, which is linear. */
export function layoutAxis(context: LayoutContext): void {
  const { range, plot, measure, fontSize } = context;
  const timePerPx = (range.to - range.from) / plot.width;
  const fits = (step: number) => step / timePerPx >= measure(formatTick(Math.ceil(range.to), step), 'mono') + 2.5 * fontSize;
  const step = STEPS.find(fits) ?? Math.ceil((120 * timePerPx) / (3600 * SECOND)) * 3600 * SECOND;
  const playhead = layoutPlayhead(context, context.highlight?.cone === undefined);
  const ticks: Tick[] = [];
  for (let time = Math.ceil(range.from / step) * step; time <= range.to; time += step)
    ticks.push({ x: context.xOf(time), text: formatTick(time, step) });
  layoutAxisTicks(context, ticks, [playhead, ...layoutConeCaptions(context, plot.y / 2, playhead)]);
}

/** The axis line and its ticks. @param taken parts of the axis that other things cover */
export function layoutAxisTicks(context: AxisContext, ticks: readonly Tick[], taken: readonly Extent[]): void {
  const { plot, palette, frame, measure, fontSize } = context;
  const y = plot.y / 2;
  const xs: number[] = [];
  for (const { x, text } of ticks) {
    const right = x + 4 + measure(text, 'mono');
    if (!taken.some((part) => overlaps(part, [x, x]))) xs.push(x);
    if (right > context.width || taken.some((part) => overlaps(part, [x, right]))) continue;
    frame.push({ type: 'text', x: x + 4, y, text, font: 'mono', colour: palette.muted });
  }
  frame.push({ type: 'ticks', xs, y: y - 0.4 * fontSize, height: y + 0.4 * fontSize, slant: 0, colour: palette.rule });
  frame.push({
    type: 'line',
    from: { x: plot.x, y: plot.y },
    to: { x: plot.x + plot.width, y: plot.y },
    width: 0.75,
    colour: palette.rule,
  });
}

/**
 * Names the two parts that are not faded, on either side of the selected event.
 * @returns the parts of the axis that they cover
 */
function layoutConeCaptions(context: LayoutContext, y: number, playhead: Extent): Extent[] {
  const { highlight, labels, frame, palette, scale, plot } = context;
  if (highlight?.cone === undefined || highlight.at === undefined) return [];
  const x = context.xOf(highlight.at);
  return ([-1, 1] as const).flatMap((direction) => {
    const text = direction === 1 ? labels.causalFuture : labels.causalPast;
    const width = context.measure(text, 'bold');
    const tail = x + direction * (width + 14 * scale);
    const tip = tail + direction * 16 * scale;
    const extent: Extent = direction === 1 ? [x + 8 * scale, tip + 4] : [tip - 4, x - 8 * scale];
    if (extent[0] < plot.x || extent[1] > plot.x + plot.width || overlaps(extent, playhead)) return [];
    frame.push({
      type: 'text',
      x: x + direction * (10 * scale + width / 2) - width / 2,
      y,
      text,
      font: 'bold',
      colour: palette.foreground,
    });
    frame.push({
      type: 'line',
      from: { x: tail, y },
      to: { x: tip, y },
      width: scale,
      head: 7 * scale,
      colour: palette.foreground,
    });
    return [extent];
  });
}

/**
 * A line, or a pointer at the edge if it is outside the range.
 * @returns the part of the axis that it covers
 */
export function layoutPlayhead(context: AxisContext, fadesAfterPlayhead: boolean): Extent {
  const { playhead, range, plot, palette, frame, scale, labels, live } = context;
  if (playhead === undefined) return [0, 0];
  const x = clampedX(context, playhead);
  const y = plot.y / 2;
  if (playhead < live && fadesAfterPlayhead) {
    const width = clampedX(context, live) + 8 - x;
    if (playhead < range.to) context.layers.labels.push({ type: 'box', ...plot, x, width, colour: palette.background, alpha: 0.5 });
  }
  const line = { type: 'line', width: 1.5 * scale, colour: palette.foreground } as const;
  if (playhead >= range.from && playhead <= range.to) {
    frame.push({ ...line, from: { x, y }, to: { x, y: plot.y + plot.height } });
    frame.push({ ...line, from: { x, y: plot.y - 13 * scale }, to: { x, y: plot.y }, head: 13 * scale });
    return [x - 6 * scale, x + 6 * scale];
  }
  const direction = playhead > range.to ? 1 : -1;
  const tip = x - 4 * direction;
  const tail = tip - 16 * scale * direction;
  const width = context.measure(labels.playhead, 'bold');
  const textX = direction === 1 ? tail - 4 - width : tail + 4;
  frame.push({ ...line, from: { x: tail, y }, to: { x: tip, y }, head: 8 * scale });
  frame.push({ type: 'text', x: textX, y, text: labels.playhead, font: 'bold', colour: palette.foreground });
  return [Math.min(tip, textX) - 8, Math.max(tip, textX + width) + 8];
}
