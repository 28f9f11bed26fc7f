/**
 * Decides which rows are members by comparing them with each other. A row that could be read in two ways refuses the whole text.
 */
import { ok, type Result } from '../base/index.ts';
import { countsUp, type Heading, refuse, type TypedLog } from './readRow.ts';
import { hasRole, isUsualName, namesNoMember, namesSeveralMembers, patternOf } from './rowWords.ts';
import type { TextRow } from './splitRows.ts';
import { normalize } from './textSource.ts';
import { type FigureError, type FigureErrorCode, MAX_MEMBERS } from './types.ts';

interface Table {
  /** With the decoration. */
  readonly rows: readonly TextRow[];
  readonly logs: readonly TypedLog[];
  readonly heading: Heading | undefined;
}

/** Each check is true if a row may be something other than one member's log. The first to be true names the cause. */
const CHECKS: readonly (readonly [FigureErrorCode, (log: TypedLog, table: Table) => boolean])[] = [
  ['severalMembers', mayBeSeveralMembers],
  ['notAMember', (log) => namesNoMember(log.name)],
  ['ambiguousHeading', mayBeIndexes],
  ['loneName', mayBeTitle],
  ['notAMember', mayBeVariable],
  ['notAMember', mayBeTotal],
  ['indexedEntries', mayHaveIndexes],
  ['unnamedRow', mayBelongToAnother],
  ['numberedMembers', mayBeginWithNumber],
  ['commentedRow', (log, { logs }) => log.isComment && logs.some(({ isComment }) => !isComment)],
  ['repeatedName', repeatsName],
];

export function findMembers(typed: Table): Result<readonly TypedLog[], FigureError> {
  const table = withoutMarkdownHeading(withoutTitle(typed));
  const { rows, logs } = table;
  for (const [i, log] of logs.entries()) {
    if (i === MAX_MEMBERS) return refuse(log, 'tooManyMembers');
    const code = isDeclared(log) ? undefined : CHECKS.find(([, check]) => check(log, table))?.[0];
    if (code !== undefined) return refuse(log, code);
  }
  const gap = logs.every(isNamed) ? undefined : rows.find((row) => mayBeEmptyLog(row, table));
  return gap === undefined ? ok(logs) : refuse(gap, gap.type === 'blank' ? 'emptyRow' : 'ambiguousRule');
}

/** Drops a numbered title, such as `Case 1:`. */
function withoutTitle(table: Table): Table {
  const [first, ...logs] = table.logs;
  if (first === undefined || logs.length === 0 || !isLoneName(first) || !first.hasColon || isDeclared(first)) return table;
  const pattern = patternOf(first.name);
  const isTitle =
    pattern.includes('#') && !isUsualName(first.name) && logs.every((log) => isLoneName(log) || patternOf(log.name) !== pattern);
  return isTitle ? { ...table, logs } : table;
}

/** In a table with a rule below every row, the first row is no heading. */
function withoutMarkdownHeading(table: Table): Table {
  const [first, ...logs] = table.logs;
  if (first === undefined || first.terms.length === 0 || !countsUp(first.terms, 1) || isUsualName(first.name)) return table;
  const isRuled = logs.slice(0, -1).some((log) => rowBelow(log, table)?.type === 'rule');
  if (table.heading !== undefined || isRuled || rowBelow(first, table)?.type !== 'markdownRule') return table;
  return { ...table, logs, heading: { width: first.terms.length, hasCorner: isNamed(first) || first.indent > 0 } };
}

/** A row that begins with a backslash, or with a colon and no name, is a log whatever it looks like. */
function isDeclared({ source }: TypedLog): boolean {
  return /^[\\:]/.test(normalize(source.text));
}

function isNamed({ name }: TypedLog): boolean {
  return name.text !== '';
}

function isLoneName(log: TypedLog): boolean {
  return isNamed(log) && /^[\s,]*$/.test(log.body.syntax);
}

function rowBelow({ number }: TextRow, { rows }: Table): TextRow | undefined {
  return rows[number];
}

function isIndented(log: TypedLog, { logs }: Table): boolean {
  return log.indent > 1 + Math.min(...logs.map(({ indent }) => indent));
}

/** Whether the name is unusual, and the two or more other rows have the usual names of members. */
function isOutsideSeries(log: TypedLog, { logs }: Table): boolean {
  const pattern = patternOf(log.name);
  const isInSeries = (other: TypedLog) => isUsualName(other.name) && patternOf(other.name) !== pattern;
  return logs.length > 2 && isNamed(log) && !isUsualName(log.name) && logs.every((other) => other === log || isInSeries(other));
}

/** In `S2/S3: 1 1`, the slash has split the name. */
function mayBeSeveralMembers(log: TypedLog, table: Table): boolean {
  return namesSeveralMembers(log.name) || (isLoneName(log) && !log.hasColon && rowBelow(log, table)?.line === log.line);
}

/** Consecutive numbers above or below the logs. A row among unnamed logs is a log, unless the layout sets it apart. */
function mayBeIndexes(log: TypedLog, table: Table): boolean {
  const { logs } = table;
  const isFirst = log === logs[0];
  const isCounting = countsUp(log.terms) && (log.terms.length > 1 || (isFirst && log.terms[0] === 1));
  if (!isCounting || logs.length === 1 || log.commands.some((command) => command !== '')) return false;
  const below = rowBelow(log, table)?.type;
  const isAboveRule = isFirst && table.heading === undefined && below !== 'content' && below !== 'blank';
  if (isNamed(log)) {
    if (isUsualName(log.name) || logs.some((other) => other !== log && isSameSeries(log, other))) return false;
    return (isFirst && !log.hasColon) || (log.terms.length > 1 && (isAboveRule || isOutsideSeries(log, table)));
  }
  if (isFirst) return isAboveRule || isIndented(log, table) || logs.slice(1, 2).some(isNamed);
  return (
    log === logs.at(-1) && logs.every((other) => other === log || isNamed(other) || countsUp(other.terms)) && logs.some(isNamed)
  );
}

function isSameSeries(a: TypedLog, b: TypedLog): boolean {
  return /[#@]/.test(patternOf(a.name)) && patternOf(a.name) === patternOf(b.name);
}

/** One number, or numbers that decrease, after an unusual name. */
function mayBeVariable(log: TypedLog, table: Table): boolean {
  const { terms } = log;
  return (terms.length === 1 || terms.some((term, i) => term < (terms[i - 1] ?? 0))) && isOutsideSeries(log, table);
}

/** A spreadsheet's sums of the columns, below named logs. */
function mayBeTotal(log: TypedLog, { logs }: Table): boolean {
  const above = logs.slice(0, -1);
  if (log !== logs.at(-1) || log.hasColon || log.terms.length < 2 || isUsualName(log.name) || !above.every(isNamed)) return false;
  const isSum = (total: number, i: number) => total === above.reduce((sum, { terms }) => sum + (terms[i] ?? 0), 0);
  return above.filter(({ terms }) => terms.length > 0).length > 1 && log.terms.every(isSum);
}

/** A name without entries or a dash is an empty log only if it fits the other names, and its entries cannot be on the next line. */
function mayBeTitle(log: TypedLog, { logs }: Table): boolean {
  if (!isLoneName(log)) return false;
  const next = logs[logs.indexOf(log) + 1];
  if (next !== undefined && !isNamed(next)) return true;
  const others = logs.filter((other) => !isLoneName(other));
  if (others.length === 0) return !isUsualName(log.name);
  const isPadded = /[\t,]$/.test(log.source.syntax) && log !== logs[0];
  if (isPadded && (isUsualName(log.name) || !others.some(({ name }) => isUsualName(name)))) return false;
  return !others.some((other) => isSameSeries(log, other));
}

/** `S1: 2/1 2/2` and `S1: 1(t2) 2(t2)` give an index with each term. */
function mayHaveIndexes(log: TypedLog, { logs }: Table): boolean {
  const [first, ...rest] = logs.filter(({ line }) => line === log.line);
  if (log === first && log.terms.length === 1 && rest.at(-1)?.terms.length === 1 && !rest.some(isNamed)) {
    const hasPairs = rest.length > 1 && rest.slice(0, -1).every(({ terms }) => terms.length === 2);
    return isNamed(log) || (hasPairs && logs.some(({ line }) => line !== log.line));
  }
  const isIndexed = ({ terms, commands }: TypedLog) =>
    countsUp(terms) && commands.every((command) => /^(?:t|term|任期) *[:=]? *\d+(?:$|[\s,;:])/i.test(normalize(command)));
  return log.terms.length > 0 && logs.every(isIndexed);
}

/** The rest of a wrapped row, a total or a dashed line among named rows, or a row of a table whose first cell is empty. */
function mayBelongToAnother(log: TypedLog, table: Table): boolean {
  if (isNamed(log)) return false;
  const hasNames = table.logs.some(isNamed);
  if (log.terms.length === 0) return hasNames && /-.+-|_/.test(log.body.syntax);
  return isIndented(log, table) && (hasNames || log.body.syntax.includes('\t'));
}

/** Below a heading, the first cell of each unnamed row may be a member's number. */
function mayBeginWithNumber(log: TypedLog, { logs, heading }: Table): boolean {
  if (heading === undefined || isNamed(log)) return false;
  const isNumbered = logs.length > 1 && countsUp(logs.map(({ terms }) => terms[0] ?? Number.NaN));
  const isWider = logs.some(({ terms }) => terms.length > heading.width);
  return heading.hasCorner ? isNumbered || isWider : isNumbered && isWider;
}

/** Several rows may be called `follower`. */
function repeatsName(log: TypedLog, { logs }: Table): boolean {
  const isRole = hasRole(log.name) && !/[#@]/.test(patternOf(log.name));
  return isNamed(log) && !isRole && logs.some(({ name, number }) => number < log.number && name.text === log.name.text);
}

/** Without names, a blank line between logs, or dashes beside them, may stand for a member. */
function mayBeEmptyLog({ type, number }: TextRow, { rows, logs }: Table): boolean {
  const isBelowLog = logs.some((log) => log.number < number);
  if (type === 'dashes') return isBelowLog || rows.every((row) => row.number >= number || row.type !== 'content');
  return type === 'blank' && isBelowLog && logs.some((log) => log.number > number);
}
