/**
 * Builds the hints of `get`, `del` and `watch` about the keys that they name: a prefix without `--prefix`, a pattern, or two keys
 * that form a range. Each guess at the intended line states its keys, so that `checkGuesses` can look them up in the frame.
 */

import { keyBytes, keyText } from '../../base/index.ts';
import type { RangeRequest, RangeResponse } from '../../engine/server/api/index.ts';
import type { RequestedRange } from '../../view/index.ts';
import type { ParsedFlags } from '../parse/flags.ts';
import { type KeyPattern, patternIn } from '../parse/keyPatterns.ts';
import { asLiteral } from '../parse/placeholders.ts';
import { withFlags } from '../parse/suggestCommands.ts';
import { shellWord } from '../print/etcdctlCommand.ts';
import type { Hint, KeyAdvice, KeyGuess } from '../program/hints.ts';
import { compareKeys } from '../program/keyGuesses.ts';

/** The revision of a store that has never been written to. */
const FIRST_REVISION = 1;

/** A command line, with only the arguments that name keys. */
export interface KeyedLine {
  readonly name: 'get' | 'del' | 'watch';
  readonly args: ParsedFlags['args'];
  readonly flags: ParsedFlags;
  readonly isPrefix: boolean;
  readonly isFromKey: boolean;
  /** The program that a watch runs for each event. */
  readonly exec?: ParsedFlags['args'];
}

/** Explains why `get` printed nothing. */
export function hintForEmptyResult(command: KeyedLine, request: RangeRequest, { count, header }: RangeResponse): Hint {
  const { revision, serializable } = request;
  const range = rangeOf(command);
  const isNew = revision === 0 && header.revision <= FIRST_REVISION;
  const { pattern, guesses } = adviceFor(command, range);
  // The frame cannot tell what a stale member would find.
  const advice = { pattern, guesses: isNew || serializable ? [] : guesses };
  if (range.is === 'key' && revision === 0 && !serializable && !isNew && count === 0)
    return { code: 'noSuchKey', key: range.key, ...advice };
  return {
    code: 'nothingFound',
    range: isNew ? { is: 'all' } : range,
    revision,
    isFiltered: count > 0,
    isOwnStore: serializable,
    ...advice,
  };
}

/** For a `del` that has deleted nothing, and for a new watch. Both are usually intended, so see `isNeedless`. */
export function hintForKeys(command: KeyedLine): Hint {
  const range = rangeOf(command);
  return { code: command.name === 'watch' ? 'watchedKeys' : 'nothingDeleted', range, ...adviceFor(command, range) };
}

function rangeOf({ args, isPrefix, isFromKey }: KeyedLine): RequestedRange {
  const [key = '', end] = args.map(keyText);
  if (key === '' && (isPrefix || isFromKey)) return { is: 'all' };
  if (isPrefix) return { is: 'prefix', prefix: key };
  if (isFromKey || end === '\0') return { is: 'from', key };
  if (end === undefined || end === '') return { is: 'key', key };
  return { is: compareKeys(key, end) < 0 ? 'range' : 'backwards', key, end };
}

function adviceFor(command: KeyedLine, range: RequestedRange): Required<KeyAdvice> {
  if (range.is === 'range' || range.is === 'backwards') return { pattern: undefined, guesses: guessesForRange(command, range) };
  if (range.is === 'all' || range.is === 'from') return { pattern: undefined, guesses: [] };
  const text = range.is === 'key' ? range.key : range.prefix;
  const pattern = patternIn(text);
  if (pattern !== undefined) return { pattern: pattern.syntax, guesses: guessesForPattern(command, pattern) };
  if (range.is === 'prefix') return { pattern: undefined, guesses: [] };
  const isFolder = text === '' || /[/:]$/.test(text);
  return { pattern: undefined, guesses: guessPrefix(command, text, isFolder, isFolder) };
}

function guessesForPattern(command: KeyedLine, { start, means }: KeyPattern): readonly KeyGuess[] {
  if (means !== 'key') return guessPrefix(command, start, true, means === 'prefix');
  return start === '' ? [] : guess(command, { is: 'key', key: start }, true);
}

/** @param isExact the prefix has just the keys that were meant. Otherwise a `del` is replaced by a list of its keys */
function guessPrefix(command: KeyedLine, prefix: string, isLikely: boolean, isExact: boolean): readonly KeyGuess[] {
  if (command.name !== 'del' || isExact) return guess(command, { is: 'prefix', prefix }, isLikely);
  const values = new Map([...command.flags.values].filter(([name]) => name !== 'prev-kv' && name !== 'range'));
  const flags = { ...command.flags, values: values.set('keys-only', 'true') };
  return guess({ ...command, name: 'get', flags }, { is: 'prefix', prefix }, isLikely);
}

/** Two separate keys, or else the range with its ends in order. */
function guessesForRange(command: KeyedLine, { is, key, end }: Extract<RequestedRange, { end: string }>): readonly KeyGuess[] {
  if (is === 'range') return guess(command, { is: 'key', key: end }, false);
  const isWatch = command.name === 'watch';
  const keys = [...new Set([key, end])].flatMap((each) => guess(command, { is: 'key', key: each }, isWatch));
  if (key === end || command.name === 'del') return keys;
  return [...keys, ...guess(command, { is: 'range', key: end, end: key }, isWatch)];
}

/** Writes the command again for other keys, with its other flags. Empty if it cannot be written. */
function guess({ name, flags, exec = [] }: KeyedLine, range: KeyGuess['range'], isOffered: boolean): readonly KeyGuess[] {
  const keys = range.is === 'prefix' ? [range.prefix] : [range.key, ...(range.is === 'range' ? [range.end] : [])];
  // Such a key needs `--` before it, which a watch reads as the start of its program.
  if (keys.some((key) => key.startsWith('-'))) return [];
  const words = [name, ...keys.map(quoteKey), ...(range.is === 'prefix' ? ['--prefix'] : [])];
  const values = new Map([...flags.values].filter(([flag]) => flag !== 'prefix'));
  const program = exec.length === 0 ? [] : ['--', ...exec.map(keyText).map(quoteKey)];
  return [{ line: [withFlags(words.join(' '), { ...flags, values }), ...program].join(' '), range, isOffered }];
}

function quoteKey(key: string): string {
  if (key === '') return '""';
  return /^[\p{L}\p{N}/_.-]+$/u.test(key) ? asLiteral(key) : asLiteral(shellWord(keyBytes(key)));
}
