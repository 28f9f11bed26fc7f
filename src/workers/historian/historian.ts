/** The historian worker: replays the run inline (`sim/replayHistory.ts`), writes checkpoints and runs the queries of `queries.ts`. */
import { expose, transfer } from 'comlink';
import {
  batchBuffers,
  type ClientNotification,
  debugLevelHistory,
  type History,
  packRows,
  type Row,
  replayHistory,
  type SimTime,
} from '../../sim/index.ts';
import type { HistorianControl, WorkerInit } from '../shared/protocol.ts';
import { validateTime } from '../shared/validateMessages.ts';
import { type CheckpointWriter, createCheckpointWriter, prependEarlierHistory } from './checkpointWriter.ts';
import { createDigestTracker, type DigestTracker } from './digestTracker.ts';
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
  let detailed: History | undefined;
  let digests: DigestTracker = createDigestTracker();

  function startedWriter(): CheckpointWriter {
    if (writer === undefined) throw new Error('the historian has not been started');
    return writer;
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
    detailed = debugLevelHistory(startedWriter().history, detailed);
    return detailed;
  }

  const control: HistorianControl = {
    start(scenario, from) {
      const tracker = createDigestTracker();
      digests = tracker;
      bufferedEvents = [];
      writer = createCheckpointWriter(scenario, from, ({ news }) =>
        earlier === undefined ? tracker.record(news) : bufferedEvents.push(news),
      );
      earlier =
        from &&
        createCheckpointWriter(scenario, undefined, ({ rows, news }) => {
          backfilledRows = backfilledRows.concat(rows);
          tracker.record(news);
        });
      startedAt = from?.at ?? 0;
      detailed = undefined;
    },
    replay(entries, until) {
      const { history } = startedWriter();
      const problem = validateTime(until, history.run.kernel.now);
      if (problem !== undefined) throw new Error(problem);
      return replayHistory(history, entries, until);
    },
    backfill(entries, until) {
      if (earlier === undefined) throw new Error('there is nothing to backfill');
      const hash = replayHistory(earlier.history, entries, until);
      const rows = packRows(backfilledRows);
      backfilledRows = [];
      if (until === startedAt) {
        prependEarlierHistory(startedWriter(), earlier);
        earlier = undefined;
        for (const news of bufferedEvents.splice(0)) digests.record(news);
        for (const resolve of backfillWaiters.splice(0)) resolve();
      }
      return transfer({ rows, hash }, batchBuffers(rows));
    },
    async checkpointAt(time, calls) {
      const checkpoint = (await writerCovering(time)).checkpointAt(time, calls);
      const { bytes, ends } = checkpoint.parts;
      return transfer(checkpoint, [bytes.buffer, ends.buffer]);
    },
    async query(name, time, args) {
      const { history } = await writerCovering(time);
      return runQuery({ history, digests, whenBackfilled, debugHistory }, name, time, args);
    },
  };
  expose(control, init.control);
}
