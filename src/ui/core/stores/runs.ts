/**
 * The store of the current run. A replaced run stays in memory, paused, until the next replacement, so that Undo can bring it back.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Bytes } from '../../../base/index.ts';
import { DEFAULT_RUN, type RestoreOptions, type Run } from '../../../workers/index.ts';

/** A snapshot file to restore a cluster from, with the options for its revisions. */
export interface SnapshotSource {
  readonly snapshot: Bytes;
  readonly options: RestoreOptions;
}

/** Starts a cluster, fresh or from a snapshot. */
export type StartRun = (members: number, restored?: SnapshotSource) => Run;

export interface Runs {
  readonly run: Run;
  /** The previous run, paused. Undefined: there is none. */
  readonly before: Run | undefined;
  /** Counts replacements of the cluster, from 1. Switching branches does not count. */
  readonly generation: number;
  /** Starts a new cluster and opens it. */
  restart(members: number, restored?: SnapshotSource): void;
  /** Makes `run` current and the current run the previous one. Disposes of the old previous run. */
  open(run: Run): void;
  /** Like `open`, for another branch of the same cluster: the generation stays. `run` may be the previous run. */
  openBranch(run: Run): void;
  /** Disposes of the current run and returns to the previous one, or to a fresh cluster. */
  discard(): void;
  /** Swaps the current and the previous run. */
  goBack(): void;
  /** Makes `run` current and disposes of both the current and the previous run. */
  replace(run: Run): void;
}

export type RunStore = StoreApi<Runs>;

/** Resolves when a new run is ready or has failed. */
export function whenStarted(run: Run): Promise<void> {
  if (run.state().phase !== 'starting') return Promise.resolve();
  return new Promise((fulfil) => {
    const unsubscribe = run.subscribe(() => {
      if (run.state().phase === 'starting') return;
      unsubscribe();
      fulfil();
    });
  });
}

/** @param start creates later runs */
export function createRuns(first: Run, start: StartRun): RunStore {
  /** Whether the previous run was playing when it was replaced. */
  let wasPlaying = false;
  return createStore<Runs>()((set, get) => {
    /** Makes a run current and pauses the one that it replaces. */
    function change(run: Run, isSameCluster = false): void {
      const { run: left, generation } = get();
      wasPlaying = left.state().playing;
      left.pause();
      set({ run, before: left, generation: isSameCluster ? generation : generation + 1 });
    }
    return {
      run: first,
      before: undefined,
      generation: 1,
      restart: (members, restored) => get().open(start(members, restored)),
      open: (run) => {
        const { before } = get();
        change(run);
        before?.dispose();
      },
      openBranch: (run) => {
        const { before } = get();
        change(run, true);
        if (before !== run) before?.dispose();
      },
      discard: () => {
        const { run, before } = get();
        const plays = wasPlaying;
        change(before ?? start(DEFAULT_RUN.members));
        set({ before: undefined });
        run.dispose();
        if (plays) get().run.play();
      },
      goBack: () => {
        const { before } = get();
        if (before === undefined) return;
        const plays = wasPlaying;
        change(before);
        if (plays) before.play();
      },
      replace: (run) => {
        const { run: old, before, generation } = get();
        set({ run, before: undefined, generation: generation + 1 });
        old.dispose();
        before?.dispose();
      },
    };
  });
}
