/** Searches the tutorial's rows: a row matches if it contains every word of the query, in either language. */
import type { TutorialRow } from './rows/row.ts';
import { ROWS, SECTIONS } from './rows/table.ts';

/** The searchable text of each row, including its command and number. */
const TEXTS = new Map<TutorialRow, string>(
  SECTIONS.flatMap(({ title, rows }) =>
    rows.map((row): [TutorialRow, string] => {
      const { claim, task, correction, opens } = row;
      const commands = opens.commands ?? [];
      return [row, normalize([JSON.stringify([title, claim, task, correction]), ...commands, `#${numberOf(row)}`].join(' '))];
    }),
  ),
);

/** From 1. */
export function numberOf(row: TutorialRow): number {
  return ROWS.indexOf(row) + 1;
}

export function matchesSearch(row: TutorialRow, search: string): boolean {
  const terms = normalize(search).split(/\s+/);
  return terms.every((term) => TEXTS.get(row)?.includes(term));
}

function normalize(text: string): string {
  return text.normalize('NFKC').toLowerCase();
}
