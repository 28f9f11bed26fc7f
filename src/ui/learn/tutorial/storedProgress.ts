/** Persists the visited tutorial rows in localStorage. They never leave the browser. */
import { arrayOf, integer, objectOf } from '../../persistence/parsers.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';
import type { TutorialRow } from './rows/row.ts';
import { ROWS, rowWithId } from './rows/table.ts';

/** The numbers are `TutorialRow.ids`. */
const parseProgress = objectOf({ visited: arrayOf(integer), last: integer });
const record = WEB_STORAGE.tutorialProgress.open(parseProgress);

export function readProgress(): { readonly visited: readonly TutorialRow[]; readonly last: TutorialRow | undefined } {
  const { visited = [], last } = record.read() ?? {};
  return { visited: ROWS.filter(({ ids }) => ids.some((id) => visited.includes(id))), last: rowWithId(last) };
}

export function saveVisit({ ids }: TutorialRow): void {
  const { visited = [] } = record.read() ?? {};
  record.write({ visited: [...new Set([...visited, ...ids])].toSorted((a, b) => a - b), last: ids[0] });
}
