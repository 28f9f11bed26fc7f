/** Keyboard navigation in the log's grid: which cell is the tab stop, and where each key moves it. */
import type { IndexRange, LogGrid, LogRow } from '../../../view/index.ts';
import type { LogLayout } from './layout.ts';

export interface CellPosition {
  /** Ordinal. */
  readonly member: number;
  readonly index: number;
}

/** The tab stop: the last active cell, or else the first row at the highest commit index. Clamped to the visible columns. */
export function activeCell(active: CellPosition | undefined, rows: readonly LogRow[], grid: LogGrid): CellPosition | undefined {
  const first = rows[0];
  if (first === undefined) return undefined;
  const member = active !== undefined && rows.some((row) => row.member === active.member) ? active.member : first.member;
  const index = Math.max(grid.first, Math.min(grid.last, active?.index ?? grid.highestCommitIndex));
  return { member, index };
}

/** The cell that a key moves to, possibly outside the visible columns. Undefined for other keys. */
export function moveCell(
  key: string,
  from: CellPosition,
  rows: readonly LogRow[],
  log: IndexRange,
  columns: number,
): CellPosition | undefined {
  const at = rows.findIndex((row) => row.member === from.member);
  const inRow = (offset: number) => rows[Math.max(0, Math.min(rows.length - 1, at + offset))]?.member ?? from.member;
  const inLog = (index: number) => ({ ...from, index: Math.max(log.first, Math.min(log.last, index)) });
  switch (key) {
    case 'ArrowLeft':
      return inLog(from.index - 1);
    case 'ArrowRight':
      return inLog(from.index + 1);
    case 'ArrowUp':
      return { ...from, member: inRow(-1) };
    case 'ArrowDown':
      return { ...from, member: inRow(1) };
    case 'PageUp':
      return inLog(from.index - columns);
    case 'PageDown':
      return inLog(from.index + columns);
    case 'Home':
      return inLog(log.first);
    case 'End':
      return inLog(log.last);
    default:
      return undefined;
  }
}

/** A folded index has no cell. A move to the left passes over its run, and any other ends on the run's cell. */
export function skipFolded(to: CellPosition, { first, columns }: LogLayout, direction: 1 | -1 = 1): CellPosition {
  let { index } = to;
  while (columns[index - first]?.isFolded) index += direction;
  return { ...to, index };
}
