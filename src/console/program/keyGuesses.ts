/** Looks up a hint's guesses in the frame, which needs no request, so that a proposed line does not find nothing again. */
import { byText, keyBytes } from '../../base/index.ts';
import type { Frame } from '../../view/index.ts';
import type { Hint, HintOf, KeyAdvice, KeyGuess } from './hints.ts';

type KeyHint = HintOf<'noSuchKey' | 'nothingFound' | 'nothingDeleted' | 'watchedKeys'>;

export function checkGuesses(frame: Frame, hint: KeyHint): Hint {
  const { guesses = [] } = hint;
  if (hint.code === 'watchedKeys') return { ...hint, ...adviceForWatch(frame, hint) };
  const revision = hint.code === 'nothingFound' ? hint.revision : 0;
  return { ...hint, guesses: guesses.map((guess) => ({ ...guess, isOffered: hasKeyIn(frame, guess.range, revision) })) };
}

/** A watch is for later changes, so a likely guess needs no key yet. A watch of a key that exists was meant as it is. */
function adviceForWatch(frame: Frame, { range, pattern, guesses = [] }: HintOf<'watchedKeys'>): KeyAdvice {
  const isLiteral = (range.is === 'key' || range.is === 'prefix') && hasKeyIn(frame, range, 0);
  if (isLiteral) return { pattern: undefined, guesses: pattern === undefined ? guesses : [] };
  return { guesses: guesses.map((guess) => ({ ...guess, isOffered: guess.isOffered || hasKeyIn(frame, guess.range, 0) })) };
}

/** Whether the hint of a `del` or a watch has found no sign of a mistake. It is then not shown. */
export function isNeedless(hint: Hint): boolean {
  if (hint.code !== 'watchedKeys' && hint.code !== 'nothingDeleted') return false;
  return hint.range.is !== 'backwards' && hint.pattern === undefined && !hint.guesses?.some(({ isOffered }) => isOffered);
}

/** @param revision 0 = the latest */
export function keyExists({ changes, initialStore, revisionAt }: Frame, key: string, revision = 0): boolean {
  const last = changes.get(key)?.findLast(({ index }) => revision === 0 || (revisionAt.get(index) ?? 0) <= revision);
  return last === undefined ? initialStore.values.has(key) : last.value !== undefined;
}

/** In etcd's order, which is that of their bytes. */
export function compareKeys(a: string, b: string): number {
  return byText(keyBytes(a), keyBytes(b));
}

function hasKeyIn(frame: Frame, range: KeyGuess['range'], revision: number): boolean {
  if (range.is === 'key') return keyExists(frame, range.key, revision);
  const isInRange = (key: string) =>
    range.is === 'prefix' ? key.startsWith(range.prefix) : compareKeys(key, range.key) >= 0 && compareKeys(key, range.end) < 0;
  const keys = [...frame.changes.keys(), ...frame.initialStore.values.keys()];
  return keys.some((key) => isInRange(key) && keyExists(frame, key, revision));
}
