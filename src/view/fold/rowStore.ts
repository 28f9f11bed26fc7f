/** Stores the rows of a trace by position: the newest in the batches in which they arrived, and all others compressed. */
import { firstWhere } from '../../base/index.ts';
import { packRows, type Row, type RowBatch, rowAt } from '../../sim/index.ts';
import { compressRows, expandRows, type StoredRows } from './compressedRows.ts';

/** Rows that are compressed together. Reading one of them expands them all. */
const BLOCK_ROWS = 1_024;
/** Rows are compressed when this many have collected. */
const MAX_RECENT_ROWS = 8_192;

export interface RowStore {
  /** The rows of one instant are in one batch, if they were appended in one. */
  readonly batches: StoredRows[];
  /** starts[i] = rows before batch i. */
  readonly starts: number[];
  /** Position of the first available row; > 0 if the store starts at a checkpoint. */
  first: number;
  /** One past the last row. */
  count: number;
  /** Number of rows at the end that have yet to be compressed. */
  recent: number;
}

export function createRowStore(): RowStore {
  return { batches: [], starts: [], first: 0, count: 0, recent: 0 };
}

export function appendRows(store: RowStore, rows: RowBatch): void {
  if (rows.count === 0) return;
  if (store.recent >= MAX_RECENT_ROWS) compressRecent(store);
  store.batches.push(rows);
  store.starts.push(store.count);
  store.count += rows.count;
  store.recent += rows.count;
}

/** Prepends the rows that end at the store's first. */
export function prependRows(store: RowStore, earlier: RowStore): void {
  store.batches.unshift(...earlier.batches);
  store.starts.unshift(...earlier.starts);
  store.first = earlier.first;
}

/** The batch that holds a row of first … count - 1, and the position of its first row. */
export function batchAt({ batches, starts }: RowStore, position: number): { readonly rows: RowBatch; readonly start: number } {
  const batch = batchIndexOf(starts, position);
  return { rows: expandRows(batches[batch] as StoredRows), start: starts[batch] as number }; // the index is in range
}

/** Row `position` of first … count - 1. */
export function recordedRow(store: RowStore, position: number): Row {
  const { rows, start } = batchAt(store, position);
  return rowAt(rows, position - start);
}

/** The time of a row, without reading its other columns. */
export function recordedTime(store: RowStore, position: number): number {
  const { rows, start } = batchAt(store, position);
  return rows.time[position - start] as number; // the batch holds the row
}

function compressRecent(store: RowStore): void {
  const { batches, starts } = store;
  let start = store.count - store.recent;
  const from = batchIndexOf(starts, start);
  let block: Row[] = [];
  const endBlock = () => {
    batches.push(compressRows(packRows(block)));
    starts.push(start);
    start += block.length;
    block = [];
  };
  starts.length = from;
  for (const rows of batches.splice(from).map(expandRows)) {
    for (let i = 0; i < rows.count; i++) {
      if (block.length >= BLOCK_ROWS && rows.time[i] !== block.at(-1)?.time) endBlock();
      block.push(rowAt(rows, i));
    }
  }
  endBlock();
  store.recent = 0;
}

function batchIndexOf(starts: readonly number[], position: number): number {
  return Math.max(0, firstWhere(starts.length, (i) => (starts[i] as number) > position) - 1); // i is in range
}
