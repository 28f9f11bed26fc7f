/** Shell-style line editing as pure functions of text and selection: Ctrl-A, E, U, K and the Ctrl-R history search. */
import { commonPrefix, decodeNewlines, findPlaceholder, tokenize, unclosedQuoteIn } from '../../../../console/index.ts';

export interface EditableLine {
  readonly text: string;
  /** The selection; a caret if both ends are equal. */
  readonly from: number;
  readonly to: number;
}

/** Applies Ctrl-A, E, U or K as a shell does; undefined for any other key. */
export function editByControl(key: string, line: EditableLine): EditableLine | undefined {
  const { text, from, to } = line;
  switch (key.toLowerCase()) {
    case 'a':
      return { text, from: 0, to: 0 };
    case 'e':
      return { text, from: text.length, to: text.length };
    case 'u':
      return { text: text.slice(to), from: 0, to: 0 };
    case 'k':
      return { text: text.slice(0, from), from, to: from };
    default:
      return undefined;
  }
}

/** A match of a history search, with its search term. */
export interface HistoryMatch {
  readonly query: string;
  /** Its index in the history. */
  readonly at: number;
  readonly text: string;
}

/** Ctrl-R: the newest history line that contains the typed text. Repeating it finds older ones. @param last the previous match */
export function searchHistory(history: readonly string[], typed: string, last: HistoryMatch | undefined): HistoryMatch | undefined {
  const { query, at: before } = last?.text === typed ? last : { query: typed, at: history.length };
  const at = history.findLastIndex((line, i) => i < before && line !== typed && line.includes(query));
  const text = history[at];
  return text === undefined ? undefined : { query, at, text };
}

/** Replaces the selection with `inserted`. */
export function insert(line: EditableLine, inserted: string): EditableLine {
  const at = line.from + inserted.length;
  return { text: line.text.slice(0, line.from) + inserted + line.text.slice(line.to), from: at, to: at };
}

/**
 * Replaces a word with the candidates' common prefix. A single candidate is inserted whole, followed by a space. Once the word is
 * complete, or has no candidate, the next placeholder is selected.
 */
export function applyCompletion(
  line: EditableLine,
  { from, to }: Omit<EditableLine, 'text'>,
  candidates: readonly string[],
): EditableLine {
  if (candidates.length === 0) return { ...line, ...findPlaceholder(line.text, line.to) };
  const shared = commonPrefix(candidates);
  if (candidates.length !== 1 && (shared.length <= line.from - from || shared === "'")) return line;
  // A quote stays open only if the user has opened it.
  const prefix = unclosedQuoteIn(shared) && !unclosedQuoteIn(line.text.slice(from, to)) ? `${shared}'` : shared;
  // No space after a flag's `=` or after a `/`, since the argument continues.
  const isWhole = candidates.length === 1 && !/(=|\/'?)$/.test(prefix);
  const next = insert({ text: line.text, from, to }, isWhole && line.text[to] !== ' ' ? `${prefix} ` : prefix);
  return isWhole ? { ...next, ...findPlaceholder(next.text, next.to) } : next;
}

/** A space typed just before ` VALUE` selects VALUE, so that `put KEY VALUE` is completed by typing `a 1`. Otherwise undefined. */
export function skipToPlaceholder({ text, from: caret }: EditableLine): EditableLine | undefined {
  if (text.slice(caret - 1, caret + 1) !== '  ' || !tokenize(text.slice(0, caret - 1), () => '').ok) return undefined;
  const next = findPlaceholder(text, caret);
  if (next?.from !== caret + 1) return undefined;
  return { text: text.slice(0, caret) + text.slice(next.from), from: caret, to: next.to - 1 };
}

/** The text and selection of an input element. */
export function lineOf({ value, selectionStart, selectionEnd }: HTMLInputElement): EditableLine {
  return { text: decodeNewlines(value), from: selectionStart ?? value.length, to: selectionEnd ?? value.length };
}
