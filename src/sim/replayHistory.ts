/**
 * Replays a run inline from (scenario, seed, journal) and restores its state at any past time (`historyQueries.ts` reads it). It
 * clones the cluster every 10 virtual seconds, with structural sharing, and replays from the nearest clone. Comparing its trace
 * digest with the live run's verifies determinism.
 *
 * The long interval saves memory, but lengthens replays. All clones share their log entries (`src/base/chunkedList.ts`), whereas
 * `structuredClone` would repeat the whole log in each.
 */
import { assert } from '../base/index.ts';
import { describeApiError, type WatchEvent, type WatchRequest } from '../engine/server/index.ts';
import { advanceInline, cloneInlineRun, createInlineRun, type InlineRun } from './driver/inlineDriver.ts';
import { type ClientNotification, isAtRowBudget, loadJournal, type ReleasedOutput } from './kernel/index.ts';
import type { JournalEntry } from './run/action.ts';
import { type Scenario, SECOND, type SimTime } from './run/scenario.ts';
import { traceDigest } from './run/trace.ts';

/** Virtual time between two checkpoints. */
const CHECKPOINT_INTERVAL = 10 * SECOND;
/** Number of ended watches that are retained. */
const MAX_ENDED_WATCHES = 256;

export interface History {
  readonly run: InlineRun;
  /** Clones of the run in ascending time; the first is of the history's start. */
  readonly checkpoints: InlineRun[];
  /** Every watch request so far, by call number. */
  readonly watchCalls: Map<number, WatchCall>;
  /** Ended watches, in the order in which their clients were notified. */
  readonly endedWatches: EndedWatch[];
  /** The events that each watch's client has received since the history's start, by call number. */
  readonly watchEvents: Map<number, ReceivedEvent[]>;
  /** When each watch's client learned of its creation, and the first revision that it covers; also since the history's start. */
  readonly watchStarts: Map<number, { readonly time: SimTime; readonly revision: number }>;
  readonly observer: HistoryObserver | undefined;
}

/** Maintains additional state alongside a history, and can copy it at the same checkpoints. */
export interface HistoryObserver {
  onRelease(released: ReleasedOutput): void;
  /** Called when the history takes a checkpoint. */
  onCheckpoint(at: SimTime): void;
}

export interface ReceivedEvent {
  readonly time: SimTime;
  readonly event: WatchEvent;
}

interface WatchCall {
  readonly client: number;
  readonly request: WatchRequest;
  readonly text: string;
}

/** A watch's request and the client that sent it. */
export interface WatchOrigin extends WatchCall {
  readonly call: number;
}

export interface EndedWatch extends WatchOrigin {
  readonly time: SimTime;
  /** If > 0, the start revision was compacted, and this is the oldest readable one. */
  readonly compactRevision: number;
  /** The server's message; '' if the client cancelled the watch. */
  readonly reason: string;
}

/** The history of a run at time 0. @param maxRows its row budget */
export function createHistory(scenario: Scenario, observer?: HistoryObserver, maxRows = Number.POSITIVE_INFINITY): History {
  return historyFrom({ run: createInlineRun(scenario, { maxRows }), watchCalls: new Map(), endedWatches: [] }, observer);
}

/** A history that starts in the middle of a run. It takes ownership of its arguments. */
export function historyFrom(
  { run, watchCalls, endedWatches }: Pick<History, 'run' | 'watchCalls' | 'endedWatches'>,
  observer?: HistoryObserver,
): History {
  observer?.onCheckpoint(run.kernel.now);
  return {
    run,
    checkpoints: [cloneInlineRun(run)],
    watchCalls,
    endedWatches,
    watchEvents: new Map(),
    watchStarts: new Map(),
    observer,
  };
}

/**
 * Prepends the earlier part to a history that started mid-run.
 *
 * @param earlier a history that has been replayed up to that start
 */
export function prependHistory({ run, checkpoints, watchEvents, watchStarts }: History, earlier: History): void {
  const { now, done, journal } = earlier.run.kernel;
  assert(checkpoints[0]?.kernel.now === now, 'the prepended history ends at the first checkpoint', { end: now });
  checkpoints.unshift(...earlier.checkpoints);
  for (const [call, events] of earlier.watchEvents) watchEvents.set(call, events.concat(watchEvents.get(call) ?? []));
  for (const [call, start] of earlier.watchStarts) watchStarts.set(call, start);
  for (let order = 0; order < done; order++) run.kernel.journal[order] = journal[order] as JournalEntry; // order < done
}

/**
 * Replays the run up to `until`, or to its row budget.
 *
 * @param entries the journal entries since the previous call
 * @returns the digest of the trace so far
 */
export function replayHistory(history: History, entries: readonly JournalEntry[], until: SimTime): string {
  const { run, checkpoints } = history;
  loadJournal(run.kernel, entries);
  for (const { action } of entries) {
    if (action.type !== 'call' || action.request.type !== 'watch') continue;
    const { client, request, text } = action;
    history.watchCalls.set(action.call, { client, request, text });
  }
  while (run.kernel.now < until && !isAtRowBudget(run.kernel)) {
    const last = checkpoints.at(-1)?.kernel.now ?? 0;
    const released = advanceInline(run, Math.min(until, last + CHECKPOINT_INTERVAL));
    for (const item of released.notifications) recordWatchNotification(history, item);
    history.observer?.onRelease(released);
    if (run.kernel.now < last + CHECKPOINT_INTERVAL) continue;
    checkpoints.push(cloneInlineRun(run));
    history.observer?.onCheckpoint(run.kernel.now);
  }
  return traceDigest(run.kernel.hash);
}

/**
 * Replays the same run, as far as this history has, with --log-level debug. It needs a separate history, because at that level etcd
 * also phrases some other lines differently. Only the log lines differ.
 *
 * @param before the previous result, which is continued
 */
export function debugLevelHistory({ run: { kernel } }: History, before: History | undefined): History {
  const { scenario, journal, now } = kernel;
  const detailed = before ?? createHistory({ ...scenario, options: { ...scenario.options, logLevel: 'debug' } });
  const known = detailed.run.kernel.journal.length;
  replayHistory(detailed, journal.slice(known), now);
  return detailed;
}

function recordWatchNotification(history: History, notifications: ClientNotification): void {
  const origin = history.watchCalls.get(notifications.call);
  if (origin === undefined) return;
  const { time, call } = notifications;
  if (notifications.type === 'message') {
    const { response } = notifications;
    if (response.type !== 'watch') return;
    if (response.created && !response.canceled)
      history.watchStarts.set(call, { time, revision: origin.request.startRevision || response.header.revision + 1 });
    const received = history.watchEvents.get(call) ?? [];
    for (const event of response.events) received.push({ time, event });
    history.watchEvents.set(call, received);
    if (!response.canceled) return;
    addEndedWatch(history, { ...origin, call, time, compactRevision: response.compactRevision, reason: response.cancelReason });
  } else if (notifications.type === 'end' && history.endedWatches.findLast((watch) => watch.call === call) === undefined) {
    const reason = notifications.outcome.type === 'error' ? describeApiError(notifications.outcome.error).text : '';
    addEndedWatch(history, { ...origin, call, time, compactRevision: 0, reason });
  }
}

function addEndedWatch(history: History, watch: EndedWatch): void {
  history.endedWatches.push(watch);
  if (history.endedWatches.length > MAX_ENDED_WATCHES) history.endedWatches.shift();
}

/** The last copy that `runAt` made. During playback each query is a little later than the one before, and replays from there. */
const lastCopies = new WeakMap<History, InlineRun>();

/** The run at `time`, for reading only: the history's own run if `time` is its end, otherwise a copy. */
export function runAt(history: History, time: SimTime): InlineRun {
  if (time === history.run.kernel.now) return history.run;
  const last = lastCopies.get(history);
  if (last?.kernel.now === time) return last;
  const checkpoints = [...history.checkpoints, ...(last === undefined ? [] : [last])].sort((a, b) => a.kernel.now - b.kernel.now);
  const { run } = copyAt({ ...history, checkpoints }, time);
  lastCopies.set(history, run);
  return run;
}

/** A copy of the run at `time`, with the output released since the preceding checkpoint. */
export function copyAt(
  { run, checkpoints }: History,
  time: SimTime,
): { run: InlineRun; checkpoint: SimTime; since: ReleasedOutput } {
  assert(time <= run.kernel.now, 'the queried time has been replayed', { time, now: run.kernel.now });
  const before = checkpoints.findLast((checkpoint) => checkpoint.kernel.now <= time);
  assert(before !== undefined, 'a checkpoint exists at or before the queried time', { time });
  const copy = cloneInlineRun(before);
  // A checkpoint holds the journal up to its own time; later entries come from the current run.
  loadJournal(
    copy.kernel,
    run.kernel.journal.slice(copy.kernel.journal.length).filter((entry) => entry.at < time),
  );
  return { run: copy, checkpoint: before.kernel.now, since: advanceInline(copy, time) };
}
