/** Persists the visited tutorial rows in localStorage. They never leave the browser. */
import { arrayOf, boolean, integer, objectOf, optional } from '../../persistence/parsers.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';
import type { TutorialRow } from './rows/row.ts';
import { ROWS, rowWithId } from './rows/table.ts';

/** The numbers are `TutorialRow.ids`. */
const parseProgress = objectOf({ visited: arrayOf(integer), last: integer, isLastUnfinished: optional(boolean) });
const record = WEB_STORAGE.tutorialProgress.open(parseProgress);

export interface TutorialProgress {
  readonly visited: readonly TutorialRow[];
  readonly last: TutorialRow | undefined;
  /** The user left `last` before its commands had run and their results were in. */
  readonly isLastUnfinished: boolean;
}

export function readProgress(): TutorialProgress {
  const { visited = [], last, isLastUnfinished = false } = record.read() ?? {};
  return { visited: ROWS.filter(({ ids }) => ids.some((id) => visited.includes(id))), last: rowWithId(last), isLastUnfinished };
}

export function saveVisit({ ids }: TutorialRow): void {
  const { visited = [] } = record.read() ?? {};
  record.write({ visited: [...new Set([...visited, ...ids])].toSorted((a, b) => a - b), last: ids[0], isLastUnfinished: true });
}

export function saveFinish({ ids }: TutorialRow): void {
  const stored = record.read();
  if (stored?.isLastUnfinished && ids.includes(stored.last)) record.write({ ...stored, isLastUnfinished: false });
}
