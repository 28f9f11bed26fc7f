/**
 * The historian worker: replays the run inline (`sim/replayHistory.ts`), writes checkpoints and runs the queries of `queries.ts`.
 */
import { expose, transfer } from 'comlink';
import {
  batchBuffers,
  type ClientNotification,
  debugLevelHistory,
  type History,
  packRows,
  type ReleasedOutput,
  type Row,
  replayHistory,
  type SimTime,
} from '../../sim/index.ts';
import type { HistorianControl, WorkerInit } from '../shared/protocol.ts';
import { validateTime } from '../shared/validateMessages.ts';
import { type CheckpointWriter, createCheckpointWriter, prependEarlierHistory } from './checkpointWriter.ts';
import { createDigestTracker, type DigestTracker } from './digestTracker.ts';
import { createInvariantTracker, type InvariantTracker } from './invariantTracker.ts';
import { runQuery } from './queries.ts';

/** Exposes the historian's RPC interface on the control port. */
export function startHistorian(init: WorkerInit): void {
  let writer: CheckpointWriter | undefined;
  /** The time of the starting checkpoint; 0 without one. */
  let startedAt: SimTime = 0;
  /** Replays the part before the starting checkpoint; undefined once that is complete, or without a checkpoint. */
  let earlier: CheckpointWriter | undefined;
  let backfilledRows: Row[] = [];
  const backfillWaiters: (() => void)[] = [];
  /** Client notifications after the checkpoint, buffered until the earlier ones have been replayed. */
  let bufferedEvents: (readonly ClientNotification[])[] = [];
  /** A second history with debug-level log lines, created on the first request for them. */
  let cachedDebugHistory: History | undefined;
  let digests: DigestTracker = createDigestTracker();
  /** Created before anything is replayed from time 0. */
  let tracker: InvariantTracker | undefined;

  function startedWriter(): CheckpointWriter {
    if (writer === undefined) throw new Error('the historian has not been started');
    return writer;
  }

  function startedTracker(): InvariantTracker {
    tracker ??= createInvariantTracker((earlier ?? startedWriter()).history.run);
    return tracker;
  }

  async function whenBackfilled(): Promise<void> {
    if (earlier !== undefined) await new Promise<void>((resolve) => backfillWaiters.push(resolve));
  }

  /** Resolves when the history reaches back to `time`. */
  async function writerCovering(time: SimTime): Promise<CheckpointWriter> {
    if (time < startedAt) await whenBackfilled();
    return startedWriter();
  }

  function debugHistory(): History {
    cachedDebugHistory = debugLevelHistory(startedWriter().history, cachedDebugHistory);
    return cachedDebugHistory;
  }

  /** Receives the run's output in order, from time 0. */
  function observe(released: ReleasedOutput): void {
    digests.record(released.notifications);
    tracker?.check(released);
  }

  const control: HistorianControl = {
    start(scenario, from, maxRows) {
      digests = createDigestTracker();
      tracker = undefined;
      bufferedEvents = [];
      writer = createCheckpointWriter(
        scenario,
        from,
        (released) => (earlier === undefined ? observe(released) : bufferedEvents.push(released.notifications)),
        maxRows,
      );
      earlier =
        from &&
        createCheckpointWriter(
          scenario,
          undefined,
          (released) => {
            backfilledRows = backfilledRows.concat(released.rows);
            observe(released);
          },
          maxRows,
        );
      startedAt = from?.at ?? 0;
      cachedDebugHistory = undefined;
    },
    async replay(entries, until) {
      const invariants = startedTracker();
      const { history } = startedWriter();
      const problem = validateTime(until);
      if (problem !== undefined) throw new Error(problem);
      return { hash: replayHistory(history, entries, until), update: invariants.takeUpdate() };
    },
    async backfill(entries, until) {
      const invariants = startedTracker();
      if (earlier === undefined) throw new Error('there is nothing to backfill');
      const hash = replayHistory(earlier.history, entries, until);
      const rows = packRows(backfilledRows);
      backfilledRows = [];
      if (until === startedAt) {
        prependEarlierHistory(startedWriter(), earlier);
        invariants.catchUp(earlier.history.run, startedWriter().history.run);
        earlier = undefined;
        for (const notifications of bufferedEvents.splice(0)) digests.record(notifications);
        for (const resolve of backfillWaiters.splice(0)) resolve();
      }
      return transfer({ rows, hash, update: invariants.takeUpdate() }, batchBuffers(rows));
    },
    async checkpointAt(time, calls) {
      const checkpoint = (await writerCovering(time)).checkpointAt(time, calls);
      const { bytes, ends } = checkpoint.parts;
      return transfer(checkpoint, [bytes.buffer, ends.buffer]);
    },
    async query(name, time, args) {
      const { history, stateAt } = await writerCovering(time);
      return runQuery(
        { history, stateAt, digests, whenBackfilled, debugHistory, monitor: startedTracker().monitor },
        name,
        time,
        args,
      );
    },
  };
  expose(control, init.control);
}
