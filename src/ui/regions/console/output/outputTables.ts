/**
 * Finds etcdctl's tables among the scrollback's lines, and reads their columns from the text, which is all that a saved run has.
 */
import type { SessionLine } from '../../../../console/index.ts';
import { lineFormat } from './ScrollbackLine.tsx';

export type TableLine = Extract<SessionLine, { readonly kind: 'stdout' | 'stderr' }>;

const STATUS_COLUMNS: readonly string[] = ['ENDPOINT', 'IS LEADER', 'RAFT TERM', 'RAFT INDEX', 'DB SIZE'];
export const ERRORS_COLUMN = 'ERRORS';
/** The column that an operator needs after an error. It takes the place of RAFT TERM, so that the summary still fits a phone. */
const COLUMNS_BY_ERROR = [
  ['NOSPACE', 'QUOTA'],
  ['no leader', 'RAFT APPLIED INDEX'],
] as const;

export interface StatusRow {
  /** Number of its first line. */
  readonly line: number;
  /** In the order of the summary's `columns`. */
  readonly cells: readonly string[];
  readonly isLeader: boolean;
  readonly errors: string;
}

export interface StatusSummary {
  readonly headingLine: number;
  readonly columns: readonly string[];
  readonly rows: readonly StatusRow[];
  readonly hasErrors: boolean;
  readonly omittedColumnCount: number;
}

const isBorder = ({ text }: TableLine): boolean => text.startsWith('+');

/** Replaces the lines of each table with an array of them. A table ends with its third border. */
export function groupTables(lines: readonly SessionLine[]): readonly (SessionLine | TableLine[])[] {
  const groups: (SessionLine | TableLine[])[] = [];
  for (const line of lines) {
    const last = groups.at(-1);
    if (line.kind !== 'stdout' || lineFormat(line) !== 'table') groups.push(line);
    else if (Array.isArray(last) && last.filter(isBorder).length < 3) last.push(line);
    else groups.push([line]);
  }
  return groups;
}

/** The main columns of `endpoint status`. Undefined: it is another table, or a pipe has removed its headings. */
export function summarizeStatus(lines: readonly TableLine[]): StatusSummary | undefined {
  const [head, ...body] = lines.filter((line) => !isBorder(line));
  if (head === undefined) return undefined;
  const headings = cellsOf(head);
  if (!STATUS_COLUMNS.every((name) => headings.includes(name))) return undefined;
  const allErrors = body.map((line) => cellsOf(line)[headings.indexOf(ERRORS_COLUMN)]).join(' ');
  const [, needed] = COLUMNS_BY_ERROR.find(([error, name]) => allErrors.includes(error) && headings.includes(name)) ?? [];
  const columns = needed === undefined ? STATUS_COLUMNS : [...STATUS_COLUMNS.filter((name) => name !== 'RAFT TERM'), needed];
  const rows: StatusRow[] = [];
  for (const line of body) {
    const cells = cellsOf(line);
    const cell = (name: string): string => cells[headings.indexOf(name)] ?? '';
    const errors = cell(ERRORS_COLUMN);
    // etcdctl wraps a long error onto lines without an endpoint.
    const continued = cell('ENDPOINT') === '' ? rows.pop() : undefined;
    if (continued) rows.push({ ...continued, errors: `${continued.errors} ${errors}`.trim() });
    else rows.push({ line: line.number, cells: columns.map(cell), isLeader: cell('IS LEADER') === 'true', errors });
  }
  const hasErrors = rows.some(({ errors }) => errors !== '');
  return {
    headingLine: head.number,
    columns,
    rows,
    hasErrors,
    omittedColumnCount: headings.length - columns.length - Number(hasErrors),
  };
}

export function readTable(lines: readonly TableLine[]): {
  readonly headings: readonly string[];
  readonly rows: readonly (readonly string[])[];
} {
  const [headings = [], ...rows] = lines.filter((line) => !isBorder(line)).map(cellsOf);
  // etcdctl wraps a long cell onto lines whose first cell is empty.
  return { headings, rows: rows.filter(([first]) => first !== '') };
}

function cellsOf({ text }: TableLine): readonly string[] {
  return text
    .split('|')
    .slice(1, -1)
    .map((cell) => cell.trim());
}

/** Counts the columns of a table's line that begin before the character `from`, and those that end after `to`. */
export function columnsOutside(text: string, from: number, to: number): { readonly left: number; readonly right: number } {
  const edges = [...text.matchAll(text.startsWith('+') ? /\+/g : /\|/g)].map(({ index }) => index);
  return {
    left: edges.slice(0, -1).filter((edge) => edge < from).length,
    right: edges.slice(1).filter((edge) => edge >= to).length,
  };
}
