/** Sends a console's latest write again, in a branch that starts before the leader of its side stepped down. */
import { commandAt, type SessionState } from '../../../console/index.ts';
import { type Frame, type MissedLeader, missedLeaderOf } from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import type { ConsoleStore, ConsoleTab } from '../../core/consoles/consoleState.ts';
import { typedLineOf } from '../../core/consoles/sessionLines.ts';
import { submitTyped } from '../../core/consoles/sideConsoles.ts';
import { hasTask } from '../../core/stores/activity.ts';
import type { Runs } from '../../core/stores/runs.ts';

/** A script that waits for longer than this before its write might miss the leader again; virtual µs. */
const MAX_WRITE_DELAY = 10_000;

export interface EarlierWrite extends MissedLeader {
  readonly line: string;
}

/** A lesson, an exercise or a task has its own course, which a rewind would spoil. */
export function allowsEarlierWrite({ activity, isInAssignment }: Runs): boolean {
  return (activity.type === 'free' || activity.type === 'scene') && !hasTask(activity) && !isInAssignment;
}

/** Undefined unless the session's latest command began with a write that has missed the leader, and can simply be repeated. */
export function earlierWriteOf(frame: Frame, { client, member, session }: ConsoleTab): EarlierWrite | undefined {
  const command = session.running ?? session.finished.at(-1);
  const call = [...frame.calls, frame.failedCalls?.[client]].find((each) => each !== undefined && each.id === command?.calls[0]);
  if (command === undefined || call === undefined || call.begunAt - command.since > MAX_WRITE_DELAY) return undefined;
  const missed = missedLeaderOf(frame, call);
  if (missed === undefined || isBusyAt(session, missed.sendAt)) return undefined;
  // A command that has read input, or that was cleared from the screen, has no single line.
  const line = typedLineOf(session.lines, command.command);
  const hasSameEndpoint = member === call.member || /endpoints/i.test(line);
  return line !== '' && hasSameEndpoint ? { ...missed, line } : undefined;
}

/** The write would be queued until the leader had stepped down again. */
function isBusyAt(session: SessionState, time: number): boolean {
  return commandAt(session, time + 1) !== undefined;
}

/** The branch plays. Undo returns to the present of the current run. */
export async function sendEarlier(
  { arrangement, branches, runs, scheduler }: AppServices,
  storeFor: (run: Run) => ConsoleStore,
  client: number,
  { line, sendAt }: EarlierWrite,
): Promise<void> {
  const { run } = runs.getState();
  const manager = await branches.getState().loadManager();
  if (manager === undefined || runs.getState().run !== run || branches.getState().pending !== undefined) return;
  run.seek(sendAt);
  // A branch plays if its parent did.
  run.play();
  void manager.startBranch(() => {
    run.backToLive();
    const store = storeFor(runs.getState().run);
    store.getState().activate(client);
    submitTyped(runs.getState().run, store, client, line, !arrangement.getState().isPhone);
  });
  scheduler.wake();
}
