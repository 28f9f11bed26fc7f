/** Starts the painter worker. A lazy-loaded chunk, since the first paint does not need it. */
import { createWorker } from '../../../../workers/index.ts';
import painterUrl from './painterWorker.ts?worker&url';

/**
 * @param onChange called with the worker once it is ready, and with undefined if it fails
 * @param onMissing called too if its script could not be loaded
 * @returns a function that terminates the worker
 */
export function startPainter(onChange: (worker: Worker | undefined) => void, onMissing: () => void): () => void {
  const worker = createWorker(painterUrl, 'painter');
  worker.onmessage = () => onChange(worker);
  worker.onerror = (event) => {
    if (!(event instanceof ErrorEvent)) onMissing();
    worker.terminate();
    onChange(undefined);
  };
  return () => worker.terminate();
}
