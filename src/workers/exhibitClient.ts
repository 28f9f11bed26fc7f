/** Sends an exhibit's tasks to a worker of its own. While one is running, only the latest new task waits. */
import type { ExhibitResults, ExhibitTask } from './exhibits/exhibitWorker.ts';
import type { WorkerFailure } from './shared/protocol.ts';
import { failureOfEvent, isFailure } from './shared/workerFailure.ts';
import { startWorker } from './startWorker.ts';

export interface ExhibitClient<Task> {
  run(task: Task): void;
  /** Ends the worker. No callback is called after this. */
  dispose(): void;
}

export function startExhibitClient<Task extends ExhibitTask>(
  onResult: (task: Task, result: ExhibitResults[Task['type']]) => void,
  onFailure: (failure: WorkerFailure) => void,
): ExhibitClient<Task> {
  const worker = startWorker('exhibit');
  let running: Task | undefined;
  let waiting: Task | undefined;

  function startWaiting(): void {
    [running, waiting] = [waiting, undefined];
    if (running !== undefined) worker.postMessage(running);
  }

  worker.onmessage = ({ data }: MessageEvent<ExhibitResults[Task['type']] | WorkerFailure>) => {
    if (isFailure(data)) return onFailure(data);
    if (running !== undefined) onResult(running, data);
    startWaiting();
  };
  worker.onerror = (event) => onFailure(failureOfEvent('exhibit', event));
  return {
    run(task) {
      waiting = task;
      if (running === undefined) startWaiting();
    },
    dispose() {
      worker.onmessage = null;
      worker.onerror = null;
      worker.terminate();
    },
  };
}
