/** Sends an exhibit's tasks to a worker of its own. While one is running, only the latest new task waits. */
import type { ExhibitResults, ExhibitTask } from './exhibits/exhibitWorker.ts';
import { createRequestClient } from './requestClient.ts';
import type { WorkerFailure } from './shared/protocol.ts';

export interface ExhibitClient<Task> {
  run(task: Task): void;
  /** Ends the worker. No callback is called after this. */
  dispose(): void;
}

export function startExhibitClient<Task extends ExhibitTask>(
  onResult: (task: Task, result: ExhibitResults[Task['type']]) => void,
  onFailure: (failure: WorkerFailure) => void,
  client = createRequestClient('exhibit'),
): ExhibitClient<Task> {
  let isRunning = false;
  let waiting: Task | undefined;

  function run(task: Task): void {
    waiting = isRunning ? task : undefined;
    if (isRunning) return;
    isRunning = true;
    client.request(task, {
      onOutcome(outcome) {
        if (!outcome.ok) return onFailure(outcome.error);
        isRunning = false;
        if (waiting !== undefined) run(waiting);
        onResult(task, outcome.value as ExhibitResults[Task['type']]); // a result has its task's type
      },
    });
  }

  return { run, dispose: client.stop };
}
