/** Persists the visited tutorial rows in localStorage. They never leave the browser. */
import type { KeyValueStorage } from '../../core/stores/settings.ts';

const KEY = 'etcdscope.tutorial';

export interface Progress {
  /** Row numbers, from 1. */
  readonly visited: readonly number[];
  /** The row visited last; 0 if there is none. */
  readonly last: number;
}

const NOTHING: Progress = { visited: [], last: 0 };

/** @param rows the number of rows; stored numbers beyond it are ignored */
export function readProgress(storage: KeyValueStorage | undefined, rows: number): Progress {
  const isRow = (value: unknown): value is number => Number.isInteger(value) && Number(value) >= 1 && Number(value) <= rows;
  try {
    const stored: unknown = JSON.parse(storage?.getItem(KEY) ?? 'null');
    if (typeof stored !== 'object' || stored === null) return NOTHING;
    const { visited, last } = stored as Record<string, unknown>; // checked above to be an object
    return { visited: Array.isArray(visited) ? [...new Set(visited.filter(isRow))] : [], last: isRow(last) ? last : 0 };
  } catch {
    return NOTHING; // forbidden, or not JSON
  }
}

export function saveVisit(storage: KeyValueStorage | undefined, rows: number, row: number): void {
  const { visited } = readProgress(storage, rows);
  try {
    storage?.setItem(KEY, JSON.stringify({ visited: [...new Set([...visited, row])].toSorted((a, b) => a - b), last: row }));
  } catch {
    // The tutorial works without it.
  }
}
