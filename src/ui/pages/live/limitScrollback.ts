/** Limits how much console output the live page renders, because a real cluster's values can be very large. */
import type { SessionLine } from '../../../console/index.ts';
import { formatSize } from '../../core/format/formatSize.ts';

const MAX_SCROLLBACK_CHARS = 2_000_000;

/** The newest lines that fit in `maxChars`. A single line that exceeds it is truncated and followed by its size. */
export function limitScrollback(lines: readonly SessionLine[], maxChars = MAX_SCROLLBACK_CHARS): readonly SessionLine[] {
  let remaining = maxChars;
  let from = lines.length;
  while (from > 0 && remaining > 0) {
    from--;
    remaining -= lengthOf(lines[from]);
  }
  const shown = lines.slice(remaining < 0 && from < lines.length - 1 ? from + 1 : from);
  return shown.map((line) => (lengthOf(line) > maxChars && 'data' in line ? truncate(line, maxChars) : line));
}

function lengthOf(line: SessionLine | undefined): number {
  return line !== undefined && 'text' in line ? line.text.length : 0;
}

function truncate<L extends { readonly text: string; readonly data: string }>(line: L, maxChars: number): L {
  return { ...line, text: `${line.text.slice(0, maxChars)}… (${formatSize(line.data.length)})` };
}
