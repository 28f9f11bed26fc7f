/**
 * Hands the tries of a search to workers in numbered batches. The result is the successful try with the lowest number, so it does
 * not depend on how many workers there are or how fast they run. The caller carries the messages and keeps the time.
 */
import { assert } from '../../base/index.ts';
import type { SimTime } from '../run/scenario.ts';
import type { SearchHit, SearchOptions, SearchReport, SearchTask } from './searchTask.ts';

export type SearchState = {
  /** Schedules that have been run, and their total virtual time in µs. */
  readonly tries: number;
  readonly duration: SimTime;
} & (
  | { readonly phase: 'searching' | 'notFound' }
  | { readonly phase: 'shrinking'; readonly triesUntilFound: number; readonly actions: number }
  /** `isShrunk` is false if the time ran out first. */
  | (SearchHit & { readonly phase: 'found'; readonly isShrunk: boolean })
);

export interface Coordinator {
  /** @param worker its index */
  receive(worker: number, report: SearchReport): void;
  /** Starts no more batches. A counterexample from those that are running is still shrunk. */
  stop(): void;
  /** Reports the result so far as the last state, without waiting for the workers. */
  finish(): void;
}

/** Real time from `stop` at the timeout to `finish`. */
export const SEARCH_GRACE_MS = 3_000;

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
  let best: SearchHit | undefined;
  let isStopped = false;

  function startBatch(worker: number): void {
    running++;
    workers[worker]?.({ ...options, type: 'batch', first: nextTry, count: BATCH_SIZE });
    nextTry += BATCH_SIZE;
  }

  function endBatch(worker: number, { tries, duration, find }: Extract<SearchReport, { type: 'batch' }>): SearchState {
    running--;
    totals.tries += tries;
    totals.duration += duration;
    if (find !== undefined && (best === undefined || find.found < best.found)) best = find;
    if (!isStopped && best === undefined) startBatch(worker);
    if (running > 0) return { ...totals, phase: 'searching' };
    if (best === undefined) return result(false);
    workers[worker]?.({ ...options, type: 'shrink', found: best.found });
    return shrinking(best);
  }

  function shrinking({ found, counterexample }: SearchHit): SearchState {
    return { ...totals, phase: 'shrinking', triesUntilFound: found, actions: counterexample.journal.length };
  }

  function result(isShrunk: boolean): SearchState {
    return best === undefined ? { ...totals, phase: 'notFound' } : { ...totals, ...best, phase: 'found', isShrunk };
  }

  for (const worker of workers.keys()) startBatch(worker);
  return {
    receive(worker, report) {
      if (report.type === 'batch') return onState(endBatch(worker, report));
      assert(best !== undefined, 'only a find is shrunk');
      best = { ...best, counterexample: report.counterexample };
      onState(report.type === 'shrunk' ? result(true) : shrinking(best));
    },
    stop() {
      isStopped = true;
    },
    finish: () => onState(result(false)),
  };
}
