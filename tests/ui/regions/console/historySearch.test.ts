/** Ctrl-R searches the history as bash does. */
import { expect, it } from 'vitest';
import { NEW_SEARCH, withOlderMatch, withQuery } from '../../../../src/ui/regions/console/prompt/historySearch.ts';

const HISTORY = ['put color red', 'put name etcd', 'get color', 'put name etcd', 'get name'];

// A step is either ^R or the query's new text.
it.each([
  ['finds the newest line that contains the query', ['color'], 2, false],
  ['steps through all lines without a query', ['^R', '^R'], 3, false],
  ['skips a repetition of its match', ['put', '^R'], 0, false],
  ['keeps the oldest match', ['put', '^R', '^R'], 0, true],
  ['continues from its match for a longer query', ['pu', '^R', 'put'], 0, false],
  ['starts again for a shorter query', ['put', '^R', 'pu'], 3, false],
  ['keeps its match after a typo', ['col', 'colx'], 2, true],
  ['recovers when the typo is erased', ['col', 'colx', 'col'], 2, false],
  ['fails for an unknown word', ['watch'], undefined, true],
  ['forgets its match when the query is erased', ['put', ''], undefined, false],
])('the search %s', (_, steps, at, hasFailed) => {
  let search = NEW_SEARCH;
  for (const step of steps) search = step === '^R' ? withOlderMatch(HISTORY, search) : withQuery(HISTORY, search, step);
  expect(search).toEqual({ query: steps.findLast((step) => step !== '^R') ?? '', at, hasFailed });
});
