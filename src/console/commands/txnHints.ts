/** Suggests corrections for lines that `txn` rejects. */
import { utf8Encode } from '../../base/index.ts';
import { callsEtcdctl, isCommandLine } from '../parse/classifyLine.ts';
import { type Lookalike, suspectCharacterIn, toAscii, withAsciiSyntax } from '../parse/lookalikeCharacters.ts';
import { isTxnSketch } from '../parse/txnSketch.ts';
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
/** The prompts of `txn -i`, and other names of its blocks. */
const HEADING =
  /^(?:compares?|comparisons?|(?:success|failure)(?: requests?)?(?: *\(.*\))?|if|then|else|如果|那么|否则)\s*(?::|$)/i;
const COMMENT = /^(?:#|\/\/|\/\*|-- )/;
const EXAMPLE = 'mod("key") > "0"';

/** @param line a line that is not a valid comparison */
export function hintForCompare(line: string): Hint {
  const notInput = hintForNonInput(line);
  if (notInput !== undefined) return notInput;
  if (operationOf(line) !== undefined || callsEtcdctl(line)) return { code: 'txnEmptyLine', before: line };
  const [, target] = /^([\w-]+)\s*\(/.exec(toAscii(line)) ?? [];
  const suggestion = suggestCompare(line);
  const found = lookalikesIn(line, suggestion ?? withAsciiSyntax(line));
  if (found !== '') return { code: 'txnLookalike', found, instead: suggestion ?? EXAMPLE };
  if (target === undefined || VALID_TARGET.test(target)) return { code: 'txnCompare', instead: suggestion ?? EXAMPLE };
  return suggestion === undefined ? { code: 'txnTarget' } : { code: 'meant', line: suggestion };
}

/**
 * The sketch with which a hint opens the txn form. Undefined: it is not about a txn.
 *
 * @param input the lines that the user has typed into `txn`, which the form takes over
 */
export function txnSketchOf(hint: Hint, input: readonly string[] = []): string | undefined {
  const sketch = sketchInHint(hint);
  const lines = input.map((line) => line.trim()).filter((line) => !COMMENT.test(toAscii(line)) && !HEADING.test(toAscii(line)));
  if (sketch === undefined || lines.join('') === '') return sketch;
  return ['txn if', ...lines.map((line, at) => line || (at === lines.indexOf('') ? 'then' : 'else'))].join('\n');
}

function sketchInHint(hint: Hint): string | undefined {
  if (hint.code === 'txnSketch' || hint.code === 'meant') return isTxnSketch(hint.line) ? hint.line : undefined;
  if ((hint.code === 'txnCompare' || hint.code === 'txnLookalike') && hint.instead !== EXAMPLE) return hint.instead;
  return hint.code.startsWith('txn') ? 'txn…' : undefined;
}

/** A heading, a comment or the page's notation, in any block. */
function hintForNonInput(line: string): Hint | undefined {
  const text = toAscii(line);
  if (COMMENT.test(text)) return { code: 'txnComment' };
  if (HEADING.test(text)) return { code: 'txnHeading' };
  return /^(?:txn|if|and|then|else)\b/i.test(text) && isTxnSketch(line) ? { code: 'txnSketch', line } : undefined;
}

/** The visible lookalike characters of a line that its correction no longer has. */
function lookalikesIn(line: string, corrected: string): string {
  return [...new Set(line)].filter((char) => ![char, ' '].includes(toAscii(char)) && !corrected.includes(char)).join(' ');
}

/** Returns the comparison that the line probably intends, or undefined if there is no good guess. */
export function suggestCompare(line: string): string | undefined {
  const [, target = '', key = '', operator = '', value = ''] =
    COMPARE.exec(withAsciiSyntax(line).trim()) ?? COMPARE.exec(toAscii(line).trim()) ?? [];
  const known = lookUp(TARGETS, target.toLowerCase().replace(/[_-]/g, ''));
  const sign = lookUp(OPERATORS, operator);
  if (known === undefined || sign === undefined) return undefined;
  const suggestionText = `${VALID_TARGET.test(target) ? target : known}(${inQuotes(key)}) ${sign} ${inQuotes(value)}`;
  return parseCompare(utf8Encode(suggestionText)).ok ? suggestionText : undefined;
}

/**
 * @param line a line that is not a valid operation
 * @param isLast the line is in the last block
 */
export function hintForOperation(line: string, isLast: boolean): Hint {
  const notInput = hintForNonInput(line);
  if (notInput !== undefined) return notInput;
  if (isNextCommand(line, isLast)) return { code: 'txnEmptyLine', before: line };
  const lookalike = suspectCharacterIn(line);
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

function inQuotes(word: string): string {
  return word.startsWith('"') ? word : `"${word.replace(/^'([^']*)'$/, '$1').replace(/["\\]/g, '\\$&')}"`;
}

function lookUp(table: Readonly<Record<string, string>>, name: string): string | undefined {
  return Object.hasOwn(table, name) ? table[name] : undefined;
}
