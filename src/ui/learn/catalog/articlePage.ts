/** The page of Learn that lists the tutorial's rows under the article's headings. */
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { matchesSearch, numberOf } from '../tutorial/filterRowsByQuery.ts';
import { openRow } from '../tutorial/openRow.ts';
import { ROWS, SECTIONS } from '../tutorial/rows/table.ts';
import { readProgress } from '../tutorial/storedProgress.ts';
import type { CatalogContext, CatalogPage } from './catalogPages.ts';

export function articlePage({ app, messages, language }: CatalogContext, search: string): CatalogPage {
  const texts = messages.catalog.article;
  const { visited, last, isLastUnfinished } = readProgress();
  const following = ROWS[last === undefined ? 0 : numberOf(last) % ROWS.length];
  const next = (isLastUnfinished && last) || following;
  const sections = SECTIONS.map(({ title, rows }) => ({
    title: localize(language, title),
    rows: rows
      .filter((row) => matchesSearch(row, search))
      .map((row) => ({
        id: `row-${row.ids[0]}`,
        title: `${numberOf(row)}. ${localize(language, row.claim)}`,
        details: [visited.includes(row) && texts.isVisited],
        open: () => void openRow(app, row),
      })),
  }));
  return {
    name: messages.tutorial.title,
    about: texts.about,
    summary: texts.visited(visited.length, ROWS.length),
    next: next && { title: next === ROWS[0] ? texts.start : texts.continueAt(numberOf(next)), open: () => void openRow(app, next) },
    sections: sections.filter(({ rows }) => rows.length > 0),
  };
}
