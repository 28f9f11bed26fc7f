/** The prompt's history search. The input holds the query meanwhile, so that input methods and pasting work as usual. */
import { type RefObject, useState } from 'react';
import { flushSync } from 'react-dom';
import { type MultilineShell, type SessionState, wantsInput } from '../../../../console/index.ts';
import { type HistorySearch, NEW_SEARCH, withOlderMatch, withQuery } from './historySearch.ts';
import { isEditingChord } from './lineEditing.ts';

/** Like the editing keys, these end the search, and then act on the match. */
const ACCEPTING_CHORDS = /^((Shift\+)?Enter|Home|End|(\w+\+)?Arrow\w+|Ctrl\+[cl])$/;

export interface HistorySearcher {
  /** Undefined: the user is not searching. */
  readonly current: (HistorySearch & { readonly match: string }) | undefined;
  setQuery(query: string): void;
  /** Ends the search, with its match in the input. */
  accept(): void;
  /** @returns whether the key has been used up */
  handleKey(chord: string): boolean;
}

export function useHistorySearch(
  session: SessionState,
  shell: MultilineShell | undefined,
  inputRef: RefObject<HTMLInputElement | null>,
): HistorySearcher {
  const { history, input, historyAt = history.length } = session;
  const [search, setSearch] = useState<HistorySearch>();
  // The running command gets the next line, which may be a password.
  if (search !== undefined && wantsInput(session)) setSearch(undefined);
  const match = history[search?.at ?? -1] ?? input;

  /** Walks to the match, so that the arrow keys continue from there and the half-typed line is kept. */
  function accept(): void {
    if (search === undefined) return;
    const { at = historyAt } = search;
    for (let index = historyAt; index > at; index--) shell?.historyUp();
    for (let index = historyAt; index < at; index++) shell?.historyDown();
    setSearch(undefined);
  }

  function handleKey(chord: string): boolean {
    if (chord === 'Ctrl+r') {
      setSearch(search === undefined ? NEW_SEARCH : withOlderMatch(history, search));
      return true;
    }
    if (search === undefined) return false;
    if (chord === 'Ctrl+g') {
      setSearch(undefined);
      return true;
    }
    const onlyAccepts = chord === 'Escape' || chord === 'Tab';
    if (!onlyAccepts && !ACCEPTING_CHORDS.test(chord) && !isEditingChord(chord)) return false;
    // The key's own handler reads the input element.
    flushSync(accept);
    const caret = search.hasFailed ? match.length : match.lastIndexOf(search.query);
    inputRef.current?.setSelectionRange(caret, caret);
    return onlyAccepts;
  }

  return {
    current: search && { ...search, match },
    setQuery: (query) => setSearch(search && withQuery(history, search, query)),
    accept,
    handleKey,
  };
}
