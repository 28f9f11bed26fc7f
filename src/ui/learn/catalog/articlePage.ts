/** The page of Learn that lists the tutorial's rows under the article's headings. */
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { matchesSearch, numberOf } from '../tutorial/filterRowsByQuery.ts';
import { openRow } from '../tutorial/openRow.ts';
import { ROWS, SECTIONS } from '../tutorial/rows/table.ts';
import { readProgress } from '../tutorial/storedProgress.ts';
import type { CatalogContext, CatalogPage } from './catalogPages.ts';

export function articlePage({ app, messages, language }: CatalogContext, search: string): CatalogPage {
  const texts = messages.catalog.article;
  const { visited, last } = readProgress(ROWS.length);
  const opener = (number: number) => () => void openRow(app, number, messages.tutorial.run(number));
  const next = (last % ROWS.length) + 1;
  const sections = SECTIONS.map(({ title, rows }) => ({
    title: localize(language, title),
    rows: rows
      .filter((row) => matchesSearch(row, search))
      .map((row) => {
        const number = numberOf(row);
        return {
          id: `row-${number}`,
          title: `${number}. ${localize(language, row.claim)}`,
          details: [row.correction !== undefined && texts.hasCorrection, visited.includes(number) && texts.isVisited],
          open: opener(number),
        };
      }),
  }));
  return {
    name: messages.tutorial.title,
    about: texts.about,
    summary: texts.visited(visited.length, ROWS.length),
    next: { title: next === 1 ? texts.start : texts.continueAt(next), open: opener(next) },
    sections: sections.filter(({ rows }) => rows.length > 0),
  };
}
