/** Analyzes figures in a worker, one at a time. The search is synchronous, so a superseded one is ended by terminating its worker. */
import type { Result } from '../base/index.ts';
import type { Figure, Verdict } from '../figures/index.ts';
import type { WorkerFailure } from './shared/protocol.ts';
import { failureOfEvent, isFailure } from './shared/workerFailure.ts';
import { startWorker } from './startWorker.ts';

export type FigureOutcome = Result<Verdict, WorkerFailure>;

export interface FigureClient {
  /** Cancels the previous analysis. */
  analyze(figure: Figure, onOutcome: (outcome: FigureOutcome) => void): void;
  /** Ends the running analysis, if any, without calling its callback. An idle worker stays. */
  cancel(): void;
  /** Ends the worker. A later analysis starts another. */
  stop(): void;
}

export function createFigureClient(createWorker: () => Worker = () => startWorker('figure')): FigureClient {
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

  function analyze(figure: Figure, onOutcome: (outcome: FigureOutcome) => void): void {
    function fail(error: WorkerFailure): void {
      stop();
      onOutcome({ ok: false, error });
    }
    cancel();
    worker ??= createWorker();
    isBusy = true;
    worker.onmessage = ({ data }: MessageEvent<Verdict | WorkerFailure>) => {
      if (isFailure(data)) return fail(data);
      isBusy = false;
      onOutcome({ ok: true, value: data });
    };
    worker.onerror = (event) => fail(failureOfEvent('figure', event));
    worker.postMessage(figure);
  }

  return { analyze, cancel, stop };
}
