/** Finds what the user must know about a session that is behind a tab: its program, how that ended, and its newest output. Pure. */
import { endedLineOf, endlessCommand } from '../../../../console/index.ts';
import { isBlocked, wordsOf } from '../../../core/consoles/consolePanes.ts';
import type { ConsoleTab } from '../../../core/consoles/consoles.ts';
import { unreadError } from '../../../core/consoles/sessionLines.ts';

export interface SessionProgram {
  /** Such as `watch` or `lease keep-alive`. */
  readonly name: string;
  /** Virtual µs. */
  readonly since: number;
  /** Undefined: it is running. `ended`: by the page. */
  readonly end: { readonly outcome: 'failed' | 'ended'; readonly at: number } | undefined;
}

/**
 * The program that blocks the session, or that has ended unexpectedly since the last entered line. A command that exits by itself,
 * such as a put, counts only until the user has seen its error.
 */
export function latestProgram(tab: ConsoleTab): SessionProgram | undefined {
  const { running, finished, lines } = tab.session;
  if (running !== undefined)
    return isBlocked(tab) ? { name: nameOf(running.line), since: running.since, end: undefined } : undefined;
  const last = finished.at(-1);
  const notice = lines.findLast((line) => line.kind === 'echo' || endedLineOf(line) !== undefined);
  const endedLine = notice && endedLineOf(notice);
  // Lines that were carried over from another run have no time.
  if (notice !== undefined && endedLine !== undefined && notice.at > 0)
    return { name: nameOf(endedLine), since: last?.since ?? notice.at, end: { outcome: 'ended', at: notice.at } };
  if (last === undefined || (last.exit.code ?? 0) === 0) return undefined;
  if (endlessCommand(wordsOf(last.line)) === undefined && unreadError(tab) === undefined) return undefined;
  return { name: nameOf(last.line), since: last.since, end: { outcome: 'failed', at: last.until } };
}

export interface UnreadOutput {
  readonly client: number;
  readonly program: SessionProgram;
  /** On one line. */
  readonly text: string;
  /** Virtual µs. */
  readonly at: number;
}

/** The newest watch event or error of these sessions' programs that the user has not seen. */
export function newestUnread(tabs: readonly ConsoleTab[]): UnreadOutput | undefined {
  const outputs = tabs.flatMap((tab) => unreadOutputOf(tab) ?? []);
  return outputs.sort((a, b) => a.at - b.at).at(-1);
}

function unreadOutputOf(tab: ConsoleTab): UnreadOutput | undefined {
  const { client, session, seen } = tab;
  const program = session.nextLine > seen ? latestProgram(tab) : undefined;
  if (program === undefined) return undefined;
  if (program.end !== undefined) {
    const error = unreadError(tab);
    return error === undefined ? undefined : { client, program, text: error, at: program.end.at };
  }
  // Only events have a revision. The other output, such as that of a keep-alive, would repeat without end.
  const events = session.lines.flatMap((line) =>
    line.kind === 'stdout' && line.revision !== undefined && line.number >= seen && line.at >= program.since ? line : [],
  );
  const last = events.at(-1);
  if (last === undefined) return undefined;
  const texts = events.filter(({ revision }) => revision === last.revision).map(({ text }) => text);
  return { client, program, text: texts.join(' ').trim(), at: last.at };
}

/** A pipeline or a loop is named by its first word. */
function nameOf(line: string): string {
  const words = line.trim().split(/\s+/);
  return endlessCommand(wordsOf(line)) ?? words.find((word) => !/^-|=|etcdctl$/.test(word)) ?? 'etcdctl';
}
