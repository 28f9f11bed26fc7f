/**
 * Compresses trace rows to about a quarter of their size. Each number is stored as the difference from the previous row of the same
 * kind and member, in as few bytes as it needs, and a bit mask leaves out the differences that are zero.
 */
import { createRowBatch, type RowBatch } from '../../sim/index.ts';

export interface CompressedRows extends Pick<RowBatch, 'count' | 'kind'> {
  /** Column `a`, then the mask of each row, then the differences, column by column. */
  readonly bytes: Uint8Array;
}

export type StoredRows = RowBatch | CompressedRows;

/** In the order of the mask's bits. */
const COLUMNS = ['time', 'b', 'term', 'index', 'p', 'q', 'r', 'ref'] as const;
/** A difference takes up to eight bytes. */
const MAX_ROW_BYTES = 2 + 8 * COLUMNS.length;

/** The last value of a column, by {@link seriesOf}. */
const previous = new Float64Array(1 << 10);

/** Rows whose values in a column are close. Time ascends over all rows. */
function seriesOf({ kind, a }: RowBatch, column: number, i: number): number {
  return column === 0 ? 0 : (((kind[i] as number) & 63) << 4) | ((a[i] as number) & 15); // i < count
}

/** Returns the batch itself if a value or a difference is not an exact integer. */
export function compressRows(rows: RowBatch): StoredRows {
  const { count } = rows;
  const bytes = new Uint8Array(count * MAX_ROW_BYTES);
  bytes.set(rows.a);
  let end = 2 * count;
  for (const [column, name] of COLUMNS.entries()) {
    const values = rows[name];
    previous.fill(0);
    // The casts are of indexes in range.
    for (let i = 0; i < count; i++) {
      const series = seriesOf(rows, column, i);
      const difference = (values[i] as number) - (previous[series] as number);
      if (difference === 0) continue;
      if (!Number.isInteger(values[i]) || !Number.isSafeInteger(difference)) return rows;
      previous[series] = values[i] as number;
      bytes[count + i] = (bytes[count + i] as number) | (1 << column);
      // The sign and six bits, then seven bits at a time. The highest bit of a byte says that another follows.
      let byte = (Math.abs(difference) & 63) | (difference < 0 ? 64 : 0);
      for (let rest = Math.floor(Math.abs(difference) / 64); rest > 0; rest = Math.floor(rest / 128)) {
        bytes[end++] = byte | 128;
        byte = rest & 127;
      }
      bytes[end++] = byte;
    }
  }
  return { count, kind: rows.kind, bytes: bytes.slice(0, end) };
}

/** The latest results of {@link expandRows}, because rows are read one at a time. */
const expanded = new Map<CompressedRows, RowBatch>();
const MAX_EXPANDED = 64;

export function expandRows(stored: StoredRows): RowBatch {
  if (!('bytes' in stored)) return stored;
  let rows = expanded.get(stored);
  if (rows === undefined) {
    if (expanded.size === MAX_EXPANDED) expanded.clear();
    rows = decompress(stored);
    expanded.set(stored, rows);
  }
  return rows;
}

function decompress({ count, kind, bytes }: CompressedRows): RowBatch {
  const rows = createRowBatch(count);
  rows.kind.set(kind);
  rows.a.set(bytes.subarray(0, count));
  let at = 2 * count;
  for (const [column, name] of COLUMNS.entries()) {
    const values = rows[name];
    previous.fill(0);
    // The casts are of indexes in range.
    for (let i = 0; i < count; i++) {
      const series = seriesOf(rows, column, i);
      if (((bytes[count + i] as number) >> column) & 1) {
        const first = bytes[at++] as number;
        let size = first & 63;
        for (let byte = first, weight = 64; byte & 128; weight *= 128) {
          byte = bytes[at++] as number;
          size += (byte & 127) * weight;
        }
        previous[series] = (previous[series] as number) + (first & 64 ? -size : size);
      }
      values[i] = previous[series] as number;
    }
  }
  return rows;
}
