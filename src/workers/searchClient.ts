/** Runs a counterexample search in workers of its own, which end with it. */
import { SEARCH_GRACE_MS, type SearchOptions, type SearchState, type SearchTask, startCoordinator } from '../sim/index.ts';
import { createRequestClient } from './requestClient.ts';
import type { WorkerFailure } from './shared/protocol.ts';
import { parallelWorkerCount } from './startWorker.ts';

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
  const clients = Array.from({ length: parallelWorkerCount() }, () => createRequestClient('search'));
  const posts = clients.map((client, index) => (task: SearchTask) => {
    client.request(task, {
      onOutcome: (outcome) => (outcome.ok ? coordinator.receive(index, outcome.value) : fail(outcome.error)),
      onProgress: (report) => coordinator.receive(index, report),
    });
  });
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
    for (const client of clients) client.stop();
  }

  function fail(failure: WorkerFailure): void {
    cancel();
    onFailure(failure);
  }

  return cancel;
}
