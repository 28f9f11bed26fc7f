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
const CURRENT_TERM = /^(?:(?:current[ _-]?)?term|(?:当前)?任期)(?!\p{L})\s*[:=]?\s*/iu;
const INDEX_HEADING = /^(?:(?:log )?(?:index(?:es)?|indices|idx)|(?:日志)?索引|下标|序号)(?!\p{L})\s*:?/iu;
/** The start of a row that is surely a log: a name with a colon, or one such as `S1`, `a` or `(a)`. */
const MEMBER_LABEL = /^(?:[^:]*:|\(|\p{L}[^\t,]*\d *[\t,]|\p{L}+\d|[a-z](?!\p{L}))/iu;
/** Without entries or a dash, a first row with another name is more likely a title, such as `Logs:`. */
const MEMBER_NAME = /^(?:\(?\p{L}\)?|.*\p{N}|节点.)$/u;
const TABLE_RULE = /^\|(?: *:?-+:? *\|)+(?: *:?-+:?)?$/;

export function parseFigure(text: string): Result<Figure, FigureError> {
  const syntax = syntaxOf(text);
  if (syntax.trim() === '') return fail({ code: 'noRows', row: 1 });
  // A spreadsheet's empty row consists of tabs, and must not vanish like a blank line.
  const lines = split(trim({ text, syntax }, syntax.replaceAll('\t', '_')), /\r\n|[\n\r\u2028\u2029/]/g).map((line) => trim(line));
  // The second line of a Markdown table. Further down, dashes are an empty log.
  const tableRule = lines.findIndex(({ syntax }) => syntax.startsWith('|')) + 1;
  const isTableRule = (i: number) => i === tableRule && TABLE_RULE.test(lines[i]?.syntax ?? '');
  const rows: Row[] = [];
  let term: number | undefined;
  let possibleHeading: number | undefined;
  for (const [i, typed] of lines.entries()) {
    if (isTableRule(i)) continue;
    const line = withoutPipes(typed);
    const refuse = (code: FigureErrorCode, part = line.text) => fail({ code, row: i + 1, text: part });
    const termLabel = CURRENT_TERM.exec(line.syntax)?.[0];
    const indexLabel = INDEX_HEADING.exec(line.syntax)?.[0];
    if (termLabel !== undefined) {
      const value = termOf(line.syntax.slice(termLabel.length));
      if (value === undefined || term !== undefined) return refuse('badCurrentTerm');
      term = value;
    } else if (indexLabel !== undefined) {
      if (!countsFromOne(line.syntax.slice(indexLabel.length).match(/[^\s,]+/g) ?? [])) return refuse('badHeading');
    } else {
      const row = parseRow(line);
      if (!row.ok) return refuse(...row.error);
      const { name, terms } = row.value;
      if (rows.length === 0 && line.syntax.endsWith(':') && !MEMBER_NAME.test(name)) return refuse('ambiguousHeading');
      if (rows.length === 0 && terms.length > 0 && countsFromOne(terms) && !MEMBER_LABEL.test(line.syntax)) {
        if (isTableRule(i + 1)) continue;
        possibleHeading = i + 1;
      }
      if (rows.push(row.value) > MAX_MEMBERS) return refuse('tooManyMembers');
    }
  }
  if (rows.length === 0) return fail({ code: 'noRows', row: 1 });
  // Above named logs, `1 2 3` or `Server,1,2,3` may be a heading of indexes.
  if (possibleHeading !== undefined && rows[1]?.name) return fail({ code: 'ambiguousHeading', row: possibleHeading });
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
    const name = escapeText(typed, /\d[\s,]/.test(syntaxOf(escapeText(typed, '\\()'))) ? '\\():/| ,\t' : '\\():/|');
    const needsColon = name !== '' || (member === 0 && Boolean(names?.[1]) && log.length > 0 && countsFromOne(log));
    const isKeyword = CURRENT_TERM.test(syntaxOf(name)) || INDEX_HEADING.test(syntaxOf(name));
    return `${isKeyword ? '\\' : ''}${name}${needsColon ? ': ' : ''}${entries.join(' ') || '-'}`;
  });
  return (term === undefined ? rows : [...rows, `term=${term}`]).join('\n');
}

function parseRow(line: Source): Result<Row, [code: FigureErrorCode, text?: string]> {
  if (/^[\s,]*$/.test(line.syntax)) return fail(['emptyRow']);
  if (/\((?!_*\))/.test(line.syntax)) return fail(['unclosedCommand']);
  const label = NAME.exec(line.syntax)?.[0] ?? '';
  if (ENTRIES_IN_NAME.test(label) || (label.startsWith('(') && /^.[^\p{L}]*\p{N}/u.test(line.text.slice(0, label.length))))
    return fail(['notATerm', line.text.slice(0, label.length)]);
  let name = trim(slice(line, 0, label.length - (label.endsWith(':') ? 1 : 0)));
  if (/^\(_*\)$/.test(name.syntax)) name = slice(name, 1, -1);
  let body = slice(line, label.length);
  if (!label.endsWith(':') && /^ *\t *\t\s*\d/.test(body.syntax)) return fail(['missingEntry']);
  body = trim(body);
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

/** Turns a row of a Markdown table into one of a spreadsheet. */
function withoutPipes(line: Source): Source {
  return line.syntax.startsWith('|') ? trim({ text: line.text, syntax: line.syntax.replaceAll('|', '\t') }) : line;
}

function countsFromOne(cells: readonly (string | number)[]): boolean {
  return cells.every((cell, i) => `${cell}` === `${i + 1}`);
}

function termOf(digits: string): number | undefined {
  const term = Number(digits);
  // With leading zeros, `1,001` would be two entries of term 1.
  return /^[1-9]\d*$/.test(digits) && term <= MAX_TERM ? term : undefined;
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

/** @param pattern the text whose white space decides, of the same length */
function trim(source: Source, pattern = source.syntax): Source {
  return slice(source, pattern.length - pattern.trimStart().length, pattern.trimEnd().length);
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
