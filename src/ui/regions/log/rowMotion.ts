/** Compares a row of the log with its previous render, to find the entries and the commit marker that should move. */
import { useEffect, useMemo, useRef } from 'react';
import type { LogCell, LogRow } from '../../../view/index.ts';
import { boundaryAfter, type LogLayout } from './layout.ts';

export interface CellMotion {
  readonly index: number;
  /** The entry that was removed from this index; undefined if the new one was only appended. */
  readonly overwritten: LogCell | undefined;
}

export interface RowMotion {
  readonly cells: readonly CellMotion[];
  /** How far the commit marker last moved, px. */
  readonly glide: number;
}

export const NO_MOTION: RowMotion = { cells: [], glide: 0 };

/** @param animates see `useAnimatesChanges` */
export function useRowMotion(row: LogRow, layout: LogLayout, animates: boolean): RowMotion {
  const last = useRef({ row, motion: NO_MOTION });
  const motion = useMemo(
    () => (animates ? nextMotion(last.current.motion, last.current.row, row, layout) : NO_MOTION),
    [row, layout, animates],
  );
  useEffect(() => {
    last.current = { row, motion };
  }, [row, motion]);
  return motion;
}

/**
 * Adds the changes from `before` to `row`. Earlier ones are kept while they are in view, so that the next render does not cut their
 * animation short. Scrolling, a crash and a restart move nothing.
 */
export function nextMotion(motion: RowMotion, before: LogRow, row: LogRow, layout: LogLayout): RowMotion {
  if (before.commitIndex === undefined || row.commitIndex === undefined) return NO_MOTION;
  const cells = row.cells.flatMap(({ index, term, compacted }): CellMotion | [] => {
    if (compacted !== 'no') return [];
    const old = before.cells.find((cell) => cell.index === index);
    if (old !== undefined && old.term !== 0 && old.term !== term) return { index, overwritten: old };
    const kept = motion.cells.find((cell) => cell.index === index);
    return kept ?? (term !== 0 && index > before.lastIndex ? { index, overwritten: undefined } : []);
  });
  const from = commitX(before.commitIndex, layout);
  const to = commitX(row.commitIndex, layout);
  if (to === undefined) return { cells, glide: 0 };
  return { cells, glide: before.commitIndex === row.commitIndex ? motion.glide : to - (from ?? layout.cellsAt) };
}

/** Where a commit index is marked, px from the row's left edge; undefined if that is out of view. */
export function commitX(commitIndex: number, layout: LogLayout): number | undefined {
  const count = commitIndex - layout.first + 1;
  return count < 0 || commitIndex > layout.last ? undefined : boundaryAfter(count, layout);
}
