/** Tracks which runs hold the user's work. `session/recentRuns/manager.ts` persists such a run when another one replaces it. */

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Mark, Run, RunChallenge } from '../../../workers/index.ts';
import type { Sessions } from '../consoles/consoles.ts';
import type { ThumbnailData } from '../run/thumbnailData.ts';
import type { RunOrigin } from './activity.ts';
import type { RunStore } from './runs.ts';

/** Shared by all branches of a run, and persisted with it. */
export interface RunInfo {
  readonly id: string;
  /** The user has acted, typed a command, changed a note or started a branch. */
  readonly isEdited: boolean;
}

/**
 * 'guided': an edited run of a lesson or the tutorial. 'scene': an edited scene. 'own': any other edited run. 'untouched': not
 * edited, and kept only as the way back from an activity. 'visited': not edited, and kept only for the browser's Back and Forward.
 */
export type RecentKind = RunOrigin | 'untouched' | 'visited';

/** The summary of a recent run. The run itself is stored under `key`. */
export interface RecentRun {
  readonly key: string;
  /** Its {@link RunInfo.id}. */
  readonly id: string;
  readonly kind: RecentKind;
  /** When it left the page, ms since 1970. */
  readonly leftAt: number;
  readonly title: string;
  readonly members: number;
  /** The names of its unsafe switches. Omitted by earlier releases. */
  readonly unsafe?: readonly string[];
  /** Virtual µs. */
  readonly length: number;
  /** The last command typed in the active console, or ''. */
  readonly lastCommand: string;
  /** The thumbnail. The name is stored. */
  readonly sketch: ThumbnailData | undefined;
  /** Missing in records of release 0.3.0 and earlier. */
  readonly activity?: unknown;
}

export interface RecentActions {
  /** Puts a recent run on the page, with its branches and consoles. */
  open(key: string, signal: AbortSignal): Promise<void>;
  /**
   * Restores the run of a history entry with its activity.
   *
   * @param id its {@link RunInfo.id}
   * @param onMissing called if it is not stored; by default, a toast says so
   */
  revisit(id: string, signal: AbortSignal, onMissing?: () => Promise<void>): Promise<void>;
  /** Undo of a replacement after a reload. @param onMissing called if the replaced run held no work, and so was not stored */
  returnToReplaced(id: string, onMissing: () => void): Promise<void>;
  /** Returns to the run that a lesson or the tutorial replaced. An edited run of the user's own stays on the page. */
  returnFromGuidedRuns(signal: AbortSignal): Promise<void>;
}

export interface Recent {
  /** Storage keys of the recent runs that left this tab. */
  readonly keys: readonly string[];
  /** The run that "Back to my cluster" opens. */
  readonly previous: RecentRun | undefined;
  /** Lazy-loads the manager. Undefined: its chunk failed to load, or this page has none (embed mode). */
  readonly loadManager: () => Promise<RecentActions | undefined>;
  infoOf(run: Run): RunInfo;
  /** Call it once the run has its consoles: later changes to them count as edits. */
  track(run: Run, info?: Partial<RunInfo>): void;
}

export type RecentStore = StoreApi<Recent>;

/** Works on plain http, where `crypto.randomUUID` is missing. */
export function randomId(): string {
  return crypto.getRandomValues(new Uint32Array(4)).join('-');
}

interface TrackedRun {
  info: RunInfo;
  /** Notes, challenge and number of typed commands that the run came with. */
  readonly marks: readonly Mark[];
  readonly challenge: RunChallenge | undefined;
  readonly commandCount: number;
}

export function createRecent(runs: RunStore, sessionsOf: (run: Run) => Sessions | undefined): RecentStore {
  const tracked = new WeakMap<Run, TrackedRun>();
  const countCommands = (run: Run) => (sessionsOf(run)?.tabs ?? []).reduce((sum, { session }) => sum + session.history.length, 0);

  function track(run: Run, overrides?: Partial<RunInfo>): TrackedRun {
    const info = { id: randomId(), isEdited: false, ...overrides };
    const { marks, challenge } = run.state().annotations;
    const entry = { info, marks, challenge, commandCount: countCommands(run) };
    tracked.set(run, entry);
    return entry;
  }

  function infoOf(run: Run): RunInfo {
    const entry = tracked.get(run) ?? track(run);
    const { marks, challenge } = run.state().annotations;
    const hasChanged = marks !== entry.marks || challenge !== entry.challenge || countCommands(run) > entry.commandCount;
    if (!entry.info.isEdited && (hasChanged || run.hasActed() || run.pendingActions().length > 0))
      entry.info = { ...entry.info, isEdited: true };
    return entry.info;
  }

  track(runs.getState().run);
  runs.subscribe(({ run, clusterKey }, old) => {
    if (run === old.run) return;
    // With the same `clusterKey`, the new run is a branch of the old one.
    if (clusterKey === old.clusterKey) for (const each of [old.run, run]) track(each, { ...infoOf(old.run), isEdited: true });
    else infoOf(run);
  });
  return createStore<Recent>()(() => ({
    keys: [],
    previous: undefined,
    loadManager: async () => undefined,
    infoOf,
    track,
  }));
}
