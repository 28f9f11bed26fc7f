/** Bash's reverse incremental search (Ctrl-R), as pure functions of the history. */

export interface HistorySearch {
  readonly query: string;
  /** The history index of the latest match, which stays while the search fails. Undefined: nothing has matched yet. */
  readonly at: number | undefined;
  readonly hasFailed: boolean;
}

export const NEW_SEARCH: HistorySearch = { query: '', at: undefined, hasFailed: false };

/** A longer query continues from the current match, and any other starts again at the newest line. */
export function withQuery(history: readonly string[], search: HistorySearch, query: string): HistorySearch {
  if (query === '') return NEW_SEARCH;
  const from = query.startsWith(search.query) ? (search.at ?? history.length) : history.length;
  const at = history.findLastIndex((line, index) => index <= from && line.includes(query));
  return withMatch({ ...search, query }, at);
}

/** Finds the next older line that differs from the current match. */
export function withOlderMatch(history: readonly string[], search: HistorySearch): HistorySearch {
  const { query, at: from = history.length } = search;
  const at = history.findLastIndex((line, index) => index < from && line !== history[from] && line.includes(query));
  return withMatch(search, at);
}

function withMatch(search: HistorySearch, at: number): HistorySearch {
  return at < 0 ? { ...search, hasFailed: true } : { ...search, at, hasFailed: false };
}
