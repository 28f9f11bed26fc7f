/** Persists the visited tutorial rows in localStorage. They never leave the browser. */
import { arrayOf, integer, objectOf } from '../../persistence/parsers.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';

/** Rows are numbered from 1. `last` is the row visited last, or 0. */
const parseProgress = objectOf({ visited: arrayOf(integer), last: integer });
const record = WEB_STORAGE.tutorialProgress.open(parseProgress);

/** @param rows the number of rows; stored numbers beyond it are ignored */
export function readProgress(rows: number): ReturnType<typeof parseProgress> {
  const { visited = [], last = 0 } = record.read() ?? {};
  return { visited: visited.filter((row) => row >= 1 && row <= rows), last: last <= rows ? last : 0 };
}

export function saveVisit(rows: number, row: number): void {
  const { visited } = readProgress(rows);
  record.write({ visited: [...new Set([...visited, row])].toSorted((a, b) => a - b), last: row });
}
