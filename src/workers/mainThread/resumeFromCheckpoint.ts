/**
 * Resumes a run from a checkpoint: shows that moment immediately, then backfills the earlier trace while the historian replays it.
 * Lazy-loaded, because most runs begin at time 0.
 */
import type { JournalEntry } from '../../sim/index.ts';
import {
  appendBackfill,
  createBackfill,
  type FrameBuilder,
  finishBackfill,
  restoreRecording,
  type TimelineBuilder,
} from '../../view/index.ts';
import { type Checkpoint, type PagePart, readCheckpoint } from '../shared/checkpoint.ts';
import { ENGINE_ID } from '../shared/engineId.ts';
import type { RunSetup } from '../shared/runSetup.ts';
import type { BusClient } from './busClient.ts';
import type { HistorianClient } from './historianClient.ts';

/** Virtual time replayed per request, µs: the initial value and the maximum. */
const INITIAL_STRIDE = 1_000_000;
const MAX_STRIDE = 10_000_000;
/** Rows that the main thread can process at once without dropping a frame. */
const ROWS_PER_REQUEST = 2_000;

/** The parts of a run that has not started yet. */
interface RunParts {
  readonly setup: RunSetup;
  readonly bus: BusClient;
  readonly historian: HistorianClient;
  readonly frameBuilder: FrameBuilder;
  readonly history: TimelineBuilder;
}

export interface ResumedRun extends Pick<PagePart, 'notifications' | 'thrown'> {
  readonly from: Checkpoint;
  /** The journal entries executed before the checkpoint. */
  readonly executed: readonly JournalEntry[];
  /**
   * Backfills the trace before the checkpoint, leaving the historian idle half of the time. Resolves to true when the recording
   * covers the whole run, and to false if cancelled.
   *
   * @param onProgress receives the progress and returns false to cancel
   */
  backfill(onProgress: (percent: number) => boolean): Promise<boolean>;
}

/** Whether this engine build wrote the checkpoint, at a point of this journal no later than `openAt`. */
export function checkpointMatches(
  from: Checkpoint,
  engine: string,
  { journal, openAt }: Pick<RunSetup, 'journal' | 'openAt'>,
): boolean {
  if (from.engine === '' || from.engine !== engine || from.at > openAt || from.done > journal.length) return false;
  const last = journal[from.done - 1];
  const next = journal[from.done];
  return (last === undefined || last.at < from.at) && (next === undefined || next.at >= from.at);
}

/**
 * Starts the run at the checkpoint. Returns undefined if it does not match this run. Rejects, with nothing started, if it is
 * unreadable.
 */
export async function resumeFromCheckpoint(
  from: Checkpoint,
  { setup, bus, historian, frameBuilder, history }: RunParts,
): Promise<ResumedRun | undefined> {
  if (!checkpointMatches(from, ENGINE_ID, setup)) return undefined;
  const { journal } = setup;
  const executed = journal.slice(0, from.done);
  const read = async () => readCheckpoint(from).page();
  const [initialStore, page] = await Promise.all([bus.start({ ...setup, journal: journal.slice(from.done) }, from), read()]);
  frameBuilder.recording.initialStore = initialStore;
  restoreRecording(frameBuilder, history, page.view, executed, from.at);
  historian.startFrom(from);

  async function backfill(onProgress: (percent: number) => boolean): Promise<boolean> {
    const backfilled = createBackfill(frameBuilder.recording.members);
    let now = 0;
    let replayedCount = 0;
    for (let stride = INITIAL_STRIDE; now < from.at;) {
      if (!onProgress(Math.floor((100 * now) / from.at))) return false;
      const until = Math.min(from.at, now + stride);
      let next = replayedCount;
      while (next < executed.length && (executed[next] as JournalEntry).at < until) next++; // next < length
      const startedAt = performance.now();
      const rows = await historian.backfill(executed.slice(replayedCount, next), until);
      appendBackfill(backfilled, rows, frameBuilder);
      replayedCount = next;
      now = until;
      if (rows.count > ROWS_PER_REQUEST) stride = Math.max(INITIAL_STRIDE / 10, stride / 2);
      else if (rows.count < ROWS_PER_REQUEST / 2) stride = Math.min(MAX_STRIDE, stride * 2);
      const tookMs = performance.now() - startedAt;
      // The last slice releases the waiting queries, and their callers seek to the results, so the trace must be complete by then.
      if (now < from.at) await new Promise((resolve) => setTimeout(resolve, tookMs));
    }
    finishBackfill(frameBuilder, backfilled);
    return true;
  }

  return { from, executed, notifications: page.notifications, thrown: page.thrown, backfill };
}
