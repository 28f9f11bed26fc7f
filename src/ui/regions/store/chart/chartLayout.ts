/** The chart's geometry. All lengths are in em, so that one font size scales the whole picture. */
import { clamp } from '../../../../base/index.ts';
import {
  cropColumns,
  cropRows,
  type RowRange,
  type StoreChartData,
  type StoreRow,
  type StoreWindow,
} from '../../../../view/index.ts';
import { columnCount } from '../../../core/format/textWidth.ts';
import type { Drawn } from '../../../core/views/drawnParts.ts';
import { keyEnds } from '../../log/cellText.ts';
import { COLUMN_WIDTH, columnWidths, sum } from './columnWidths.ts';
import { type KeyLabel, keyLabel } from './keyLabel.ts';

export const RULER_HEIGHT = 2.7;
/** A strip below or above the rows, for the label of the hatching and the buttons that scroll. */
export const STRIP_HEIGHT = 1.4;
const NOTCH_HEIGHT = 1.7;
const MAX_NOTCHES = 2;
const PREFIX_HEIGHT = 1.35;
/** A row of two lines fits a value above "version 1". */
const ROW_HEIGHT = { min: 2.6, max: 3.6 };
const ONE_LINE_HEIGHT = { min: 1.5, max: 2.2 };
const MAX_TWO_LINE_KEYS = 4;
const REQUEST_HEIGHT = 2;
const LANE_HEIGHT = 3.2;
const MIN_KEY_WIDTH = 11;
/** The shares of the chart's width that keys may take, and up to which a caption beside them gets room. */
const KEY_SHARE = { max: 0.5, withCaption: 0.3 };
const CAPTION_WIDTH = 5;
const KEY_PADDING = 2.6;
const MONO_CHAR_WIDTH = 0.605;

/** The room that the chart keeps when its font grows, and the most that it grows. */
export interface ChartScaling extends ChartSpace {
  readonly maxScale: number;
}

export interface ChartSpace {
  readonly width: number;
  /** Without the request's label and the watch lanes. Infinity: the chart is as high as its rows. */
  readonly height: number;
  /** Keeps rows high enough to be tapped. */
  readonly minRowHeight?: number;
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
  readonly widths: readonly number[];
}

export interface StoreChartLayout extends ChartColumns, ChartBands {
  /** Cropped to the rows and revisions that fit. */
  readonly data: StoreChartData;
  readonly isOneLine: boolean;
  /** The room beside the longest key. */
  readonly captionWidth: number;
}

interface ChartBands {
  readonly rows: readonly (ChartBand & KeyLabel & { readonly row: StoreRow; readonly index: number })[];
  /** Each stands over the consecutive rows that share it. */
  readonly prefixes: readonly (ChartBand & { readonly text: string })[];
  /** The empty ranges, each in a low row of its own. */
  readonly notches: readonly (ChartBand & { readonly range: RowRange; readonly text: string })[];
  readonly height: number;
}

/** Room for seven revisions and for the keys. A lesson's stop is larger while it has fewer revisions, or leaves out the details. */
export function chartScaling({ storeDetails, prompt }: Drawn, data: Partial<StoreChartData> = {}): ChartScaling {
  const { revision = 1, watches = [], request } = data;
  const rowCount = (data.rowCount ?? 0) + (data.otherKeys ?? 0);
  // A compare has a line of its own.
  const requestHeight = REQUEST_HEIGHT * (request?.compares.length ? 2 : 1);
  const rowsHeight = Math.max(Math.min(rowCount, MAX_TWO_LINE_KEYS) * ROW_HEIGHT.min, rowCount * ONE_LINE_HEIGHT.min);
  const content = RULER_HEIGHT + PREFIX_HEIGHT + STRIP_HEIGHT + requestHeight + rowsHeight + watches.length * LANE_HEIGHT;
  const widthFor = (columns: number) => MIN_KEY_WIDTH + columns * COLUMN_WIDTH.changed + 0.5;
  if (!storeDetails)
    return { width: widthFor(clamp(revision - 1, 3, 6)), height: Math.max(content, prompt ? 17 : 11), maxScale: 2.4 };
  if (prompt || revision > 7) return { width: 54, height: Math.max(content, 22), maxScale: 1.4 };
  return { width: widthFor(Math.max(3, revision - 1)), height: Math.max(content, 11), maxScale: 1.8 };
}

/** The font size for a box: the page's smallest, or more where enough revisions and keys still fit. All in px. */
export function chartFontSize(width: number, height: number, smallest: number, least: ChartScaling): number {
  return Math.floor(clamp(Math.min(width / least.width, height / least.height), smallest, smallest * least.maxScale));
}

/** The largest window that can fit. It does not depend on the data, which `layoutChart` crops. */
export function chartCapacity({ width, height }: ChartSpace): ChartCapacity {
  return {
    rows: Math.max(1, Math.floor((height - RULER_HEIGHT - STRIP_HEIGHT) / ONE_LINE_HEIGHT.min)),
    columns: Math.max(1, Math.floor((width - MIN_KEY_WIDTH) / COLUMN_WIDTH.narrow)),
  };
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

/** Crops the rows until they fit with their prefixes, and then the columns until they fit with their labels. */
export function layoutChart(queried: StoreChartData, space: ChartSpace): StoreChartLayout {
  const keyChars = charsIn(Math.max(MIN_KEY_WIDTH, space.width * KEY_SHARE.max));
  const hasFewKeys = queried.rowCount <= MAX_TWO_LINE_KEYS;
  const labels = new Map(queried.rows.map((row) => [row.bytes, keyLabel(row, keyChars, hasFewKeys)]));
  const stack = (data: StoreChartData, rowHeight: number) => stackBands(data, labels, rowHeight, space.width);
  const roomPerRow = (data: StoreChartData) =>
    (space.height - RULER_HEIGHT - STRIP_HEIGHT - stack(data, 0).height) / Math.max(1, data.rows.length);
  const isOneLine = !hasFewKeys || roomPerRow(queried) < ROW_HEIGHT.min;
  const { min, max } = isOneLine ? ONE_LINE_HEIGHT : ROW_HEIGHT;
  const minHeight = Math.max(min, space.minRowHeight ?? 0);
  let withRows = queried;
  while (withRows.rows.length > 1 && roomPerRow(withRows) < minHeight) withRows = cropRows(queried, withRows.rows.length - 1);

  const longest = Math.max(0, ...withRows.rows.map(({ bytes }) => columnCount(labels.get(bytes)?.name ?? '')));
  const namesWidth = longest * MONO_CHAR_WIDTH + KEY_PADDING;
  const withCaption = isOneLine ? Math.min(namesWidth + CAPTION_WIDTH, space.width * KEY_SHARE.withCaption) : 0;
  const keyWidth = Math.max(MIN_KEY_WIDTH, namesWidth, withCaption);
  const available = space.width - keyWidth;
  let data = withRows;
  let widths = columnWidths(withRows, available, isOneLine);
  while (widths.length > 1 && sum(widths) > available + 1e-6) {
    data = cropColumns(withRows, widths.length - 1);
    widths = columnWidths(data, available, isOneLine);
  }

  const first = data.columns[0]?.revision ?? data.revision;
  const bands = stack(data, Number.isFinite(space.height) ? clamp(roomPerRow(data), minHeight, max) : minHeight);
  return { ...bands, data, isOneLine, first, end: first + widths.length, keyWidth, captionWidth: keyWidth - namesWidth, widths };
}

function charsIn(width: number): number {
  return Math.floor((width - KEY_PADDING) / MONO_CHAR_WIDTH);
}

function stackBands(data: StoreChartData, labels: ReadonlyMap<string, KeyLabel>, rowHeight: number, width: number): ChartBands {
  const rows: ChartBands['rows'][number][] = [];
  const prefixes: ChartBands['prefixes'][number][] = [];
  const notches: ChartBands['notches'][number][] = [];
  const empty = emptyRanges(data);
  let bottom = data.firstRow > 0 ? STRIP_HEIGHT : 0;
  function nextBand(height: number): ChartBand {
    const top = bottom;
    bottom += height;
    return { top, height };
  }
  for (const [at, row] of [...data.rows, undefined].entries()) {
    const index = data.firstRow + at;
    for (const range of empty.filter(({ firstRow }) => firstRow === index))
      notches.push({ ...nextBand(NOTCH_HEIGHT), range, text: keyEnds(range.key, charsIn(width - MIN_KEY_WIDTH)) });
    const label = row && labels.get(row.bytes);
    if (row === undefined || label === undefined) break;
    if (label.prefix !== '' && label.prefix !== rows.at(-1)?.prefix)
      prefixes.push({ ...nextBand(PREFIX_HEIGHT), text: keyEnds(label.prefix, charsIn(width)) });
    rows.push({ ...nextBand(rowHeight), ...label, row, index });
  }
  return { rows, prefixes, notches, height: bottom };
}

/** The visible part of the revisions from `from` up to but excluding `to`. Its width is 0 if there is none. */
export function columnSpan(columns: ChartColumns, from: number, to: number): { readonly left: number; readonly width: number } {
  const { first, end, keyWidth, widths } = columns;
  const start = clamp(from, first, end);
  return {
    left: keyWidth + sum(widths.slice(0, start - first)),
    width: sum(widths.slice(start - first, clamp(to, start, end) - first)),
  };
}

/** Undefined if the revision is out of view. */
export function columnCentre(columns: ChartColumns, revision: number): number | undefined {
  const { left, width } = columnSpan(columns, revision, revision + 1);
  return width === 0 ? undefined : left + width / 2;
}

/** Beside the columns it is the next revision out of view, so that a drag scrolls. */
export function revisionAtX(columns: ChartColumns, x: number): number {
  let revision = columns.end;
  while (revision >= columns.first && x < columnSpan(columns, revision, revision).left) revision--;
  return revision;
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
  const first = inside[0];
  const last = inside.at(-1);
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
