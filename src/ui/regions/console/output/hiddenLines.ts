/** Counts the lines that are scrolled out of the scrollback, for the rows at its edges that say so. */
import type { SessionLine } from '../../../../console/index.ts';

/** A line has this much space above and below its glyphs; px. */
const LEADING_PX = 3;

export interface HiddenLines {
  /** Numbers of the rendered lines that are wholly or partly above the view. */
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
  const lines = [...log.querySelectorAll<HTMLElement>('[data-line]:not(.visually-hidden > *)')].map((line) => ({
    number: Number(line.dataset.line),
    box: line.getBoundingClientRect(),
  }));
  const edge = edgeHeight(log);
  const beyond = (insetOf: (box: DOMRect) => number): readonly number[] =>
    lines.some(({ box }) => insetOf(box) < -LEADING_PX)
      ? lines.filter(({ box }) => insetOf(box) < edge - LEADING_PX).map(({ number }) => number)
      : [];
  return { above: beyond(({ top }) => top - view.top), belowCount: beyond(({ bottom }) => view.bottom - bottom).length };
}

export interface CommandHeading {
  /** The command that printed the last hidden line. */
  readonly command: SessionLine | undefined;
  /** Hidden lines of its output. */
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
  return {
    command,
    outputCount: hidden.filter((number) => number > start).length,
    earlierCount: hidden.filter((number) => number < start).length,
  };
}
