/**
 * Emits one hint for a line with text that only looks like syntax, when its command starts waiting on a stream or input, or exits.
 */

import { hasHistoryExpansion, imePunctuationIn, withShellComment } from '../parse/foreignSyntax.ts';
import { suspectCharacterIn } from '../parse/lookalikeCharacters.ts';
import type { Hint } from '../program/hints.ts';
import type { ProgramIo } from '../program/programIo.ts';

/** Hints that are suppressed because the lookalike is their real cause. */
const SUPERSEDED_HINTS: ReadonlySet<Hint['code']> = new Set<Hint['code']>([
  'unknownCommand',
  'unknownFlag',
  'dashValue',
  'meant',
  'missingValue',
  'usage',
  'leaseId',
  'unclosedQuote',
  'notHere',
  'oldApi',
  'dropped',
  'noSuchKey',
  'nothingFound',
  'nothingDeleted',
  'watchedKeys',
]);

/** `fault` reads full-width characters as ASCII, so they need no hint if it succeeds. */
const FAULT_LINE = /^\s*fault\s/;

/** Wraps `io` if the line contains a lookalike. @param line the line as typed */
export function withLookalikeHint(line: string, io: ProgramIo): ProgramIo {
  const cause = hintForLookalike(line);
  if (cause === undefined) return io;
  let isEmitted = false;
  const emitOnce = (): void => {
    if (!isEmitted) io.hint(cause);
    isEmitted = true;
  };
  return {
    ...io,
    hint: (hint) => {
      if (!SUPERSEDED_HINTS.has(hint.code)) io.hint(hint);
    },
    waiting: (waiting) => {
      if (waiting?.for === 'stream' || waiting?.for === 'input') emitOnce();
      io.waiting?.(waiting);
    },
    exited: (exit) => {
      if (exit.code !== 0 || !FAULT_LINE.test(line)) emitOnce();
      io.exited(exit);
    },
  };
}

function hintForLookalike(line: string): Hint | undefined {
  const commented = withShellComment(line);
  if (commented !== undefined) return { code: 'foreignComment', line: commented };
  if (hasHistoryExpansion(line)) return { code: 'historyExpansion' };
  const lookalike = suspectCharacterIn(line) ?? imePunctuationIn(line);
  return lookalike === undefined ? undefined : { code: 'lookalike', ...lookalike };
}
