/** Reads one row by itself: the current term, a labelled heading, or a name with entries. */
import { fail, ok, type Result } from '../base/index.ts';
import { CURRENT_TERM, EMPTY_LOG, INDEX_LABEL, REMARK } from './rowWords.ts';
import type { TextRow } from './splitRows.ts';
import { normalize, overwrite, type Source, slice, sourceOf, split, trim } from './textSource.ts';
import { type FigureError, type FigureErrorCode, MAX_INDEX, MAX_TERM } from './types.ts';

/** A row that has the form of a log. The other rows decide whether it is one. */
export interface TypedLog extends TextRow {
  readonly name: Source;
  readonly hasColon: boolean;
  /** The text after the name. */
  readonly body: Source;
  readonly isUnknown: boolean;
  readonly terms: readonly number[];
  /** As typed, with their backslashes. */
  readonly commands: readonly string[];
}

export interface Heading {
  readonly width: number;
  /** Whether it begins with a cell above the names. */
  readonly hasCorner: boolean;
}

export type RowContent = { readonly term: number } | { readonly heading: Heading } | { readonly log: TypedLog };

/**
 * `S1:`, `S1 = [`, `(a)`, `S1 `, `S1 (leader) ` and a word before a tab or comma. Another word needs its colon: in `Server 1 1 2`,
 * the first 1 may be part of the name. `T1 T2` is two entries.
 */
const NAME =
  /^(?:[^:]*:|[^=]+=(?= *[[{])|\p{L}+\d+ *=|\(_*\)|(?!t\d+[\s,]+t\d)(?:\p{L}+\d+(?: \(_*\)(?=[\s,]+\S))?(?=[\s,]|$)|\p{L}[^\t,]*(?=\t)|\p{L}+(?: \d+(?=,\S))?(?=,)))/iu;
/** In `1 1 2: 3` or `S1 1 S2: 1`, the text before the colon is more likely entries than a name. */
const ENTRIES_IN_NAME = /(?:^|[\s,])\d+[\s,]+[^\s:=]/;
/** One number between two words, as in `Node 2 after the crash`, is part of the name. */
const NUMBER_IN_NAME = /(?<=\p{L}{2} +)\d+(?=,? +(?:- +)?(?:\p{L}{2,}|的)(?![\p{L}\d]))/gu;

export function refuse({ number, source }: TextRow, code: FigureErrorCode, part = source): Result<never, FigureError> {
  return fail({ code, row: number, text: trim(part).text });
}

export function countsUp(numbers: readonly number[], first = numbers[0] ?? 0): boolean {
  return numbers.every((number, i) => number === first + i);
}

export function readRow(row: TextRow): Result<RowContent, FigureError> {
  const { syntax } = row.source;
  const termLabel = CURRENT_TERM.exec(syntax)?.[0];
  if (termLabel !== undefined) {
    const term = termOf(syntax.slice(termLabel.length).replace(/^,|[\s,]+$/g, ''));
    return term === undefined ? refuse(row, 'badCurrentTerm') : ok({ term });
  }
  const indexLabel = INDEX_LABEL.exec(syntax)?.[0];
  if (indexLabel !== undefined) {
    const indexes = syntax.slice(indexLabel.length).match(/[^\s,:=[\]]+/g) ?? [];
    if (!countsUp(indexes.map(Number), 1)) return refuse(row, 'badHeading');
    return ok({ heading: { width: indexes.length, hasCorner: !syntax.includes(':') } });
  }
  const log = readLog(row);
  return log.ok ? ok({ log: log.value }) : log;
}

function readLog(row: TextRow): Result<TypedLog, FigureError> {
  const { source } = row;
  if (/^[\s,]*$/.test(source.syntax)) return refuse(row, 'emptyRow');
  if (/\((?!_*\))/.test(source.syntax)) return refuse(row, 'unclosedCommand');
  const label = slice(source, 0, isEmptyLog(trim(source)) ? 0 : (NAME.exec(source.syntax)?.[0].length ?? 0));
  if (
    ENTRIES_IN_NAME.test(label.syntax.replace(/\(_*\)/g, '').replace(NUMBER_IN_NAME, '')) ||
    /^\([^\p{L}]*\p{N}/u.test(normalize(label.text))
  )
    return refuse(row, 'notATerm', label);
  const hasColon = /[:=]$/.test(label.syntax);
  let name = trim(hasColon ? slice(label, 0, -1) : label);
  if (/^\(_*\)$/.test(name.syntax)) name = sourceOf(name.text.slice(1, -1));
  const rest = slice(source, label.text.length);
  if (!hasColon && /^ *\t *\t\s*t?\d/i.test(rest.syntax)) return refuse(row, 'missingEntry');
  const body = trim(label.text === '' ? rest : overwrite(rest, /^\s*,/));

  const typed = cellsOf(body);
  const isUnknown = typed.length === 1 && typed[0]?.syntax === '?';
  const cells = isUnknown ? [] : typed;
  if (cells.length > MAX_INDEX) return refuse(row, 'tooManyEntries');
  // `T2` is a term only if the row has no bare numbers.
  const entry = /^t/i.test(cells[0]?.syntax ?? '') ? /^t(\d+)(\s*)(\(_*\))?$/i : /^(\d+)(\s*)(\(_*\))?$/;
  const terms: number[] = [];
  const commands: string[] = [];
  for (const cell of cells) {
    if (isPadding(cell)) return refuse(row, 'missingEntry');
    const [, digits = '', space, mask] = entry.exec(cell.syntax) ?? [];
    const term = termOf(digits);
    const command = mask === undefined ? '' : cell.text.slice(1 - mask.length, -1).trim();
    if (term === undefined || (space && REMARK.test(command))) return refuse(row, 'notATerm', cell);
    terms.push(term);
    commands.push(command);
  }
  return ok({ ...row, name, hasColon, body, isUnknown, terms, commands });
}

/** Without the empty cells or dashes with which spreadsheets pad short rows. */
function cellsOf(body: Source): Source[] {
  if (isEmptyLog(body)) return [];
  const isBracketed = /^(?:\[[^[\]]*\]|\{[^{}]*\}|(?:\[ *t?\d+(?:\(_*\))? *\] *)+)$/i.test(body.syntax);
  const cells = split(isBracketed ? trim(overwrite(body, /[[\]{}]/g)) : body, /[^\S\t]*[,\t][^\S\t]*|\s+(?![\s(,])/g);
  return cells.slice(0, cells.map(isPadding).lastIndexOf(false) + 1);
}

function isEmptyLog({ text }: Source): boolean {
  return EMPTY_LOG.test(normalize(text));
}

function isPadding({ text }: Source): boolean {
  return /^[-_]*$/.test(normalize(text));
}

function termOf(digits: string): number | undefined {
  const term = Number(digits);
  // With leading zeros, `1,001` would be two entries of term 1.
  return /^[1-9]\d*$/.test(digits) && term <= MAX_TERM ? term : undefined;
}
