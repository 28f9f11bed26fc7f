/** Turns a serialized run back into a running one. */
import { openSavedRun, type Run, type SavedConsoleTab } from '../../workers/index.ts';
import { stepsWithin } from '../core/actions/undoStack.ts';
import type { ConsoleTab, Sessions } from '../core/consoles/consoles.ts';
import type { SerializedRun } from '../core/stores/serializedRun.ts';
import { userStateOf } from '../core/stores/userState.ts';

/** A run that is replaying to its opening time, with its console sessions. */
export interface OpenedRun {
  readonly run: Run;
  readonly sessions: Sessions | undefined;
}

const sources = new WeakMap<Run, SerializedRun>();

/** Continues a run where it was left. */
export function reopenRun(serialized: SerializedRun): OpenedRun {
  const { scenario, journal, live, playhead, isPlaying, undone, examples, about, sessions, checkpoint } = serialized;
  const { origins, userState, isBetweenSteps } = serialized;
  const run = openSavedRun(
    {
      ...about,
      scenario,
      journal: [...journal, ...undone.map((action, i) => ({ at: live, order: journal.length + i, action }))],
      end: live,
      place: { at: playhead, isPlaying, isBetweenSteps },
      consoles: { tabs: (sessions?.tabs ?? []).map(resumableTab), front: 0 },
      digests: [],
    },
    examples,
    checkpoint,
    origins,
  );
  // The new run reuses the ids of the inputs that it lacks.
  if (userState !== undefined)
    userStateOf(run).setState({ ...userState, undoSteps: stepsWithin(userState.undoSteps, origins ?? []) });
  sources.set(run, { ...serialized, checkpoint: undefined });
  return { run, sessions };
}

/** False while a run replays its journal, and if it failed to: its own journal is then incomplete and must not be persisted. */
export function hasReplayed(run: Run): boolean {
  const { phase } = run.state();
  return phase === 'ready' || (phase === 'failed' && run.live() > 0);
}

/** The data that a run was reopened from, if it was. */
export function sourceOf(run: Run): SerializedRun | undefined {
  return sources.get(run);
}

function resumableTab({ client, member, session }: ConsoleTab): SavedConsoleTab {
  const { history, running } = session;
  return { client, member, history, lines: [], ...(running === undefined ? {} : { running }) };
}
