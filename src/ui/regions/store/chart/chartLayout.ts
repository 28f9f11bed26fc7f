/** The chart's geometry. All lengths are in em, so that one font size scales the whole picture. */
import type { RowRange, StoreChartData, StoreRow, StoreWindow } from '../../../../view/index.ts';
import type { Drawn } from '../../../core/drawn/drawnParts.ts';
import { textWidth } from '../../log/cellText.ts';

export const RULER_HEIGHT = 2.7;
/** The strip below the rows, for the label of the hatching and the buttons that scroll. */
export const STRIP_HEIGHT = 1.4;
const NOTCH_HEIGHT = 1.7;
const MAX_NOTCHES = 2;
/** The least sizes fit a value above "version 1". */
const ROW_HEIGHT = { min: 2.6, max: 3.6 };
const COLUMN_WIDTH = { min: 5.5, max: 10, maxWithLease: 18 };
const MIN_KEY_WIDTH = 11;
const KEY_PADDING = 1.7;
const MONO_CHAR_WIDTH = 0.605;

/** The room that the chart keeps when its font grows, and the most that it grows. */
export interface ChartScaling extends ChartSpace {
  readonly maxScale: number;
}

export interface ChartSpace {
  readonly width: number;
  /** Without the request's label and the watch lanes. */
  readonly height: number;
}

export type ChartCapacity = Pick<StoreWindow, 'rows' | 'columns'>;
export type ChartScroll = Pick<StoreWindow, 'firstRow' | 'firstRevision'>;

export interface ChartBand {
  readonly top: number;
  readonly height: number;
}

export interface ChartColumns {
  /** The revisions in view; `end` is exclusive. */
  readonly first: number;
  readonly end: number;
  readonly keyWidth: number;
  readonly columnWidth: number;
}

export interface StoreChartLayout extends ChartColumns {
  readonly keyChars: number;
  readonly rows: readonly (ChartBand & { readonly row: StoreRow; readonly index: number })[];
  /** The empty ranges, each in a low row of its own. */
  readonly notches: readonly (ChartBand & { readonly range: RowRange })[];
  readonly height: number;
}

export function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(max, value));
}

/** Room for seven revisions and a few keys. A lesson's stop is larger while it has fewer revisions, or leaves out the details. */
export function chartScaling({ storeDetails, prompt }: Drawn, revision: number): ChartScaling {
  if (!storeDetails) return { width: 28, height: prompt ? 17 : 13, maxScale: 2.4 };
  if (prompt || revision > 7) return { width: 54, height: 22, maxScale: 1.4 };
  return { width: MIN_KEY_WIDTH + Math.max(5, revision - 1) * COLUMN_WIDTH.min + 0.5, height: 16, maxScale: 1.8 };
}

/** The font size for a box: the page's smallest, or more where enough revisions and keys still fit. All in px. */
export function chartFontSize(width: number, height: number, smallest: number, least: ChartScaling): number {
  return Math.floor(clamp(Math.min(width / least.width, height / least.height), smallest, smallest * least.maxScale));
}

/** The window that fits. It does not depend on the rows in view, or a new window could change it again. */
export function chartCapacity({ width, height }: ChartSpace, data: StoreChartData | undefined): ChartCapacity {
  const notches = data === undefined ? 0 : emptyRanges(data).length;
  return {
    rows: Math.max(1, Math.floor(heightForRows(height, notches) / ROW_HEIGHT.min)),
    columns: Math.max(1, Math.floor((width - Math.max(MIN_KEY_WIDTH, width / 4)) / COLUMN_WIDTH.min)),
  };
}

function heightForRows(height: number, notches: number): number {
  return height - RULER_HEIGHT - STRIP_HEIGHT - notches * NOTCH_HEIGHT;
}

/** The ranges that get a bracket or a notch: the request's, or else those of the watches. */
export function markedRanges({ request, watches }: StoreChartData): readonly RowRange[] {
  const own = request === undefined ? [] : [...request.compares, ...request.operations];
  const ranges = (own.length > 0 ? own : watches).map(({ range }) => range);
  return [...new Map(ranges.map((range) => [rangeId(range), range])).values()];
}

export function rangeId({ key, rangeEnd }: RowRange): string {
  return `${key}\n${rangeEnd}`;
}

function emptyRanges(data: StoreChartData): readonly RowRange[] {
  return markedRanges(data)
    .filter(({ firstRow, endRow }) => firstRow === endRow)
    .slice(0, MAX_NOTCHES)
    .sort((a, b) => a.firstRow - b.firstRow || (a.key < b.key ? -1 : 1));
}

export function layoutChart(data: StoreChartData, space: ChartSpace): StoreChartLayout {
  const { firstRow, rows, columns } = data;
  const empty = emptyRanges(data).filter((range) => range.firstRow >= firstRow && range.firstRow <= firstRow + rows.length);
  const rowHeight = clamp(heightForRows(space.height, empty.length) / Math.max(1, rows.length), ROW_HEIGHT.min, ROW_HEIGHT.max);
  const longest = Math.max(0, ...[...rows, ...empty].map(({ key }) => textWidth([...key.slice(0, 100)])));
  const spare = Math.min(space.width * 0.4, space.width - columns.length * COLUMN_WIDTH.min);
  const keyWidth = clamp((longest + 0.5) * MONO_CHAR_WIDTH + KEY_PADDING, MIN_KEY_WIDTH, spare);
  const hasLease = rows.some(({ bars }) => bars.some(({ lease }) => lease !== ''));
  const first = columns[0]?.revision ?? data.revision;
  return {
    first,
    end: first + columns.length,
    keyWidth,
    keyChars: Math.floor((keyWidth - KEY_PADDING) / MONO_CHAR_WIDTH),
    columnWidth: clamp(
      (space.width - keyWidth) / Math.max(1, columns.length),
      1,
      hasLease ? COLUMN_WIDTH.maxWithLease : COLUMN_WIDTH.max,
    ),
    rows: rows.map((row, at) => {
      const notchesAbove = empty.filter((range) => range.firstRow <= firstRow + at).length;
      return { row, index: firstRow + at, top: at * rowHeight + notchesAbove * NOTCH_HEIGHT, height: rowHeight };
    }),
    notches: empty.map((range, at) => ({
      range,
      top: (range.firstRow - firstRow) * rowHeight + at * NOTCH_HEIGHT,
      height: NOTCH_HEIGHT,
    })),
    height: rows.length * rowHeight + empty.length * NOTCH_HEIGHT,
  };
}

/** The visible part of the revisions from `from` up to but excluding `to`. Its width is 0 if there is none. */
export function columnSpan(columns: ChartColumns, from: number, to: number): { readonly left: number; readonly width: number } {
  const { first, end, keyWidth, columnWidth } = columns;
  const start = clamp(from, first, end);
  return { left: keyWidth + (start - first) * columnWidth, width: (clamp(to, start, end) - start) * columnWidth };
}

/** Undefined if the revision is out of view. */
export function columnCentre(columns: ChartColumns, revision: number): number | undefined {
  const { left, width } = columnSpan(columns, revision, revision + 1);
  return width === 0 ? undefined : left + width / 2;
}

/** Beside the columns it is the next revision out of view, so that a drag scrolls. */
export function revisionAtX({ first, end, keyWidth, columnWidth }: ChartColumns, x: number): number {
  return clamp(first + Math.floor((x - keyWidth) / columnWidth), first - 1, end);
}

export function hasRow({ firstRow, endRow }: RowRange, index: number): boolean {
  return index >= firstRow && index < endRow;
}

/** The visible part of a range's bracket. It is open at an end that is out of view. */
export function bracketOf(
  layout: StoreChartLayout,
  range: RowRange,
): (ChartBand & { readonly isOpenAbove: boolean; readonly isOpenBelow: boolean }) | undefined {
  const inside = layout.rows.filter(({ index }) => hasRow(range, index));
  const [first, last] = [inside[0], inside.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  return {
    top: first.top,
    height: last.top + last.height - first.top,
    isOpenAbove: first.index > range.firstRow,
    isOpenBelow: last.index < range.endRow - 1,
  };
}

/** Lengths as an inline style. */
export function inEm(lengths: Readonly<Record<string, number>>): Record<string, string> {
  return Object.fromEntries(Object.entries(lengths).map(([name, length]) => [name, `${length.toFixed(3)}em`]));
}
