/** Starts the workers that replay submissions. */
import type { Grader, Verdicts } from '../assignments/index.ts';
import type { WorkerFailure } from './shared/protocol.ts';
import { failureOfEvent, isFailure } from './shared/workerFailure.ts';
import { parallelWorkerCount, startWorker } from './startWorker.ts';

export interface Graders {
  readonly graders: readonly Grader[];
  /** Ends the workers. Their open tasks never settle. */
  stop(): void;
}

/** @param tasks how many there are to do */
export function startGraders(tasks: number): Graders {
  const workers = Array.from({ length: Math.min(tasks, parallelWorkerCount()) }, () => startWorker('grader'));
  return {
    graders: workers.map(graderOf),
    stop() {
      for (const worker of workers) worker.terminate();
    },
  };
}

function graderOf(worker: Worker): Grader {
  return (task) =>
    new Promise((resolve, reject) => {
      const fail = ({ failure }: WorkerFailure) => reject(new Error(failure));
      worker.onmessage = ({ data }: MessageEvent<Verdicts | WorkerFailure>) => (isFailure(data) ? fail(data) : resolve(data));
      worker.onerror = (event) => fail(failureOfEvent('grader', event));
      worker.postMessage(task);
    });
}
