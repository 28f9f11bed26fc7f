/** Shell-style line editing as pure functions of text and selection: readline's keys, and completion. */
import { commonPrefix, decodeNewlines, findPlaceholder, tokenize, unclosedQuoteIn } from '../../../../console/index.ts';

export interface EditableLine {
  readonly text: string;
  /** The selection; a caret if both ends are equal. */
  readonly from: number;
  readonly to: number;
}

export interface EditedLine extends EditableLine {
  /** The text that the key has cut, which Ctrl-Y inserts again. */
  readonly killed?: string;
}

/** Readline's words consist of letters and digits, so that a key's path is deleted one segment at a time. */
const WORDS = /[\p{L}\p{N}]+/gu;

/**
 * Applies an editing key as bash does; undefined for any other key.
 *
 * @param killed the text that was cut last
 * @param followsKill the previous key has cut it, so a further cut adds to it
 */
export function editByChord(chord: string, line: EditableLine, killed: string, followsKill = false): EditedLine | undefined {
  const { text, from, to } = line;
  const moveTo = (at: number): EditedLine => ({ text, from: at, to: at });
  const earlier = followsKill ? killed : '';
  const kill = (start: number, end: number): EditedLine => ({
    ...insert({ text, from: start, to: end }, ''),
    killed: start < from ? text.slice(start, end) + earlier : earlier + text.slice(start, end),
  });
  switch (chord) {
    case 'Ctrl+a':
      return moveTo(0);
    case 'Ctrl+e':
      return moveTo(text.length);
    case 'Alt+b':
      return moveTo(wordStart(line, WORDS));
    case 'Alt+f':
      return moveTo(wordEnd(line, WORDS));
    case 'Ctrl+u':
      return kill(0, to);
    case 'Ctrl+k':
      return kill(from, text.length);
    case 'Ctrl+w':
      return kill(wordStart(line, /\S+/g), to);
    case 'Alt+Backspace':
      return kill(wordStart(line, WORDS), to);
    case 'Alt+d':
      return kill(from, wordEnd(line, WORDS));
    case 'Ctrl+d':
      return text === '' ? undefined : insert({ ...line, to: from < to ? to : wordEnd(line, /./gsu) }, '');
    case 'Ctrl+y':
      return insert(line, killed);
    default:
      return undefined;
  }
}

export function isEditingChord(chord: string): boolean {
  return editByChord(chord, { text: ' ', from: 0, to: 0 }, '') !== undefined;
}

function wordStart({ text, from }: EditableLine, words: RegExp): number {
  return [...text.slice(0, from).matchAll(words)].at(-1)?.index ?? 0;
}

function wordEnd({ text, to }: EditableLine, words: RegExp): number {
  const [word] = text.slice(to).matchAll(words);
  return word === undefined ? text.length : to + word.index + word[0].length;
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
