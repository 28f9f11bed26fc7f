/** Positions a window over the rows and revisions that matter most, and crops a chart to a smaller one. */
import type { StoreChartData } from './storeChart.ts';

/** The starts of a window within `min` … `max` that includes each wanted position that fits with those before it. */
export function windowStarts(
  min: number,
  max: number,
  length: number,
  wanted: readonly number[],
): { readonly lowest: number; readonly highest: number } {
  let lowest = min;
  let highest = Math.max(min, max - length + 1);
  for (const each of wanted) {
    const position = Math.max(min, Math.min(max, each));
    if (position < lowest || position >= highest + length) continue;
    lowest = Math.max(lowest, position - length + 1);
    highest = Math.min(highest, position);
  }
  return { lowest, highest };
}

export function cropRows(chart: StoreChartData, count: number): StoreChartData {
  const { firstRow, rows, wanted } = chart;
  const start = windowStarts(firstRow, firstRow + rows.length - 1, count, wanted.rows).lowest;
  return { ...chart, firstRow: start, rows: rows.slice(start - firstRow, start - firstRow + count) };
}

export function cropColumns(chart: StoreChartData, count: number): StoreChartData {
  const { columns, rows, wanted } = chart;
  const first = columns[0]?.revision ?? chart.revision;
  const start = windowStarts(first, first + columns.length - 1, count, wanted.revisions).highest;
  return {
    ...chart,
    columns: columns.slice(start - first, start - first + count),
    rows: rows.map((row) => ({ ...row, bars: row.bars.filter(({ from, to }) => from < start + count && to > start) })),
  };
}
