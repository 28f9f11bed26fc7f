/** Suggests corrections for lines that `txn` rejects. */
import { utf8Encode } from '../../base/index.ts';
import { callsEtcdctl, isCommandLine } from '../parse/classifyLine.ts';
import { type Lookalike, lookalikeIn } from '../parse/lookalikeCharacters.ts';
import type { Hint } from '../program/hints.ts';
import { parseCompare } from './txnParser.ts';

/** Comparison targets by their common spellings, in lower case and without underscores. */
const TARGETS: Readonly<Record<string, string>> = {
  ver: 'version',
  version: 'version',
  c: 'create',
  create: 'create',
  createrevision: 'create',
  createrev: 'create',
  created: 'create',
  createindex: 'create',
  m: 'mod',
  mod: 'mod',
  modify: 'mod',
  modified: 'mod',
  revision: 'mod',
  rev: 'mod',
  modrevision: 'mod',
  modrev: 'mod',
  val: 'value',
  value: 'value',
};
/** The spellings that etcdctl accepts. */
const VALID_TARGET = /^(?:ver|version|c|create|m|mod|val|value)$/;
const OPERATORS: Readonly<Record<string, string>> = {
  '=': '=',
  '==': '=',
  '===': '=',
  '!=': '!=',
  '<>': '!=',
  '>': '>',
  '<': '<',
};
/** The three operations by their common synonyms. */
const OPERATIONS: Readonly<Record<string, string>> = {
  put: 'put',
  set: 'put',
  get: 'get',
  read: 'get',
  range: 'get',
  del: 'del',
  delete: 'del',
  rm: 'del',
  remove: 'del',
};
/** A quoted or bare word. */
const WORD = `("(?:[^"\\\\]|\\\\.)*"|'[^']*'|[^\\s"'()]+)`;
const COMPARE = new RegExp(`^([\\w-]+)\\s*\\(\\s*${WORD}\\s*\\)\\s*([=!<>]+)\\s*${WORD}$`);
const EXAMPLE = 'mod("key") > "0"';

/** @param line a line that is not a valid comparison */
export function hintForCompare(line: string): Hint {
  if (operationOf(line) !== undefined || callsEtcdctl(line)) return { code: 'txnEmptyLine', before: line };
  const [, target] = /^([\w-]+)\s*\(/.exec(toAscii(line)) ?? [];
  const suggestion = suggestCompare(line);
  if (target === undefined || VALID_TARGET.test(target)) return { code: 'txnCompare', instead: suggestion ?? EXAMPLE };
  return suggestion === undefined ? { code: 'txnTarget' } : { code: 'meant', line: suggestion };
}

/** Returns the comparison that the line probably intends, or undefined if there is no good guess. */
export function suggestCompare(line: string): string | undefined {
  const [, target = '', key = '', operator = '', value = ''] = COMPARE.exec(toAscii(line)) ?? [];
  const [known, sign] = [lookUp(TARGETS, target.toLowerCase().replace(/[_-]/g, '')), lookUp(OPERATORS, operator)];
  if (known === undefined || sign === undefined) return undefined;
  const suggestionText = `${VALID_TARGET.test(target) ? target : known}(${inQuotes(key)}) ${sign} ${inQuotes(value)}`;
  return parseCompare(utf8Encode(suggestionText)).ok ? suggestionText : undefined;
}

/** @param line a line that is not a valid operation @param isLast the line is in the last block */
export function hintForOperation(line: string, isLast: boolean): Hint {
  if (isNextCommand(line, isLast)) return { code: 'txnEmptyLine', before: line };
  const lookalike = lookalikeIn(line);
  if (lookalike !== undefined) return lookalikeHint(lookalike);
  const suggestionText = operationOf(line);
  return {
    code: 'txnOperation',
    instead: suggestionText === undefined || suggestionText === line || !/\s/.test(suggestionText) ? undefined : suggestionText,
  };
}

/** Whether a line was meant to run after the transaction. Some users also prefix operations inside it with `etcdctl`. */
function isNextCommand(line: string, isLast: boolean): boolean {
  if (operationOf(line) !== undefined) return isLast && callsEtcdctl(line);
  return isCommandLine(line) && suggestCompare(line) === undefined;
}

export function lookalikeHint(lookalike: Lookalike): Hint {
  return { code: 'lookalike', ...lookalike };
}

/** Rewrites a line with etcdctl's name for its operation; undefined if it does not start with an operation. */
function operationOf(line: string): string | undefined {
  const [, name = '', rest = ''] = /^(?:etcdctl\s+)?([A-Za-z]+)(?=\s|$)([\s\S]*)$/.exec(line) ?? [];
  const known = lookUp(OPERATIONS, name.toLowerCase());
  return known === undefined ? undefined : known + rest;
}

function toAscii(line: string): string {
  return line
    .replace(/[“”„‟〝〞]/g, '"')
    .replace(/[‘’‚‛]/g, "'")
    .replace(/[\uff01-\uff5e]/g, (full) => String.fromCharCode(full.charCodeAt(0) - 0xfee0))
    .replace(/[\u00a0\u3000]/g, ' ')
    .trim();
}

function inQuotes(word: string): string {
  return word.startsWith('"') ? word : `"${word.replace(/^'([^']*)'$/, '$1').replace(/["\\]/g, '\\$&')}"`;
}

function lookUp(table: Readonly<Record<string, string>>, name: string): string | undefined {
  return Object.hasOwn(table, name) ? table[name] : undefined;
}
