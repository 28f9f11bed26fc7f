/** Turns the lines that a command has printed into one string for a screen reader. Long output is summarized. Pure. */
import { correctedLines, isLogOrProgressLine, type SessionLine } from '../../../../console/index.ts';
import { formatHint, type Messages } from '../../../../i18n/index.ts';
import { joinSentences } from '../../../core/announcer/announcer.ts';
import { groupTables, readTable, type TableLine } from '../output/outputTables.ts';

/** Output of more characters than this is summarized. It takes a voice about ten seconds. */
const MAX_LENGTH = 240;
/** A summary quotes this many characters of the output's start. */
const QUOTED_LENGTH = 80;

/** Errors and hints follow the standard output, and are never shortened. @param typed the command line */
export function describeOutput(messages: Messages, lines: readonly SessionLine[], typed: string): string {
  const groups = groupTables(lines.filter(({ kind }) => kind === 'stdout'));
  const tables = groups.filter((group) => Array.isArray(group));
  const plainLines = groups.filter((group): group is SessionLine => !Array.isArray(group));
  const notes = new Set(lines.map((line) => noteOf(messages, line, typed)));
  return joinSentences([...describeTables(messages, tables), describeLines(messages, plainLines), ...notes]);
}

function describeTables({ announcements }: Messages, tables: readonly TableLine[][]): readonly string[] {
  const [first] = tables;
  if (first === undefined) return [];
  const { headings, rows } = readTable(first);
  const rowTexts = rows.map((cells) => cells.flatMap((cell, i) => (cell === '' ? [] : `${headings[i]} ${cell}`)).join(', '));
  const isShort = tables.length === 1 && rows.length > 0 && rowTexts.join('').length <= MAX_LENGTH;
  if (isShort) return rowTexts;
  const summary = tables.length === 1 ? announcements.table(rows.length, headings.length) : announcements.tables(tables.length);
  return [summary, announcements.readInConsole];
}

function describeLines({ announcements }: Messages, lines: readonly SessionLine[]): string {
  const texts = lines.flatMap((line) => ('text' in line && line.text.trim() !== '' ? line.text.trim() : []));
  const whole = texts.join(', ');
  if (whole.length <= MAX_LENGTH) return whole;
  const start = [...whole.slice(0, 2 * QUOTED_LENGTH)].slice(0, QUOTED_LENGTH).join('');
  return joinSentences([announcements.longOutput(texts.length, start), announcements.readInConsole]);
}

function noteOf(messages: Messages, line: SessionLine, typed: string): string {
  if (line.kind === 'stderr') return isLogOrProgressLine(line.text) ? '' : line.text;
  if (line.kind === 'said') return line.text;
  if (line.kind === 'hint') return formatHint(messages, line.hint, correctedLines(typed, line.hint));
  return line.kind === 'exit' && line.exit.signal === 'SIGINT' ? messages.announcements.interrupted : '';
}
