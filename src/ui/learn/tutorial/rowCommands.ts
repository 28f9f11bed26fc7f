/**
 * Derives the progress through a row's commands from the consoles, so that typed commands count and a reload loses nothing. Pure.
 */
import { canAnyCommit, type Frame, leaderWithQuorum, logEnd, type MemberFrame, modelOf, reaches } from '../../../view/index.ts';
import { isBlocked } from '../../core/consoles/consolePanes.ts';
import type { ConsoleTab } from '../../core/consoles/consoles.ts';

export interface RowProgress {
  readonly lines: readonly string[];
  /** How many lines have been entered, from the first. */
  readonly enteredCount: number;
  /** The lines whose latest run ended with an error. */
  readonly failed: readonly string[];
  /** A command that exits by itself is still running. */
  readonly isBusy: boolean;
}

export function progressOf(tabs: readonly ConsoleTab[], commands: readonly string[] = []): RowProgress {
  const output = tabs.flatMap(({ session }) => session.lines);
  const leases = output.flatMap((line) => (line.kind === 'stdout' && /^lease (\w+) granted/.exec(line.text)?.[1]) || []);
  const lines = commands.map((line) => line.replace('<ID>', leases.at(-1) ?? '<ID>'));
  const unmatched = tabs.flatMap(({ session }) => session.history.flatMap((entry) => entry.split('\n').map(normalize)));
  let enteredCount = 0;
  for (const line of lines) {
    const at = unmatched.indexOf(normalize(line));
    if (at === -1) break;
    unmatched.splice(at, 1);
    enteredCount++;
  }
  const finished = tabs.flatMap(({ session }) => session.finished).toSorted((a, b) => a.until - b.until);
  const failed = lines.filter((line) => finished.findLast((each) => normalize(each.line) === normalize(line))?.exit.code);
  return { lines, enteredCount, failed, isBusy: tabs.some((tab) => tab.session.running !== undefined && !isBlocked(tab)) };
}

/**
 * Whether nothing is left to watch: no lease runs down, and the leader's entries are applied wherever they can be, or none can be
 * elected.
 */
export function isSettled(frame: Frame): boolean {
  const leader = leaderWithQuorum(frame);
  if (leader === undefined) return canAnyCommit(modelOf(frame)) === 'no';
  const hasCaughtUp = (member: MemberFrame) => member.appliedIndex >= logEnd(leader.log) || !reaches(frame, leader, member);
  return frame.leases.length === 0 && frame.members.every(hasCaughtUp);
}

/** Ignores the program's name, quotes, spacing and the `=` of a flag. */
function normalize(line: string): string {
  return line
    .replace(/^.*?etcdctl |["']/g, '')
    .replace(/[\s=]+/g, ' ')
    .trim();
}
