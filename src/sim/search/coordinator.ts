/**
 * Hands the tries of a search to workers in numbered batches. The result is the successful try with the lowest number, so it does
 * not depend on how many workers there are or how fast they run. The caller carries the messages and keeps the time.
 */
import type { SimTime } from '../run/scenario.ts';
import type { Counterexample } from './counterexample.ts';
import type { SearchOptions, SearchReport, SearchTask } from './searchTask.ts';

export type SearchState = {
  /** Schedules that have been run, and their total virtual time in µs. */
  readonly tries: number;
  readonly duration: SimTime;
} & (
  | { readonly phase: 'searching' | 'notFound' }
  /** `actions` is undefined until the first report. */
  | { readonly phase: 'shrinking'; readonly found: number; readonly actions: number | undefined }
  | { readonly phase: 'found'; readonly found: number; readonly counterexample: Counterexample }
);

export interface Coordinator {
  /** @param worker its index */
  receive(worker: number, report: SearchReport): void;
  /** Starts no more batches. A counterexample from those that are running is still shrunk. */
  stop(): void;
}

/** A fraction of a second of work, so that progress is steady and a search ends promptly. */
const BATCH_SIZE = 10;

/** @param workers for each worker, a function that posts a task to it; its reports must arrive asynchronously */
export function startCoordinator(
  options: SearchOptions,
  workers: readonly ((task: SearchTask) => void)[],
  onState: (state: SearchState) => void,
): Coordinator {
  const totals = { tries: 0, duration: 0 };
  let nextTry = 1;
  let running = 0;
  let found = Number.POSITIVE_INFINITY;
  let isStopped = false;

  function startBatch(worker: number): void {
    running++;
    workers[worker]?.({ ...options, type: 'batch', first: nextTry, count: BATCH_SIZE });
    nextTry += BATCH_SIZE;
  }

  function endBatch(worker: number, report: Extract<SearchReport, { type: 'batch' }>): SearchState {
    running--;
    totals.tries += report.tries;
    totals.duration += report.duration;
    found = Math.min(found, report.found ?? found);
    if (!isStopped && found > nextTry) startBatch(worker);
    if (running > 0) return { ...totals, phase: 'searching' };
    if (found > nextTry) return { ...totals, phase: 'notFound' };
    workers[worker]?.({ ...options, type: 'shrink', found });
    return { ...totals, phase: 'shrinking', found, actions: undefined };
  }

  for (const worker of workers.keys()) startBatch(worker);
  return {
    receive(worker, report) {
      if (report.type === 'batch') onState(endBatch(worker, report));
      else if (report.type === 'shrinking') onState({ ...totals, phase: 'shrinking', found, actions: report.actions });
      else onState({ ...totals, phase: 'found', found, counterexample: report.counterexample });
    },
    stop() {
      isStopped = true;
    },
  };
}
