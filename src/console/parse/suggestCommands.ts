/** Hints that give the line which was probably meant, for the mistakes that people bring from other tools. */
import type { Hint } from '../program/hints.ts';
import { COMMAND_NAMES } from './commandTable.ts';
import { quoteFlag, replacementCommand, replacementFlag } from './legacyCommands.ts';

/** The names of etcdctl's commands in other key-value stores and shells. */
const SYNONYMS: ReadonlyMap<string, string> = new Map([
  ['delete', 'del'],
  ['remove', 'del'],
  ['add', 'put'],
  ['insert', 'put'],
  ['write', 'put'],
  ['members', 'member list'],
  ['status', 'endpoint status'],
  ['health', 'endpoint health'],
  ['keys', 'get "" --prefix --keys-only'],
  ['list', 'get "" --prefix --keys-only'],
]);

/** A command in capitals, or by another name. @param words the command and its arguments */
export function hintForCommand([typed = '', ...rest]: readonly string[]): Hint | undefined {
  const lower = typed.toLowerCase();
  const command = COMMAND_NAMES.includes(lower) ? lower : SYNONYMS.get(lower);
  if (command === undefined || command === typed) return undefined;
  return { code: 'meant', line: command.includes('""') ? command : `${command} ${lineOf(rest)}`.trim() };
}

/**
 * A long flag with one dash, `--version`, `del --recursive` or `put --ttl`.
 *
 * @param flags the names of the command's flags
 */
export function hintForFlag(command: string, words: readonly string[], typed: string, flags: readonly string[]): Hint | undefined {
  if (command === '' && /^--?v(?:ersion)?$/i.test(typed)) return { code: 'meant', line: 'etcdctl version' };
  if (command === 'del' && replacementFlag(typed) === '--prefix')
    return { code: 'oldApi', typed, today: replacementCommand(['rm', ...words.slice(1)]) };
  const isLong = (word: string) => flags.includes(/^-([^-=][^=]+)/.exec(word)?.[1] ?? '');
  if (isLong(typed)) return { code: 'meant', line: lineOf(words.map((word) => (isLong(word) ? `-${word}` : word))) };
  const at = words.findIndex((word) => /^--?ttl(?:=|$)/.test(word));
  if (command !== 'put' || at < 0) return undefined;
  const joined = words[at]?.split('=')[1];
  const seconds = /^(\d+)s?$/.exec(joined ?? words[at + 1] ?? '')?.[1];
  const put = lineOf(words.toSpliced(at, joined === undefined && seconds !== undefined ? 2 : 1));
  return { code: 'ttl', seconds: seconds ?? 'SECONDS', put };
}

/** `put KEY` or `put KEY=VALUE`. */
export function hintForMissingValue(key: string): Hint {
  const [, name, value] = /^([^=]+)=(.+)$/s.exec(key) ?? [];
  return { code: 'missingValue', instead: lineOf(['put', name ?? key, value ?? 'VALUE']) };
}

function lineOf(words: readonly string[]): string {
  return words.map(quoteFlag).join(' ');
}
