/** Decides which lines of a scrollback are at full strength. The others belong to an earlier command or demo, and are quiet. */
import { isUnknownOutcomeHint, type SessionLine, settledIndexOf } from '../../../../console/index.ts';
import { type Frame, isCurrent, isLatest, lateOutcomeAt } from '../../../../view/index.ts';

export interface CommandsInView {
  /** The number of a command that waits for a response or for input. It stays current however long that takes. */
  readonly waiting: number | undefined;
  /** The number of a command that the view rests on, such as the one that has failed in a paste. */
  readonly subject: number | undefined;
}

/**
 * The numbers of the lines at full strength: what the latest command has printed during the current demo, a hint that has news, and
 * the commands of those lines.
 */
export function currentLinesOf(frame: Frame, lines: readonly SessionLine[], { waiting, subject }: CommandsInView): Set<number> {
  // A blank line starts no command.
  const latest = lines.findLast((line) => line.kind !== 'echo' || line.text.trim() !== '')?.command;
  const startedAt = lines.find(({ command }) => command === latest)?.at ?? 0;
  const current = lines.filter((line) => {
    const isRecent = (line.command === latest || line.command === subject) && isCurrent(frame, line.at);
    return isRecent || line.command === waiting || hasNews(frame, line, startedAt);
  });
  const commands = new Set(current.map(({ command }) => command));
  const echoes = lines.filter(({ kind, command }) => kind === 'echo' && commands.has(command));
  return new Set([...current, ...echoes].map(({ number }) => number));
}

/** Whether the line is a hint that has gained its write's outcome since `since`, and the user has not acted since then. */
function hasNews(frame: Frame, line: SessionLine, since: number): boolean {
  if (line.kind !== 'hint' || !isUnknownOutcomeHint(line.hint) || settledIndexOf(frame, line.hint) === undefined) return false;
  const at = lateOutcomeAt(frame, line.hint.open.call);
  return at !== undefined && at > since && isLatest(frame, at);
}
