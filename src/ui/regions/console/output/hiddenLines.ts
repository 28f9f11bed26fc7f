/** Counts the lines that are scrolled out of the scrollback, for the rows at its edges that say so. */
import type { SessionLine } from '../../../../console/index.ts';

/** A line has this much space above and below its glyphs; px. */
const LEADING_PX = 3;

export interface HiddenLines {
  /** Numbers of the rendered lines that are wholly or partly above the view. A multi-line command has one for each of its lines. */
  readonly above: readonly number[];
  readonly belowCount: number;
}

export const NO_HIDDEN_LINES: HiddenLines = { above: [], belowCount: 0 };

/** The height of a row at the scrollback's edge, which covers the lines under it; px. */
export function edgeHeight(log: HTMLElement): number {
  return Number.parseFloat(getComputedStyle(log).scrollPaddingTop) || 0;
}

export function measureHiddenLines(log: HTMLElement): HiddenLines {
  if (log.scrollHeight <= log.clientHeight) return NO_HIDDEN_LINES;
  const view = log.getBoundingClientRect();
  const lines = [...log.querySelectorAll<HTMLElement>('[data-line]:not(.visually-hidden > *)')].flatMap(rowsOf);
  const edge = edgeHeight(log);
  const beyond = (insetOf: (row: Row) => number): readonly number[] =>
    lines.some((row) => insetOf(row) < -LEADING_PX)
      ? lines.filter((row) => insetOf(row) < edge - LEADING_PX).map(({ number }) => number)
      : [];
  return { above: beyond(({ top }) => top - view.top), belowCount: beyond(({ bottom }) => view.bottom - bottom).length };
}

interface Row {
  readonly number: number;
  readonly top: number;
  readonly bottom: number;
}

/** A multi-line command is one element. Its lines are taken to be equally high, but those of a txn flow like one. */
function rowsOf(line: HTMLElement): readonly Row[] {
  const { top, height } = line.getBoundingClientRect();
  const count = line.dataset.kind === 'echo' && line.dataset.form !== 'txn' ? line.textContent.split('\n').length : 1;
  const offset = (row: number): number => top + (height * row) / count;
  return Array.from({ length: count }, (_, row) => ({
    number: Number(line.dataset.line),
    top: offset(row),
    bottom: offset(row + 1),
  }));
}

export interface CommandHeading {
  /** The command that printed the last hidden line. */
  readonly command: SessionLine | undefined;
  /** Hidden lines of its input and output. */
  readonly outputCount: number;
  /** Lines before it. */
  readonly earlierCount: number;
}

/** @param hidden numbers of the lines above the view, in order */
export function headingOf(lines: readonly SessionLine[], hidden: readonly number[]): CommandHeading {
  const last = lines.findLast(({ number }) => number === hidden.at(-1));
  const own = lines.filter(({ command }) => command === last?.command);
  const command = own.find((line) => line.kind === 'echo' && line.text.trim() !== '');
  const start = command?.number ?? Number.POSITIVE_INFINITY;
  const headingAt = hidden.indexOf(start);
  return {
    command,
    outputCount: hidden.filter((number, at) => number >= start && at !== headingAt).length,
    earlierCount: hidden.filter((number) => number < start).length,
  };
}
