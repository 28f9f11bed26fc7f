/**
 * Reads and writes a figure as text: a row for each log, such as `S1: 1 1 2(x=3)`, and optionally the row `term=4`. Anything
 * ambiguous is refused. A backslash makes the next character part of a name or command.
 */
import { asciiOf, fail, ok, type Result } from '../base/index.ts';
import { type Figure, type FigureError, type FigureErrorCode, MAX_INDEX, MAX_MEMBERS, MAX_TERM } from './types.ts';

/** Text as it was typed, and its `syntax`, of the same length: in ASCII, with escaped characters and commands masked. */
interface Source {
  readonly text: string;
  readonly syntax: string;
}

interface Row {
  readonly name: string;
  readonly terms: number[];
  readonly commands: string[];
}

/** `S1:`, `(a)`, `S1 ` and a word before a tab. Another word needs its colon: in `Server 1 1 2`, the first 1 may be part of the name. */
const NAME = /^(?:[^:]*:|\(_*\)|\p{L}+\d+(?=[\s,]|$)|\p{L}[^\t,]*(?=\t)|\p{L}+(?=,))/u;
/** In `1 1 2: 3` or `S1 1 S2: 1`, the text before the colon is more likely entries than a name. */
const ENTRIES_IN_NAME = /(?:^|[\s,])\d+[\s,(]+[^\s:]/;
const CURRENT_TERM = /^(?:(?:current ?)?term|(?:当前)?任期)(?!\p{L})\s*[:=]?\s*/iu;
const INDEX_HEADING = /^(?:(?:log )?index(?:es)?|(?:日志)?索引)(?!\p{L})\s*:?/iu;

export function parseFigure(text: string): Result<Figure, FigureError> {
  const source = trim({ text, syntax: syntaxOf(text) });
  if (source.text === '') return fail({ code: 'noRows', row: 1 });
  const rows: Row[] = [];
  let term: number | undefined;
  for (const [i, line] of split(source, /\r\n|[\n\r\u2028\u2029/]/g)
    .map(trim)
    .entries()) {
    const refuse = (code: FigureErrorCode, part = line.text) => fail({ code, row: i + 1, text: part });
    const termLabel = CURRENT_TERM.exec(line.syntax)?.[0];
    if (termLabel !== undefined) {
      const value = termOf(line.syntax.slice(termLabel.length));
      if (value === undefined || term !== undefined) return refuse('badCurrentTerm');
      term = value;
    } else if (!isIndexHeading(line)) {
      const row = parseRow(line);
      if (!row.ok) return refuse(...row.error);
      if (rows.push(row.value) > MAX_MEMBERS) return refuse('tooManyMembers');
    }
  }
  if (rows.length === 0) return fail({ code: 'noRows', row: 1 });
  // A spreadsheet's heading of indexes, with an empty corner cell, must not become a log.
  const hasEmptyCorner = /^\ufeff?[\r\n]*\t/.test(text) && rows[0]?.name === '' && rows.some((row) => row.name !== '');
  if (hasEmptyCorner) return fail({ code: 'missingEntry', row: 1 });
  return ok({
    logs: rows.map((row) => row.terms),
    ...(term !== undefined && { term }),
    ...(rows.some((row) => row.name !== '') && { names: rows.map((row) => row.name) }),
    ...(rows.some((row) => row.commands.some((command) => command !== '')) && { commands: rows.map((row) => row.commands) }),
  });
}

export function formatFigure({ logs, names, commands, term }: Figure): string {
  const rows = logs.map((log, member) => {
    const entries = log.map((entryTerm, i) => {
      const command = escapeText(commands?.[member]?.[i] ?? '', '\\()');
      return command === '' ? `${entryTerm}` : `${entryTerm}(${command})`;
    });
    const typed = names?.[member] ?? '';
    const name = escapeText(typed, /\d[\s,]/.test(syntaxOf(escapeText(typed, '\\()'))) ? '\\():/ ,\t' : '\\():/');
    const isKeyword = CURRENT_TERM.test(syntaxOf(name)) || INDEX_HEADING.test(syntaxOf(name));
    return `${isKeyword ? '\\' : ''}${name}${name === '' ? '' : ': '}${entries.join(' ') || '-'}`;
  });
  return (term === undefined ? rows : [...rows, `term=${term}`]).join('\n');
}

function parseRow(line: Source): Result<Row, [code: FigureErrorCode, text?: string]> {
  if (line.text === '') return fail(['emptyRow']);
  if (/\((?!_*\))/.test(line.syntax)) return fail(['unclosedCommand']);
  const label = NAME.exec(line.syntax)?.[0] ?? '';
  if (ENTRIES_IN_NAME.test(label) || (label.startsWith('(') && /^.[^\p{L}]*\p{N}/u.test(line.text.slice(0, label.length))))
    return fail(['notATerm', line.text.slice(0, label.length)]);
  let name = trim(slice(line, 0, label.length - (label.endsWith(':') ? 1 : 0)));
  if (/^\(_*\)$/.test(name.syntax)) name = slice(name, 1, -1);
  let body = trim(slice(line, label.length));
  if (label !== '' && body.syntax.startsWith(',')) body = trim(slice(body, 1));
  if (/^\[.*\]$/.test(body.syntax)) body = trim(slice(body, 1, -1));
  // Spreadsheets pad short rows with empty cells or dashes.
  const cells = split(body, /[^\S\t]*[,\t][^\S\t]*|\s+(?![\s(,])/g);
  const isBlank = (cell: Source) => /^-*$/.test(cell.syntax);
  cells.length = cells.map(isBlank).lastIndexOf(false) + 1;
  if (cells.length > MAX_INDEX) return fail(['tooManyEntries']);
  const row: Row = { name: unescapeText(name.text), terms: [], commands: [] };
  for (const cell of cells) {
    if (isBlank(cell)) return fail(['missingEntry']);
    const [, digits = '', command] = /^(\d+)\s*(\(_*\))?$/.exec(cell.syntax) ?? [];
    const term = termOf(digits);
    if (term === undefined) return fail(['notATerm', cell.text]);
    row.terms.push(term);
    row.commands.push(command === undefined ? '' : unescapeText(cell.text.slice(1 - command.length, -1).trim()));
  }
  return ok(row);
}

/** Whether the row is a heading such as `index: 1 2 3`. */
function isIndexHeading({ syntax }: Source): boolean {
  const label = INDEX_HEADING.exec(syntax)?.[0];
  return label !== undefined && (syntax.slice(label.length).match(/[^\s,]+/g) ?? []).every((cell, i) => cell === `${i + 1}`);
}

function termOf(digits: string): number | undefined {
  const term = Number(digits);
  return /^\d+$/.test(digits) && term >= 1 && term <= MAX_TERM ? term : undefined;
}

function syntaxOf(text: string): string {
  const ascii = text.replace(/[^ -~]/g, (character) => {
    const replacement = asciiOf(character);
    // A superscript or circled digit must not become part of a term.
    return replacement.length > 1 || (/\d/.test(replacement) && !/[０-９]/.test(character)) ? character : replacement;
  });
  return ascii
    .replace(/\\[\s\S]/g, '__')
    .replace(/\((?:[^()\n\r]|\([^()\n\r]*\))*\)/g, (command) => `(${'_'.repeat(command.length - 2)})`);
}

function escapeText(text: string, special: string): string {
  return [...text].map((character) => (`${special}\n\r`.includes(asciiOf(character)) ? `\\${character}` : character)).join('');
}

function unescapeText(text: string): string {
  return text.replace(/[\\＼﹨]([\s\S])/g, '$1');
}

function slice({ text, syntax }: Source, start: number, end?: number): Source {
  return { text: text.slice(start, end), syntax: syntax.slice(start, end) };
}

function trim(source: Source): Source {
  return slice(source, source.syntax.length - source.syntax.trimStart().length, source.syntax.trimEnd().length);
}

function split(source: Source, separator: RegExp): Source[] {
  const parts: Source[] = [];
  let start = 0;
  for (const match of source.syntax.matchAll(separator)) {
    parts.push(slice(source, start, match.index));
    start = match.index + match[0].length;
  }
  return [...parts, slice(source, start)];
}
