/** Sends requests to a worker, one at a time. Its work is synchronous, so a superseded request is ended by terminating the worker. */
import type { Result } from '../base/index.ts';
import type { WorkerFailure, WorkerRole } from './shared/protocol.ts';
import { failureOfEvent, isFailure } from './shared/workerFailure.ts';
import { startWorker } from './startWorker.ts';

export interface RequestClient<Input, Output> {
  /** Cancels the previous request. */
  request(input: Input, onOutcome: (outcome: Result<Output, WorkerFailure>) => void): void;
  /** Ends the running request, if any, without calling its callback. An idle worker stays. */
  cancel(): void;
  /** Ends the worker. A later request starts another. */
  stop(): void;
}

export function createRequestClient<Input, Output extends object>(
  role: WorkerRole,
  createWorker: () => Worker = () => startWorker(role),
): RequestClient<Input, Output> {
  let worker: Worker | undefined;
  let isBusy = false;

  function stop(): void {
    if (worker !== undefined) {
      worker.onmessage = null;
      worker.onerror = null;
      worker.terminate();
    }
    worker = undefined;
    isBusy = false;
  }

  function cancel(): void {
    if (isBusy) stop();
  }

  function request(input: Input, onOutcome: (outcome: Result<Output, WorkerFailure>) => void): void {
    function fail(error: WorkerFailure): void {
      stop();
      onOutcome({ ok: false, error });
    }
    cancel();
    worker ??= createWorker();
    isBusy = true;
    worker.onmessage = ({ data }: MessageEvent<Output | WorkerFailure>) => {
      if (isFailure(data)) return fail(data);
      isBusy = false;
      onOutcome({ ok: true, value: data });
    };
    worker.onerror = (event) => fail(failureOfEvent(role, event));
    worker.postMessage(input);
  }

  return { request, cancel, stop };
}
