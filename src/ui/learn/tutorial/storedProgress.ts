/** Persists the visited tutorial rows in localStorage. They never leave the browser. */
import { WEB_STORAGE } from '../../persistence/storage.ts';

export interface TutorialProgress {
  /** Row numbers, from 1. */
  readonly visited: readonly number[];
  /** The row visited last; 0 if there is none. */
  readonly last: number;
}

const EMPTY_PROGRESS: TutorialProgress = { visited: [], last: 0 };

/** @param rows the number of rows; stored numbers beyond it are ignored */
export function readProgress(rows: number): TutorialProgress {
  const isRow = (value: unknown): value is number => Number.isInteger(value) && Number(value) >= 1 && Number(value) <= rows;
  const stored = WEB_STORAGE.tutorialProgress.read();
  if (typeof stored !== 'object' || stored === null) return EMPTY_PROGRESS;
  const { visited, last } = stored as Record<string, unknown>; // checked above to be an object
  return { visited: Array.isArray(visited) ? [...new Set(visited.filter(isRow))] : [], last: isRow(last) ? last : 0 };
}

export function saveVisit(rows: number, row: number): void {
  const { visited } = readProgress(rows);
  WEB_STORAGE.tutorialProgress.write({ visited: [...new Set([...visited, row])].toSorted((a, b) => a - b), last: row });
}
