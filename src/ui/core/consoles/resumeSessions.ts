/** Continues the programs of stored sessions after a branch or a reload, and reports those that cannot be continued. */
import {
  endedLineOf,
  endRunningCommand,
  linesOfRunningJobs,
  type SessionLine,
  type SessionState,
  type Shell,
  wantsInput,
  wantsSecret,
} from '../../../console/index.ts';
import type { Action, Run } from '../../../workers/index.ts';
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

/** The command runs again, and gets the input and the responses that it had. A script cannot. */
function resumeCommand(run: Run, tab: ConsoleTab, shell: Shell, shellResetText: () => string): void {
  const { running, queue, lines } = tab.session;
  if ((running ?? queue[0]) === undefined) return;
  // A run file has neither the time at which the command started, nor its lines.
  const since = running?.since || undefined;
  const calls = running?.calls ?? [];
  const isRepeated = run.resume(tab.client, calls, () => shell.resume(actionsOf(run, calls)), since);
  if (running === undefined) return;
  const isCleared = since !== undefined && !lines.some(({ kind, command }) => kind === 'echo' && command === running.command);
  // The lines that it had read may be among the cleared ones.
  const lacksInput = isCleared && wantsInput(shell.state());
  if (!isRepeated || lacksInput || hasLostPassword(shell.state(), tab.session) || shell.isBusy()) {
    shell.replaceSession(withShellNotice(endRunningCommand(tab.session, run.live()), tab, shellResetText));
    return;
  }
  // A command that asks for its password again must show that prompt.
  if (since === undefined || wantsSecret(shell.state())) return;
  const shownUntil = Math.max(since, lines.at(-1)?.at ?? 0, isCleared ? run.openAt - 1 : 0);
  shell.replaceSession(withStoredLines(shell.state(), withShellNotice(tab.session, tab, shellResetText), shownUntil));
}

/** The actions that made these calls, including those that wait for Play. */
function actionsOf(run: Run, calls: readonly number[]): readonly Extract<Action, { type: 'call' }>[] {
  const own = new Set(calls);
  const actions = [...run.journal().map(({ action }) => action), ...run.pendingActions()];
  return actions.filter((action) => action.type === 'call').filter(({ call }) => own.has(call));
}

/** Whether the command is back at a prompt that it had passed, because no call holds the password that it had read there. */
function hasLostPassword(resumed: SessionState, stored: SessionState): boolean {
  const countOutput = ({ lines }: SessionState) =>
    lines.filter(({ kind, command }) => kind === 'stdout' && command === stored.running?.command).length;
  return wantsSecret(resumed) && countOutput(resumed) < countOutput(stored);
}

/** Replaces what the command has printed again, up to the time `shownUntil`, with the lines that the user had on the screen. */
function withStoredLines(resumed: SessionState, stored: SessionState, shownUntil: number): SessionState {
  const isNew = ({ at, command }: SessionLine) => at > shownUntil || command >= stored.nextCommand;
  const added = resumed.lines.filter(isNew).map((line, i) => ({ ...line, number: stored.nextLine + i }));
  return { ...resumed, lines: [...stored.lines, ...added], nextLine: stored.nextLine + added.length };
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
