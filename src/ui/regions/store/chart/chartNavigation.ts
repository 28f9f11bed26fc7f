/** Where keys and scrolling move the chart's cursor and window. */
import { clamp } from '../../../../base/index.ts';
import type { StoreBar, StoreChartData, StoreRow } from '../../../../view/index.ts';
import type { SelectedBar } from '../../../core/arrangement/opened.ts';
import type { ChartScroll } from './chartLayout.ts';

/** A position rather than a bar, because it may move to rows and revisions that have not been queried yet. */
export interface ChartCursor {
  readonly row: number;
  readonly revision: number;
}

/** The bar at a revision, or the first one after it. */
export function barNear(row: StoreRow | undefined, revision: number): StoreBar | undefined {
  return row?.bars.find(({ to }) => revision < to);
}

/** Undefined for a key that does not move the cursor. */
export function moveCursor(data: StoreChartData, cursor: ChartCursor, key: string): ChartCursor | undefined {
  const { row, revision } = cursor;
  const bar = barNear(data.rows[row - data.firstRow], revision);
  const move: Partial<ChartCursor> | undefined = {
    ArrowUp: { row: row - 1 },
    ArrowDown: { row: row + 1 },
    PageUp: { row: row - data.rows.length },
    PageDown: { row: row + data.rows.length },
    ArrowLeft: { revision: Math.min(revision, bar?.from ?? revision) - 1 },
    ArrowRight: { revision: bar?.to ?? revision + data.columns.length },
    Home: { revision: data.minRevision },
    End: { revision: data.revision },
    Enter: {},
  }[key];
  return move && clampCursor(data, { ...cursor, ...move });
}

export function clampCursor(data: StoreChartData, { row, revision }: ChartCursor): ChartCursor {
  return { row: clamp(row, 0, data.rowCount - 1), revision: clamp(revision, data.minRevision, data.revision) };
}

/** At the selected bar if its key is in view, or else at the top right. */
export function initialCursor(
  { rows, firstRow, columns, revision }: StoreChartData,
  selected: SelectedBar | undefined,
): ChartCursor {
  const at = rows.findIndex(({ bytes }) => bytes === selected?.key);
  if (selected === undefined || at < 0) return { row: firstRow, revision: columns.at(-1)?.revision ?? revision };
  return { row: firstRow + at, revision: selected.modRevision };
}

/** Moves the window from `from`, which may be ahead of the data. At the newest revision, it keeps following the store. */
export function scrollBy(data: StoreChartData, from: ChartScroll, rows: number, columns: number): ChartScroll {
  const lastStart = data.revision - data.columns.length + 1;
  const start = Math.min(lastStart, from.firstRevision ?? data.columns[0]?.revision ?? lastStart) + columns;
  return {
    firstRow: clamp((from.firstRow ?? data.firstRow) + rows, 0, data.rowCount - data.rows.length),
    firstRevision: start >= lastStart ? Number.MAX_SAFE_INTEGER : Math.max(data.minRevision, start),
  };
}

/** The nearest window that contains the cursor; undefined if the current one does. */
export function scrollToCursor(data: StoreChartData, { row, revision }: ChartCursor): ChartScroll | undefined {
  const first = data.columns[0]?.revision ?? revision;
  const rows = row - clamp(row, data.firstRow, data.firstRow + data.rows.length - 1);
  const columns = revision - clamp(revision, first, first + data.columns.length - 1);
  return rows === 0 && columns === 0 ? undefined : scrollBy(data, {}, rows, columns);
}
