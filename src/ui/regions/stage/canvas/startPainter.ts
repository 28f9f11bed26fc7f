/** Starts the painter worker. A lazy-loaded chunk, since the first paint does not need it. */

/**
 * @param onChange called with the worker once it is ready, and with undefined if it fails
 * @param onMissing called too if its script could not be loaded
 * @returns a function that terminates the worker
 */
export function startPainter(onChange: (worker: Worker | undefined) => void, onMissing: () => void): () => void {
  const worker = new Worker(new URL('./painterWorker.ts', import.meta.url), { type: 'module', name: 'painter' });
  worker.onmessage = () => onChange(worker);
  worker.onerror = (event) => {
    if (!(event instanceof ErrorEvent)) onMissing();
    worker.terminate();
    onChange(undefined);
  };
  return () => worker.terminate();
}
