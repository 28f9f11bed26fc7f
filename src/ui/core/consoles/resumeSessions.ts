/** Continues the programs of stored sessions after a branch or a reload, and reports those that cannot be continued. */
import {
  endedLineOf,
  endRunningCommand,
  linesOfRunningJobs,
  type SessionLine,
  type SessionState,
  type Shell,
} from '../../../console/index.ts';
import type { Run } from '../../../workers/index.ts';
import { withShellNotice } from './carriedSessions.ts';
import type { Consoles, ConsoleTab } from './consoleState.ts';
import { endedProgramsOf } from './endedPrograms.ts';

export function resumeSessions(run: Run, stored: readonly ConsoleTab[], { shell }: Consoles, shellResetText: () => string): void {
  const sessions = stored.flatMap((tab) => {
    const own = shell(tab.client);
    if (own === undefined) return [];
    resumeCommand(run, tab, own, shellResetText);
    endJobs(run, tab, own);
    return { client: tab.client, lines: own.state().lines };
  });
  publishEndedPrograms(run, sessions);
}

/** The command runs again, and gets the responses that it had. A script cannot, and neither can a command that has read input. */
function resumeCommand(run: Run, tab: ConsoleTab, shell: Shell, shellResetText: () => string): void {
  const { running, queue, lines } = tab.session;
  if ((running ?? queue[0]) === undefined) return;
  // A run file does not say when the command started.
  const isRepeated = run.resume(tab.client, running?.calls ?? [], shell.resume, running?.since || undefined);
  if (running === undefined) return;
  if (!isRepeated || shell.isBusy()) {
    shell.replaceSession(withShellNotice(endRunningCommand(tab.session, run.live()), tab, shellResetText));
    return;
  }
  // A run file has no lines of the command either.
  const isCleared = running.since > 0 && !lines.some(({ kind, command }) => kind === 'echo' && command === running.command);
  if (isCleared) {
    shell.replaceSession(withoutClearedOutput(withShellNotice(tab.session, tab, shellResetText), shell.state(), run.openAt));
    return;
  }
  // Resuming replaces the command's lines, so its `notRun` hints are added again.
  for (const line of lines.filter(({ command }) => command === running.command))
    if (line.kind === 'hint' && line.hint.code === 'notRun') shell.reportNotRun(line.hint.commands);
}

/** The stored lines, followed by those that the resumed command has printed since the time `storedAt`. */
function withoutClearedOutput(stored: SessionState, resumed: SessionState, storedAt: number): SessionState {
  const knownUntil = Math.max(storedAt - 1, stored.running?.since ?? 0, stored.lines.at(-1)?.at ?? 0);
  const newer = resumed.lines.filter(({ at }) => at > knownUntil).map((line, i) => ({ ...line, number: stored.nextLine + i }));
  return { ...resumed, lines: [...stored.lines, ...newer], nextLine: stored.nextLine + newer.length };
}

/** Background jobs ended with the old shell. Their open calls, such as a watch, would stay on the stage. */
function endJobs(run: Run, { client, session }: ConsoleTab, shell: Shell): void {
  const lines = linesOfRunningJobs(session.lines);
  if (lines.length === 0) return;
  for (const line of lines) shell.reportEnded(line);
  const resumed = new Set(session.running?.calls);
  for (const { id, ...call } of run.latestFrame().calls)
    if (call.client === client && call.state === 'open' && !resumed.has(id)) run.act({ type: 'cancel', call: id });
}

/** Reads the ended programs from the consoles' hints, which are stored with the run. */
function publishEndedPrograms(
  run: Run,
  sessions: readonly { readonly client: number; readonly lines: readonly SessionLine[] }[],
): void {
  const ended = sessions.flatMap(({ client, lines }) =>
    lines.flatMap((each) => {
      const line = endedLineOf(each);
      // Lines that were carried over from another run have no time.
      return line !== undefined && each.at > 0 ? { client, at: each.at, line } : [];
    }),
  );
  endedProgramsOf(run).setState(
    ended.toSorted((a, b) => a.at - b.at),
    true,
  );
}
