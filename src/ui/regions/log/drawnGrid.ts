/** Leaves out of the log's rows what the current stop does not draw, and what would answer an open question. */
import type { LogGrid, LogRow } from '../../../view/index.ts';
import { type Drawn, isSimplified } from '../../core/views/drawnParts.ts';

export function drawnGrid(grid: LogGrid, drawn: Drawn, showsOutcomes: boolean): LogGrid {
  if (!isSimplified(drawn) && showsOutcomes) return grid;
  const drawnRow = (row: LogRow): LogRow => ({
    ...row,
    leaderMark: drawn.roles ? row.leaderMark : 'none',
    cells: row.cells.map((cell) => ({
      ...cell,
      fill: drawnFill(cell.fill, drawn),
      ...(!showsOutcomes && cell.lock && cell.lock.step !== 'released' && { lock: { ...cell.lock, step: 'asked' } }),
      ...(!(drawn.commit && drawn.notes) && { isSettled: false, replacedBy: 0, isDoomed: false }),
    })),
  });
  return { ...grid, groups: grid.groups.map((group) => ({ ...group, rows: group.rows.map(drawnRow) })) };
}

/** Without commits, a committed entry looks like any other on disk. */
export function drawnFill<T>(fill: T, drawn: Drawn): T | 'disk' {
  return !drawn.commit && (fill === 'committed' || fill === 'applied') ? 'disk' : fill;
}
