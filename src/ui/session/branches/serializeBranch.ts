/** Serializes a run as a branch, either whole or truncated at the playhead. */
import { commandAt, discardQueue, type SessionLine, type SessionState } from '../../../console/index.ts';
import { filesBefore } from '../../../view/index.ts';
import { firstOrigins, type JournalEntry, type Mark, type Run, type SavedRun } from '../../../workers/index.ts';
import { withReopened } from '../../core/consoles/closedSessions.ts';
import type { ConsoleTab, Sessions } from '../../core/consoles/consoles.ts';
import type { SerializedRun } from '../../core/stores/serializedRun.ts';
import { type UserState, userStateOf } from '../../core/stores/userState.ts';
import { exportActionsToPlayhead } from '../../persistence/importExport/exportRun.ts';

export function serializeBranch(run: Run, sessions: Sessions | undefined): SerializedRun {
  return {
    scenario: run.scenario,
    journal: run.journal().slice(),
    live: run.live(),
    playhead: run.playhead(),
    isPlaying: run.state().playing,
    undone: run.pendingActions(),
    origins: run.origins(),
    userState: userStateOf(run).getState(),
    examples: { exampleCalls: run.exampleCalls, planned: run.planned() },
    about: run.state().annotations,
    sessions,
  };
}

/** Converts a branch to a replayable run, with its pending actions appended to the journal. */
export function toSavedRun({ about, scenario, journal, live, undone }: SerializedRun): SavedRun {
  const waiting = undone.map((action, i): JournalEntry => ({ at: live, order: journal.length + i, action }));
  return {
    ...about,
    scenario,
    journal: [...journal, ...waiting],
    end: live,
    place: { at: live, isPlaying: false },
    consoles: { tabs: [], front: 0 },
    digests: [],
  };
}

/** Playback would pause there, although the branch has another outcome. */
function withoutLaterReveal(mark: Mark, end: number): Mark {
  return mark.type === 'question' && (mark.reveal?.at ?? 0) > end ? { ...mark, reveal: undefined } : mark;
}

/** The run truncated at the playhead. */
export function serializeToPlayhead(run: Run, sessions: Sessions | undefined): SerializedRun {
  const { marks, journal, end } = exportActionsToPlayhead(run);
  const calls = new Set(journal.map(({ action }) => (action.type === 'call' ? action.call : 0)));
  return {
    ...serializeBranch(run, undefined),
    journal,
    live: end,
    playhead: end,
    isPlaying: false,
    undone: [],
    origins: firstOrigins(run.origins(), journal.length),
    userState: userStateAt(userStateOf(run).getState(), end),
    examples: { exampleCalls: run.exampleCalls, planned: [] },
    about: { ...run.state().annotations, marks: marks.map((mark) => withoutLaterReveal(mark, end)) },
    sessions: sessions && sessionsAt(withReopened(sessions, end, run.live()), end, calls),
  };
}

function sessionsAt(sessions: Sessions, end: number, calls: ReadonlySet<number>): Sessions {
  return {
    ...sessions,
    tabs: sessions.tabs.map((tab) => tabAt(tab, end, calls)),
    closed: sessions.closed?.map((tab) => (tab.closedAt < end ? tab : { ...tabAt(tab, end, calls), closedAt: end })),
    files: sessions.files && filesBefore(sessions.files, end),
  };
}

/** Only faults have a place in the journal, so the other steps stay with the old branch. */
function userStateAt({ undoSteps, clearedAt = 0 }: UserState, end: number): UserState {
  return { undoSteps: undoSteps.filter(({ type }) => type === 'fault'), clearedAt: clearedAt <= end ? clearedAt : undefined };
}

/** Copies input that has been typed but not submitted from `since` into the sessions. */
export function withPendingInput(sessions: Sessions, latest: Sessions | undefined): Sessions {
  const tabs = sessions.tabs.map((tab) => {
    const now = latest?.tabs.find(({ client }) => client === tab.client);
    if (now === undefined) return tab;
    const { begun, isBegunWhole, session } = now;
    return { ...tab, begun, isBegunWhole, session: { ...tab.session, input: session.input } };
  });
  return { ...sessions, tabs };
}

const FAULT_COMMAND = /^\s*fault\s/;

/** The session as it was at `end`, with the command that was running. Later commands remain in its history. */
function tabAt(tab: ConsoleTab, end: number, known: ReadonlySet<number>): ConsoleTab {
  const { session } = tab;
  const runningCommand = commandAt(session, end);
  const calls = runningCommand?.calls.filter((call) => known.has(call)) ?? [];
  // Without a call, it has either not begun, or is waiting, as `sleep` does. A fault is in the journal, and must not run again.
  const isWaiting = runningCommand !== undefined && runningCommand.since < end && !FAULT_COMMAND.test(runningCommand.line);
  const isResumable = runningCommand !== undefined && (calls.length > 0 || isWaiting);
  const isKept = ({ at, command, kind }: SessionLine) =>
    command === runningCommand?.command ? isResumable && (at < end || (at === end && kind === 'echo')) : at < end;
  const truncated: SessionState = {
    ...session,
    lines: session.lines.filter(isKept),
    finished: session.finished.filter(({ until }) => until < end),
    running: isResumable
      ? { command: runningCommand.command, line: runningCommand.line, since: runningCommand.since, waiting: undefined, calls }
      : undefined,
    input: '',
    historyAt: undefined,
    draft: '',
  };
  return { ...tab, begun: '', seen: session.nextLine, session: discardQueue(truncated, end) };
}
