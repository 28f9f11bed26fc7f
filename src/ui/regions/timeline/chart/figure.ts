/** The marks and labels that make up the timeline chart, and the helpers with which each row adds its own. Positions are in px. */
import { clamp } from '../../../../base/index.ts';
import type { Messages } from '../../../../i18n/index.ts';
import { type Plot, type Span, xOf } from '../geometry.ts';
import type { Extent } from '../markerLayout.ts';

/** The vertical extent of a row, or of a line of text in it. */
export interface Band {
  readonly top: number;
  readonly bottom: number;
}

export type ChartBox = Extent & Band;

/** `term` is the colour of a term, `onFill` that of text on a term's fill, and `inverse` that of text on a solid bar. */
export type Tone = 'plain' | 'quiet' | 'fault' | 'term' | 'onFill' | 'inverse';

/** The marks that the key explains, where one of them has no label. */
export const KEYED_KINDS = [
  'outage',
  'merged',
  'leader',
  'absent',
  'cutOff',
  'linkCut',
  'candidate',
  'preCandidate',
  'follower',
  'action',
] as const;
export type KeyedKind = (typeof KEYED_KINDS)[number];

export interface ChartMark extends ChartBox {
  readonly kind: KeyedKind | 'startup' | 'dot' | 'cross' | 'duration' | 'warning' | 'gridLine';
  readonly term?: number | undefined;
  readonly tone?: Tone | undefined;
  /** An `absent` bar without a label is crossed out, so that it differs from a leader's bar in more than colour. */
  readonly isBlank?: boolean | undefined;
}

export interface LabelStyle {
  readonly tone: Tone;
  readonly term?: number | undefined;
  readonly isBold?: boolean | undefined;
  /** The label hides the lines and the hatching behind it. */
  readonly hasBackdrop?: boolean | undefined;
}

export interface ChartLabel extends ChartBox, LabelStyle {
  readonly text: string;
}

export type Measure = (text: string, isBold: boolean) => number;

/** The chart while its rows are laid out. */
export interface ChartFigure {
  readonly plot: Plot;
  /** The end of the summary, µs. */
  readonly end: number;
  readonly messages: Messages;
  readonly measure: Measure;
  /** The height of a label. */
  readonly lineHeight: number;
  readonly marks: ChartMark[];
  readonly labels: ChartLabel[];
  readonly unlabelled: Set<KeyedKind>;
}

/** The space between a label and the edge of its bar, or the mark beside it. */
export const PADDING = 4;
/** No bar is drawn narrower than this. */
export const MIN_BAR_WIDTH = 3;

export function isInSpan(span: Span, { from, to }: Span): boolean {
  return to >= span.from && from <= span.to;
}

/** The visible part of an interval. */
export function extentOf(plot: Plot, { from, to }: Span): Extent {
  return { left: clamp(xOf(plot, from), plot.left, plot.right), right: clamp(xOf(plot, to), plot.left, plot.right) };
}

export function widthOf({ left, right }: Extent): number {
  return right - left;
}

export function inset({ left, right }: Extent, by: number): Extent {
  return { left: left + by, right: right - by };
}

/** Widens a narrow extent to the left, where the plot allows that. */
export function atLeast(plot: Plot, extent: Extent, width: number): Extent {
  if (widthOf(extent) >= width) return extent;
  const left = Math.max(plot.left, extent.right - width);
  return { left, right: left + width };
}

export function centredBand(middle: number, height: number): Band {
  return { top: middle - height / 2, bottom: middle + height / 2 };
}

export function middleOf({ top, bottom }: Band): number {
  return (top + bottom) / 2;
}

export function overlaps(a: Extent, b: Extent): boolean {
  return a.left < b.right && b.left < a.right;
}

/** Gives the left end of a label of this width, or undefined if there is no room for it. */
export type Position = (width: number) => number | undefined;

/** The leftmost place within `room` that keeps clear of the obstacles. */
export function within(room: Extent, obstacles: readonly Extent[]): Position {
  return (width) => {
    if (width > widthOf(room)) return undefined;
    const inTheWay = obstacles.filter((each) => overlaps(each, inset(room, -PADDING))).sort((a, b) => a.left - b.left);
    let left = room.left;
    for (const obstacle of inTheWay) {
      if (left + width + PADDING <= obstacle.left) break;
      left = Math.max(left, obstacle.right + PADDING);
    }
    return left + width <= room.right ? left : undefined;
  };
}

/** Directly after a mark, or else before it. The label's far end keeps a wider distance, so that it belongs to one mark only. */
export function beside(plot: Plot, mark: Extent, obstacles: readonly Extent[]): Position {
  const isFree = (left: number, right: number) => !obstacles.some((each) => overlaps(each, { left, right }));
  return (width) => {
    const after = mark.right + PADDING;
    if (after + width <= plot.right && isFree(after, after + width + 3 * PADDING)) return after;
    const before = mark.left - PADDING - width;
    return before >= plot.left && isFree(before - 3 * PADDING, before + width) ? before : undefined;
  };
}

/** Adds the first of the texts that has room at the position. */
export function addLabel(
  figure: ChartFigure,
  texts: readonly string[],
  position: Position,
  middle: number,
  style: LabelStyle,
): ChartLabel | undefined {
  for (const text of texts) {
    const width = figure.measure(text, style.isBold === true);
    const left = position(width);
    if (left === undefined) continue;
    const label = { text, left, right: left + width, ...centredBand(middle, figure.lineHeight), ...style };
    figure.labels.push(label);
    return label;
  }
  return undefined;
}
