/** Matching and ranking of the palette's search. */
import { expect, it } from 'vitest';
import { search } from '../../../../src/ui/app/commands/search.ts';

const entry = (id: string, titles: string[], categories: string[] = [], notes: string[] = []) => ({
  id,
  titles,
  aliases: [],
  categories,
  notes,
});
const ENTRIES = [
  entry('note', ['Election', '选举'], [], ['Each term begins with one.']),
  entry('long', ['Term of an entry', '日志条目的任期']),
  entry('term', ['Term', '任期']),
  entry('crash1', ['Crash n1', '让 n1 宕机']),
  entry('crash2', ['Crash n2', '让 n2 宕机']),
  entry('dark', ['Dark', '深色'], ['Theme', '主题']),
  entry('input', ['Input']),
  entry('speed', ['1/10']),
];
const find = (query: string) => search(ENTRIES, query).map(({ id }) => id);

it('ranks a whole title before a longer one, and both before a note', () => {
  expect(find('term')).toEqual(['term', 'long', 'note']);
  expect(find('任期')).toEqual(['term', 'long']);
});

it.each(['crash n2', 'N2  CRASH', 'ｃｒａｓｈ　ｎ２', 'cra n2', 'kill n2', 'stop the n2', '宕机n2', '停止 n2', 'n2，宕机'])(
  'finds one action by “%s”',
  (query) => expect(find(query)).toEqual(['crash2']),
);

it.each(['dark theme', 'themes', '深色主题', '主题夜间'])('combines title and category for “%s”', (query) =>
  expect(find(query)).toEqual(['dark']),
);

it('needs every word, at the start of a word', () => {
  expect(['crash n3', 'put', '深色选举', '(*'].flatMap(find)).toEqual([]);
  expect(find('1/10')).toEqual(['speed']);
});

it('does not translate a word into its synonyms', () => {
  expect(search([entry('reset', ['Reset the layout', '恢复默认布局'])], 'heal')).toEqual([]);
});

it('keeps all entries in order for a blank query', () => {
  expect(search(ENTRIES, ' 　')).toEqual(ENTRIES);
});
