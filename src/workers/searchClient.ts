/** Runs a counterexample search in workers of its own, which end with it. */
import {
  SEARCH_GRACE_MS,
  type SearchOptions,
  type SearchReport,
  type SearchState,
  type SearchTask,
  startCoordinator,
} from '../sim/index.ts';
import type { WorkerFailure } from './shared/protocol.ts';
import { failureOfEvent, isFailure } from './shared/workerFailure.ts';
import { parallelWorkerCount, startWorker } from './startWorker.ts';

export { runOfCounterexample } from '../runs/index.ts';

interface SearchListener {
  onState(state: SearchState): void;
  onFailure(failure: WorkerFailure): void;
}

/**
 * @param timeoutMs after this time, no more schedules are started; `SEARCH_GRACE_MS` later, the search ends with what it has
 * @returns a function that cancels the search; the listener is not called after it
 */
export function startSearch(options: SearchOptions, timeoutMs: number, { onState, onFailure }: SearchListener): () => void {
  const workers = Array.from({ length: parallelWorkerCount() }, () => startWorker('search'));
  const posts = workers.map((worker) => (task: SearchTask) => worker.postMessage(task));
  const coordinator = startCoordinator(options, posts, (state) => {
    if (state.phase === 'found' || state.phase === 'notFound') cancel();
    onState(state);
  });
  let timer = setTimeout(() => {
    coordinator.stop();
    timer = setTimeout(coordinator.finish, SEARCH_GRACE_MS);
  }, timeoutMs);

  function cancel(): void {
    clearTimeout(timer);
    for (const worker of workers) {
      worker.onmessage = null;
      worker.onerror = null;
      worker.terminate();
    }
  }

  function fail(failure: WorkerFailure): void {
    cancel();
    onFailure(failure);
  }

  for (const [index, worker] of workers.entries()) {
    worker.onmessage = ({ data }: MessageEvent<SearchReport | WorkerFailure>) =>
      isFailure(data) ? fail(data) : coordinator.receive(index, data);
    worker.onerror = (event) => fail(failureOfEvent('search', event));
  }
  return cancel;
}
