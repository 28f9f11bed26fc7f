/** Autosave: polls the current run and persists its changes to IndexedDB, with periodic checkpoints. */

import { deepEqual } from '../../base/index.ts';
import type { Checkpoint, Run } from '../../workers/index.ts';
import type { AppServices } from '../core/appContext.tsx';
import type { Sessions } from '../core/consoles/consoles.ts';
import { whenStarted } from '../core/stores/runs.ts';
import { userStateOf } from '../core/stores/userState.ts';
import type { AutosaveDb, RunContext } from './autosaveDb.ts';
import { createDigestSampler } from './digestSampler.ts';
import { onAutosaveFlush, trackStorage } from './pendingStorage.ts';
import { hasReplayed } from './reopenRun.ts';
import { retryDelayMs } from './writeQueue.ts';
import { reportWrite } from './writeStatus.ts';

const POLL_INTERVAL_MS = 400;
/** If only the time changes, in playback or in a drag, it is saved at this interval, because a reload can replay it. */
const TIME_INTERVAL_MS = 2_000;
/** An unchanged run is saved at this interval, because the time of its last write stands for the time when its tab closed. */
const REFRESH_INTERVAL_MS = 60_000;
/** A new checkpoint is due after this many trace rows, about half a second of replay. */
const MAX_REPLAYED_ROWS = 20_000;
/** After a checkpoint, wait this many times as long as it took. */
const COOLDOWN_FACTOR = 10;

/**
 * Starts autosave. A failed write is retried with backoff.
 * @param isRestored the run was read from the database
 * @param maxReplayedRows for tests
 */
export function autosave(app: AppServices, db: AutosaveDb, isRestored: boolean, maxReplayedRows = MAX_REPLAYED_ROWS): void {
  let isStored = isRestored;
  let before: readonly unknown[] = [];
  let sessionsBefore: Sessions | undefined;
  let time: readonly number[] = [];
  let writtenAt = Number.NEGATIVE_INFINITY;
  let isWriting = false;
  let failureCount = 0;
  let retryAt = 0;
  let saved = app.runs.getState().run;
  const checkpoints = createCheckpoints(maxReplayedRows);
  const sampleDigests = createDigestSampler((run, digests) => {
    db.setDigests(run, digests);
    before = [];
  });

  /**
   * A run that failed through a simulator bug would fail again on every reload, so the last state before the failure stays stored.
   */
  function canSave(run: Run): boolean {
    const { phase, isPartMissing } = run.state();
    return hasReplayed(run) && (phase !== 'failed' || isPartMissing);
  }

  /** The run on the page or, until that has started, the one that it replaced. */
  function runToSave(): Run {
    const { run } = app.runs.getState();
    if (hasReplayed(run)) saved = run;
    return saved;
  }

  function contextOf(run: Run): RunContext {
    const { infoOf, keys } = app.recent.getState();
    const history = { info: infoOf(run), keys, activity: app.runs.getState().activityOf(run) };
    return { sessions: app.sessions(run), history, awaiting: app.branches.getState().awaiting };
  }

  function poll(): void {
    const run = runToSave();
    const { phase, playing, isScrubbing, annotations, step } = run.state();
    const context = contextOf(run);
    const { sessions, history } = context;
    const isMoving = playing || isScrubbing;
    if (!isMoving || performance.now() - writtenAt > TIME_INTERVAL_MS) time = [run.live(), run.playhead()];
    const now = [
      run,
      phase,
      playing,
      step,
      annotations,
      run.journal().length,
      run.pendingActions(),
      userStateOf(run).getState(),
      run.hasActed(),
      context.awaiting,
      history.info,
      history.keys,
      history.activity,
      ...time,
    ];
    // The sessions are a new object at each call, whose unchanged parts keep their identity.
    const isSame = now.every((each, i) => each === before[i]) && deepEqual(sessions, sessionsBefore) && !checkpoints.hasNew();
    if (isWriting || !canSave(run) || performance.now() < retryAt) return;
    if (phase === 'ready' && run === app.runs.getState().run) sampleDigests(run);
    if (isSame && performance.now() - writtenAt < REFRESH_INTERVAL_MS) return;
    before = now;
    sessionsBefore = sessions;
    writtenAt = performance.now();
    isWriting = true;
    const work = trackStorage(db.write(run, context, checkpoints.take(run, sessions)));
    const settle = (failures: number) => {
      isWriting = false;
      failureCount = failures;
      if (failures > 0) {
        before = [];
        retryAt = performance.now() + retryDelayMs(failures);
      }
      isStored ||= failures === 0;
      reportWrite(app, 'run', failures, isStored);
    };
    work.then(
      () => settle(0),
      () => settle(failureCount + 1),
    );
  }

  function onUnload(): void {
    const run = runToSave();
    if (canSave(run)) db.writeOnUnload(run, contextOf(run));
  }

  setInterval(poll, POLL_INTERVAL_MS);
  onAutosaveFlush(poll);
  // The branches of a run are written as soon as it has started, and the stored run must match them.
  app.runs.subscribe(({ run }) => void whenStarted(run).then(poll));
  window.addEventListener('pagehide', onUnload);
}

interface Checkpoints {
  hasNew(): boolean;
  /** Returns the run's new checkpoint, if there is one, and requests the next when it is due. */
  take(run: Run, sessions: Sessions | undefined): Checkpoint | undefined;
}

function createCheckpoints(maxReplayedRows: number): Checkpoints {
  let owner: Run | undefined;
  /** Trace rows at the latest checkpoint. */
  let rows = 0;
  let pendingCheckpoint: Checkpoint | undefined;
  let cooldownUntil = 0;

  async function make(run: Run, calls: readonly number[]): Promise<void> {
    const startMs = performance.now();
    cooldownUntil = Number.POSITIVE_INFINITY;
    rows = run.recording().count;
    // A missing checkpoint loses nothing; it only makes a reload slower.
    const checkpoint = await run.checkpointAt(run.live(), calls).catch(() => undefined);
    if (owner === run) pendingCheckpoint = checkpoint;
    cooldownUntil = startMs + (1 + COOLDOWN_FACTOR) * (performance.now() - startMs);
  }

  return {
    hasNew: () => pendingCheckpoint !== undefined,
    take(run, sessions) {
      if (owner !== run) {
        pendingCheckpoint = undefined;
        rows = 0;
        owner = run;
      }
      const isDue = run.recording().count - rows > maxReplayedRows && performance.now() >= cooldownUntil;
      if (isDue)
        void make(
          run,
          (sessions?.tabs ?? []).flatMap(({ session }) => session.running?.calls ?? []),
        );
      const taken = pendingCheckpoint;
      pendingCheckpoint = undefined;
      return taken;
    },
  };
}
