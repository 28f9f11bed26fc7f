/**
 * Reads and writes a figure as text: a row for each log, such as `S1: 1 1 2(x=3)` or `?`, and optionally the row `term=4`. Anything
 * ambiguous is refused. A backslash makes the next character part of a name or command.
 */
import { fail, ok, type Result } from '../base/index.ts';
import { findMembers } from './findMembers.ts';
import { type Heading, readRow, refuse, type TypedLog } from './readRow.ts';
import { splitRows } from './splitRows.ts';
import { escapeText, unescapeText } from './textSource.ts';
import type { Figure, FigureError } from './types.ts';

export function parseFigure(text: string): Result<Figure, FigureError> {
  const rows = text.trim() === '' ? [] : splitRows(text);
  const logs: TypedLog[] = [];
  let term: number | undefined;
  let heading: Heading | undefined;
  for (const row of rows.filter(({ type }) => type === 'content')) {
    const content = readRow(row);
    if (!content.ok) return content;
    if ('log' in content.value) logs.push(content.value.log);
    else if ('heading' in content.value) heading = content.value.heading;
    else if (term === undefined) term = content.value.term;
    else return refuse(row, 'badCurrentTerm');
  }
  const members = findMembers({ rows, logs, heading });
  if (!members.ok) return members;
  if (members.value.length === 0) return fail({ code: 'noRows', row: 1 });
  const names = members.value.map(({ name }) => unescapeText(name.text));
  const commands = members.value.map((member) => member.commands.map(unescapeText));
  const unknown = members.value.map(({ isUnknown }) => isUnknown);
  return ok({
    logs: members.value.map(({ terms }) => terms),
    ...(unknown.includes(true) && { unknown }),
    ...(term !== undefined && { term }),
    ...(names.some((name) => name !== '') && { names }),
    ...(commands.flat().some((command) => command !== '') && { commands }),
  });
}

/** If the plain text would be refused or read otherwise, each row is declared a log by a leading backslash or colon. */
export function formatFigure(figure: Figure): string {
  const plain = formatRows(figure, false);
  const read = parseFigure(plain);
  const isFaithful = read.ok ? formatRows(read.value, false) === plain : read.error.code.startsWith('tooMany');
  return isFaithful ? plain : formatRows(figure, true);
}

function formatRows({ logs, unknown, names, commands, term }: Figure, declaresLogs: boolean): string {
  const rows = logs.map((log, member) => {
    const entries = log.map((entryTerm, i) => {
      const command = escapeText(commands?.[member]?.[i] ?? '', '\\()');
      return command === '' ? `${entryTerm}` : `${entryTerm}(${command})`;
    });
    const name = escapeText(names?.[member] ?? '', declaresLogs ? '\\():/|;"*`_ ,\t' : '\\():/|');
    const prefix = declaresLogs && /^[^\\]/.test(name) ? '\\' : '';
    return `${prefix}${name}${declaresLogs || name !== '' ? ': ' : ''}${entries.join(' ') || (unknown?.[member] ? '?' : '-')}`;
  });
  return (term === undefined ? rows : [...rows, `term=${term}`]).join('\n');
}
