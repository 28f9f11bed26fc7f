/** Queries over the lines of a console session. */
import { isLogOrProgressLine, type SessionLine, type SessionState } from '../../../console/index.ts';
import type { ConsoleTab } from './consoleState.ts';

/** Whether the line is an error message. Stderr also has blank lines, progress bars and the client's log. */
export function isErrorLine(line: SessionLine): boolean {
  return line.kind === 'stderr' && line.text !== '' && !isLogOrProgressLine(line.text);
}

/** The latest command's last line on stderr, if the user has not seen it. */
export function unreadError({ session, seen }: ConsoleTab): string | undefined {
  const command = session.lines.at(-1)?.command;
  const error = session.lines.findLast(isErrorLine);
  return error?.kind === 'stderr' && error.command === command && error.number >= seen ? error.text : undefined;
}

/** Ordinal of the member that the session was connected to at a line. */
export function memberAtLine(tab: ConsoleTab, line: number): number {
  return tab.asked.findLast((each) => each.fromLine <= line)?.member ?? tab.member;
}

/** Numbers of the lines that a command read from stdin, which are shown without a prompt. Blank lines start no command. */
export function linesReadByCommands(lines: readonly SessionLine[]): ReadonlySet<number> {
  const begun = new Set<number>();
  const read = new Set<number>();
  for (const line of lines) {
    if (line.kind !== 'echo') continue;
    if (begun.has(line.command)) read.add(line.number);
    else if (line.text.trim() !== '') begun.add(line.command);
  }
  return read;
}

/** '' if the command has several lines. */
export function typedLineOf(lines: readonly SessionLine[], command: number): string {
  const [echo, other] = lines.filter((line) => line.command === command && line.kind === 'echo' && line.text.trim() !== '');
  return echo?.kind === 'echo' && other === undefined ? echo.text : '';
}

/** When the session last printed a line or ended a command, up to `time`; µs. Its scrollback is the same at both times. */
export function lastOutputAt({ lines, finished }: SessionState, time: number): number {
  const times = [...lines.map(({ at }) => at), ...finished.map(({ until }) => until)];
  return times.reduce((last, at) => (at <= time ? Math.max(last, at) : last), 0);
}
