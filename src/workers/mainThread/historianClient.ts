/**
 * Main-thread RPC client of the historian worker. It forwards the journal for replay, compares the two trace digests to verify
 * determinism, and sends queries about past states.
 */
import { type Remote, releaseProxy, wrap } from 'comlink';
import { type JournalEntry, MAX_RUN_ROWS, type RowBatch, type SimTime } from '../../sim/index.ts';
import type { QueryArgs, QueryName, QueryResult } from '../historian/queries.ts';
import type { Checkpoint } from '../shared/checkpoint.ts';
import type { Batch, HistorianControl, MonitorUpdate, WorkerFailure, WorkerInit } from '../shared/protocol.ts';
import type { RunSetup } from '../shared/runSetup.ts';
import { errorOf, failureOf, failureOfEvent } from '../shared/workerFailure.ts';
import type { Run, RunState } from './runInterface.ts';

/** Real time between two syncs with the historian, ms. */
const SYNC_INTERVAL_MS = 500;

/** `query` and `checkpointAt` sync first, so they also cover the latest events. */
export interface HistorianClient extends Pick<Run, 'query' | 'checkpointAt' | 'isQuerying'> {
  /** Makes the historian start from a checkpoint. Call before the first sync. */
  startFrom(checkpoint: Checkpoint): void;
  /** Resolves when the part before the checkpoint has been replayed; immediately if there is no checkpoint. */
  whenBackfilled(): Promise<void>;
  /** Queues a batch's journal entries for the next sync. */
  enqueue(batch: Batch): void;
  /** Has the historian replay everything queued so far. */
  sync(): Promise<void>;
  /**
   * Syncs, throttled to once per `SYNC_INTERVAL_MS`.
   *
   * @param nowMs a browser timestamp
   */
  syncThrottled(nowMs: number): void;
  /** Replays the next slice of the run before the checkpoint. Slices must be requested in order. */
  backfill(entries: readonly JournalEntry[], until: SimTime): Promise<RowBatch>;
  dispose(): void;
}

interface Connection {
  readonly worker: Worker;
  readonly control: Remote<HistorianControl>;
  readonly started: Promise<void>;
}

interface Listener {
  /** Called with the result of comparing the bus's trace digest with the historian's. */
  onCompared(replayCheck: Exclude<RunState['replayCheck'], 'pending'>): void;
  /** Called after each replay, with the monitor's lists that it has changed. */
  onChecked(update: MonitorUpdate): void;
  onFailure(failure: WorkerFailure): void;
}

/**
 * @param startWorker starts the historian; called lazily, so that the members' workers load first
 * @param whenStarted requests wait for this, because an earlier one would start the historian without the run's checkpoint
 */
export function createHistorianClient(
  { scenario, maxRows = MAX_RUN_ROWS }: Pick<RunSetup, 'scenario' | 'maxRows'>,
  startWorker: () => Worker,
  whenStarted: () => Promise<void>,
  { onCompared, onChecked, onFailure }: Listener,
): HistorianClient {
  /** The historian's starting checkpoint, if any. The run counts as verified only after the part before it has been replayed. */
  let from: Checkpoint | undefined;
  let isVerified = true;
  let wasSame = true;
  let backfilled: Promise<void> = Promise.resolve();
  let markBackfilled = (): void => {};
  const pendingRejects = new Set<(error: Error) => void>();
  let workerError: Error | undefined;
  let opened: Connection | undefined;

  function fail(failure: WorkerFailure): void {
    onFailure(failure);
    workerError = errorOf(failure);
    for (const reject of pendingRejects) reject(workerError);
  }

  function open(): Connection {
    const channel = new MessageChannel();
    const worker = startWorker();
    worker.onerror = (event) => fail(failureOfEvent('historian', event));
    worker.onmessage = (event: MessageEvent<WorkerFailure>) => fail(event.data); // everything but failures arrives on the channel
    worker.postMessage({ control: channel.port2 } satisfies WorkerInit, [channel.port2]);
    const control: Remote<HistorianControl> = wrap<HistorianControl>(channel.port1);
    const started = unlessFailed(control.start(scenario, from, maxRows));
    started.catch(() => undefined); // the failure is reported elsewhere
    return { worker, control, started };
  }

  function historian(): Connection {
    if (isDisposed) throw new Error('the run has been disposed');
    opened ??= open();
    return opened;
  }

  let entries: JournalEntry[] = [];
  let newest: { readonly now: number; readonly hash: string } | undefined;
  let replayedUntil = 0;
  let syncing: Promise<void> | undefined;
  let lastSyncMs: number | undefined;
  let isDisposed = false;
  let requestCount = 0;

  /** Rejects if the worker fails first. `Promise.race` against one shared promise would retain every response forever. */
  function unlessFailed<T>(response: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      if (workerError !== undefined) return reject(workerError);
      pendingRejects.add(reject);
      response.then(resolve, reject).finally(() => pendingRejects.delete(reject));
    });
  }

  /** Replays the events since the last sync and compares the two digests. */
  async function replayQueued(): Promise<void> {
    const goal = newest;
    if (goal === undefined || goal.now <= replayedUntil || isDisposed) return;
    const replayed = entries;
    entries = [];
    const { control, started } = historian();
    await started;
    const { hash, update } = await unlessFailed(control.replay(replayed, goal.now));
    replayedUntil = goal.now;
    if (isDisposed) return;
    reportReplayCheck(hash === goal.hash);
    onChecked(update);
  }

  function reportReplayCheck(isSame: boolean): void {
    wasSame = isSame;
    if (!isSame) onCompared('differs');
    else if (isVerified) onCompared('same');
  }

  function sync(): Promise<void> {
    syncing = (syncing ?? Promise.resolve()).then(replayQueued).catch((error: unknown) => onFailure(failureOf(error)));
    return syncing;
  }

  /** Syncs, then sends a request for `time`, clamped to the time that the historian has reached. */
  async function requestAt<T>(time: number, send: (control: Remote<HistorianControl>, time: number) => Promise<T>): Promise<T> {
    requestCount++;
    try {
      await whenStarted();
      await sync();
      return await unlessFailed(send(historian().control, Math.min(time, replayedUntil)));
    } finally {
      requestCount--;
    }
  }

  return {
    startFrom(checkpoint) {
      from = checkpoint;
      replayedUntil = from.at;
      isVerified = false;
      backfilled = new Promise((resolve) => {
        markBackfilled = resolve;
      });
    },
    async backfill(replayed, until) {
      const { control, started } = historian();
      await started;
      const { rows, hash, update } = await unlessFailed(control.backfill(replayed, until));
      if (!isDisposed) onChecked(update);
      if (until === from?.at) {
        isVerified = true;
        reportReplayCheck(wasSame && hash === from.hash);
        markBackfilled();
      }
      return rows;
    },
    whenBackfilled: () => backfilled,
    enqueue(batch) {
      entries.push(...batch.actions);
      newest = { now: batch.now, hash: batch.hash };
    },
    sync,
    syncThrottled(nowMs) {
      lastSyncMs ??= nowMs; // skip the first interval, while the page is starting
      if (nowMs - lastSyncMs < SYNC_INTERVAL_MS) return;
      lastSyncMs = nowMs;
      void sync();
    },
    checkpointAt: (time, calls = []) => requestAt(time, (control, at) => control.checkpointAt(at, calls)),
    query: <N extends QueryName>(name: N, time: number, ...args: QueryArgs<N>) =>
      requestAt(time, (control, at) => control.query(name, at, args)) as Promise<QueryResult<N>>, // the historian runs that query
    isQuerying: () => requestCount > 0 && !isDisposed,
    dispose() {
      isDisposed = true;
      opened?.control[releaseProxy]();
      opened?.worker.terminate();
    },
  };
}
