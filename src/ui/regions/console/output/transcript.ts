/** Turns a session's lines into those that a console shows. */
import { revealedByHint, type SessionLine } from '../../../../console/index.ts';
import type { Reveals } from '../../../core/arrangement/disclose.ts';

/** The first line of the usage, which etcdctl prints after an error in a flag. */
const USAGE_START = 'NAME:';

/** An exit line is shown only after Ctrl-C. A hint stands directly below its error, and not after a screenful of usage. */
export function transcriptOf(lines: readonly SessionLine[]): readonly SessionLine[] {
  const shown: SessionLine[] = [];
  let usageIndex: number | undefined;
  for (const line of lines) {
    if (line.kind === 'exit' && line.exit.signal !== 'SIGINT') continue;
    if (line.kind === 'echo') usageIndex = undefined;
    if (line.kind === 'stdout' && line.text === USAGE_START && shown.at(-1)?.kind === 'stderr') usageIndex = shown.length;
    if (usageIndex !== undefined && isHintLine(line)) {
      shown.splice(usageIndex, 0, line);
      usageIndex = undefined;
    } else shown.push(line);
  }
  return shown;
}

/** A file or a link has only the texts of its hints. */
export function isHintLine({ kind }: SessionLine): boolean {
  return kind === 'hint' || kind === 'said';
}

/**
 * A file or a link has only the texts of its hints, so any of those may be a diagnosis.
 * @param notice the one other text of that kind
 */
export function revealedBy(line: SessionLine, notice: string): Reveals {
  if (line.kind === 'said') return line.text === notice ? 'nothing' : 'diagnoses';
  return line.kind === 'hint' ? revealedByHint(line.hint) : 'nothing';
}
