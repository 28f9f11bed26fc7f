/** Hints that give the line which was probably meant, for the mistakes that people bring from other tools. */

import { utf8Decode } from '../../base/index.ts';
import type { Hint } from '../program/hints.ts';
import { COMMAND_NAMES, type CommandSpec } from './commandTable.ts';
import { maskQuoted } from './detectExpansions.ts';
import { nearest } from './findCommand.ts';
import type { FlagSpec, ParsedFlags } from './flags.ts';
import { quoteFlag, replacementCommand, replacementFlag } from './legacyCommands.ts';
import { asLiteral } from './placeholders.ts';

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
  ['leases', 'lease list'],
  ['ttl', 'lease timetolive'],
  ['keepalive', 'lease keep-alive'],
  ['keep-alive', 'lease keep-alive'],
  ['campaign', 'elect'],
]);

const LONG_PROGRAMS: readonly string[] = ['etcdctl', 'etcdutl', 'history'];
const SHORT_PROGRAMS: readonly string[] = ['clear', 'curl', 'fault'];

/** Calls of the client libraries, and the command that makes them when it is interrupted. */
const ENDED_COMMANDS: ReadonlyMap<string, 'lock' | 'elect' | 'watch'> = new Map([
  ['unlock', 'lock'],
  ['release', 'lock'],
  ['resign', 'elect'],
  ['unwatch', 'watch'],
]);

/** Each list has names for the same subcommand. A group has at most one of them. */
const SUBCOMMAND_SYNONYMS: readonly (readonly string[])[] = [
  ['timetolive', 'get', 'status', 'ttl', 'info', 'show'],
  ['keep-alive', 'renew', 'refresh'],
  ['grant', 'add', 'save', 'create', 'new'],
  ['revoke', 'remove', 'delete', 'disarm', 'del', 'rm', 'clear'],
  ['list', 'ls'],
  ['passwd', 'password'],
];

/** `--command-timeout` does not end these commands. */
const WITHOUT_TIME_LIMIT = /^(?:lock|elect|watch|make-mirror|lease keep-alive)$/;
/** A command, and a flag for what it takes as an argument. */
const ARGUMENT_AS_FLAG = /^(?:lease grant --ttl|compaction --rev(?:ision)?|lease (?:revoke|timetolive|keep-alive) --(?:id|lease))$/;

/** All that etcdctl and etcdutl 3.7.5 accept beyond 3.6.14. A word without a command applies to all of etcdctl's commands. */
const ADDED_IN_3_7 = ['etcdctl options', 'get --stream', '--auth-jwt-token', 'ETCDCTL_AUTH_JWT_TOKEN', 'etcdutl --timeout'];

/** @param typed the subcommand, flag or variable that `command` does not know */
export function hintForNewer(command: string, typed = ''): Hint | undefined {
  const name = ADDED_IN_3_7.find((each) => each === `${command} ${typed}` || (each === typed && command !== 'etcdutl'));
  return name === undefined ? undefined : { code: 'newerApi', name };
}

/**
 * A command in capitals or by another name, or a misspelled program.
 * @param words the command and its arguments
 */
export function hintForCommand([typed = '', ...rest]: readonly string[]): Hint | undefined {
  const lower = typed.toLowerCase();
  const ended = ENDED_COMMANDS.get(lower);
  if (ended !== undefined) return { code: 'endsByInterrupt', command: ended };
  const command = COMMAND_NAMES.includes(lower) ? lower : (SYNONYMS.get(lower) ?? suggestProgram(lower));
  if (command === undefined || command === typed) return undefined;
  return { code: 'meant', line: command.includes('""') ? command : `${command} ${lineOf(rest)}`.trim() };
}

/** Short names match only with their letters in another order, because two edits lead to unrelated words. */
function suggestProgram(path: string): string | undefined {
  const typed = path.slice(path.lastIndexOf('/') + 1);
  const lettersOf = (name: string): string => [...name].sort().join('');
  const reordered = [...LONG_PROGRAMS, ...SHORT_PROGRAMS].find((name) => lettersOf(name) === lettersOf(typed));
  return reordered ?? nearest(typed, LONG_PROGRAMS);
}

/** A misspelled subcommand, or one by another name. @param words all arguments, including `typed` */
export function hintForSubcommand(group: CommandSpec, words: readonly string[], typed: string): Hint | undefined {
  const names = group.children.map(({ name }) => name);
  const synonyms = SUBCOMMAND_SYNONYMS.find((list) => list.includes(typed.toLowerCase()));
  const meant = synonyms === undefined ? suggestName(typed, names) : names.find((name) => synonyms.includes(name));
  return meant === undefined ? undefined : { code: 'meant', line: lineOf(words.toSpliced(words.indexOf(typed), 1, meant)) };
}

/** The flag or subcommand that is spelled almost like this, or the only one that contains it. */
export function suggestName(typed: string, names: readonly string[]): string | undefined {
  const simplify = (name: string) => name.toLowerCase().replace(/[_-]/g, '').replace('revision', 'rev');
  const wanted = simplify(typed);
  const containing = names.filter((name) => wanted.length > 3 && simplify(name).includes(wanted));
  return names.find((name) => simplify(name) === wanted) ?? (containing.length === 1 ? containing[0] : nearest(typed, names));
}

/**
 * A long flag with one dash, `--version`, `del --recursive`, `lock --timeout`, `lease grant --ttl` or `put --ttl`.
 *
 * @param flags the command's flags
 */
export function hintForFlag(
  command: string,
  words: readonly string[],
  typed: string,
  flags: readonly FlagSpec[],
): Hint | undefined {
  if (command === '' && /^--?v(?:ersion)?$/i.test(typed)) return { code: 'meant', line: 'etcdctl version' };
  if (command === 'del' && replacementFlag(typed, flags) === '--prefix')
    return { code: 'oldApi', typed, today: replacementCommand(['rm', ...words.slice(1)]) };
  const isLong = (word: string) => flags.some(({ name }) => name === /^-([^-=][^=]+)/.exec(word)?.[1]);
  if (isLong(typed)) return { code: 'meant', line: lineOf(words.map((word) => (isLong(word) ? `-${word}` : word))) };
  const flag = typed.replace(/=.*/s, '');
  const at = words.findIndex((word) => word === flag || word.startsWith(`${flag}=`));
  const joined = words[at]?.split('=').slice(1) ?? [];
  if (ARGUMENT_AS_FLAG.test(`${command} ${flag}`)) return { code: 'meant', line: lineOf(words.toSpliced(at, 1, ...joined)) };
  const seconds = secondsIn(joined[0] ?? words[at + 1] ?? '');
  const rest = lineOf(words.toSpliced(at, joined.length === 0 && seconds !== undefined ? 2 : 1));
  if (command === 'put' && /^--?ttl$/.test(flag))
    return { code: 'ttl', seconds: seconds === undefined ? 'SECONDS' : String(Math.ceil(seconds)), put: rest };
  if (WITHOUT_TIME_LIMIT.test(command) && /^--?(?:(?:total-|wait-|lock-)?timeout|wait|deadline|max-time)$/.test(flag))
    return { code: 'noTimeLimit', command, line: `timeout ${seconds || 'SECONDS'} etcdctl ${rest}` };
  return undefined;
}

function secondsIn(duration: string): number | undefined {
  const [, amount, unit] = /^(\d+(?:\.\d+)?)(ms|s|m|h)?$/.exec(duration) ?? [];
  if (amount === undefined) return undefined;
  if (unit === 'ms') return Number(amount) / 1000;
  if (unit === 'm') return Number(amount) * 60;
  if (unit === 'h') return Number(amount) * 3600;
  return Number(amount);
}

/** `put KEY` or `put KEY=VALUE`. */
export function hintForMissingValue(flags: ParsedFlags): Hint {
  const key = utf8Decode(flags.args[0] ?? '');
  const [, name = key, value = 'VALUE'] = /^([^=]+)=(.+)$/s.exec(key) ?? [];
  return { code: 'missingValue', instead: withFlags(putLine(asLiteral(quoteFlag(name)), quoteFlag(value)), flags) };
}

/** The key and the value are already quoted. */
export function putLine(key: string, value: string): string {
  return `put ${[key, value].some((word) => /^['"]?-/.test(word)) ? '-- ' : ''}${key} ${value}`;
}

/** Adds the typed line's flags to its correction, which would otherwise lose its lease, endpoint or user. */
export function withFlags(line: string, { values, lists }: ParsedFlags): string {
  const flags = [...new Set([...values.keys(), ...lists.keys()])].map((name) => {
    const value = lists.get(name)?.join() ?? values.get(name) ?? '';
    return ` ${quoteFlag(value === 'true' ? `--${name}` : `--${name}=${utf8Decode(value)}`)}`;
  });
  const end = maskQuoted(line).search(/ -- |$/);
  return line.slice(0, end) + flags.join('') + line.slice(end);
}

function lineOf(words: readonly string[]): string {
  return words.map((word) => (word === '' ? '""' : quoteFlag(word))).join(' ');
}
