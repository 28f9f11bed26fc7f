/** Autosave: persists the run on the page as it grows. */
import type { Checkpoint, Run } from '../../workers/index.ts';
import type { House } from '../frame/context.tsx';
import type { Sessions } from '../stores/consoles.ts';
import { started } from '../stores/runs.ts';
import { createMeant } from './meant.ts';
import { hasArrived } from './reopen.ts';
import type { RunContext, Shelf } from './shelf.ts';
import { retryDelayMs } from './writeQueue.ts';
import { reportWrite } from './writeStatus.ts';

/** Real time between two looks at what is new, ms. */
const KEEP_EVERY = 400;
/** Where time alone has passed, it is written down so often, ms: it would pass again. */
const TIME_EVERY = 2_000;
/** Rows that a reload may have to repeat until there is a new checkpoint: half a second's work. */
const MOST_REPEATED = 20_000;
/** A checkpoint that took long waits longer for the next: so many times what it took. */
const REST = 10;

/** Starts autosave. A failed write is retried with backoff. @param isRestored the run was read from the database */
export function autosave(house: House, shelf: Shelf, isRestored: boolean): void {
  let isStored = isRestored;
  let before: readonly unknown[] = [];
  let time: readonly number[] = [];
  let writtenAt = Number.NEGATIVE_INFINITY;
  let isWriting = false;
  let failureCount = 0;
  let retryAt = 0;
  let saved = house.runs.getState().run;
  const checkpoints = createCheckpoints();
  const lookAtMeaning = createMeant((run, meant) => {
    shelf.mean(run, meant);
    before = [];
  });

  /** What a bug of ours has ended would end the same way again. */
  function isLost(run: Run): boolean {
    const { phase, isPartMissing } = run.state();
    return phase === 'failed' && !isPartMissing;
  }

  /** The run on the page or, until that has started, the one that it replaced. */
  function runToSave(): Run {
    const { run } = house.runs.getState();
    if (hasArrived(run)) saved = run;
    return saved;
  }

  function contextOf(run: Run): RunContext {
    const { infoOf, keys } = house.recent.getState();
    return { sessions: house.sessions(run), history: { info: infoOf(run), keys } };
  }

  function look(): void {
    const run = runToSave();
    const { phase, playing, about } = run.state();
    const context = contextOf(run);
    const { sessions, history } = context;
    if (!playing || performance.now() - writtenAt > TIME_EVERY) time = [run.live(), run.playhead()];
    const now = [run, phase, playing, about, run.journal().length, run.undone(), sessions, history.info, history.keys, ...time];
    const isSame = now.every((each, i) => each === before[i]) && !checkpoints.hasNew();
    if (isWriting || !hasArrived(run) || performance.now() < retryAt) return;
    if (phase === 'ready' && run === house.runs.getState().run) lookAtMeaning(run);
    if (isSame) return;
    before = now;
    writtenAt = performance.now();
    isWriting = true;
    const work = isLost(run) ? shelf.clear() : shelf.write(run, context, checkpoints.take(run, sessions));
    const settle = (failures: number) => {
      isWriting = false;
      failureCount = failures;
      if (failures > 0) {
        before = [];
        retryAt = performance.now() + retryDelayMs(failures);
      }
      isStored ||= failures === 0;
      reportWrite(house, 'run', failures, isStored);
    };
    work.then(
      () => settle(0),
      () => settle(failureCount + 1),
    );
  }

  function leave(): void {
    const run = runToSave();
    if (hasArrived(run) && !isLost(run)) shelf.leave(run, contextOf(run));
  }

  setInterval(look, KEEP_EVERY);
  // The branches of a run are written as soon as it has started, and the stored run must match them.
  house.runs.subscribe(({ run }) => void started(run).then(look));
  window.addEventListener('pagehide', leave);
}

interface Checkpoints {
  hasNew(): boolean;
  /** A new one of this run, if there is one; asks for the next when it is time. */
  take(run: Run, sessions: Sessions | undefined): Checkpoint | undefined;
}

function createCheckpoints(): Checkpoints {
  let of: Run | undefined;
  /** Rows up to the newest one. */
  let rows = 0;
  let made: Checkpoint | undefined;
  let restUntil = 0;

  async function make(run: Run, calls: readonly number[]): Promise<void> {
    const begun = performance.now();
    restUntil = Number.POSITIVE_INFINITY;
    rows = run.rows();
    // Without one the run is as safe, and takes longer to come back.
    const checkpoint = await run.checkpointAt(run.live(), calls).catch(() => undefined);
    if (of === run) made = checkpoint;
    restUntil = begun + (1 + REST) * (performance.now() - begun);
  }

  return {
    hasNew: () => made !== undefined,
    take(run, sessions) {
      if (of !== run) {
        made = undefined;
        rows = 0;
        of = run;
      }
      const isDue = run.rows() - rows > MOST_REPEATED && performance.now() > restUntil;
      if (isDue)
        void make(
          run,
          (sessions?.tabs ?? []).flatMap(({ session }) => session.running?.calls ?? []),
        );
      const taken = made;
      made = undefined;
      return taken;
    },
  };
}
