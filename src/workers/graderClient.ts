/** Starts the workers that replay submissions, and replaces one whose replay passes its limit of real time. */
import { type AttemptTask, attemptsOf, type Grader, tooSlowVerdict, type Verdicts } from '../assignments/index.ts';
import type { GraderReport } from './grader/graderWorker.ts';
import type { WorkerFailure } from './shared/protocol.ts';
import { errorOf, failureOfEvent, isFailure } from './shared/workerFailure.ts';
import { parallelWorkerCount, startWorker } from './startWorker.ts';

export interface Graders {
  readonly graders: readonly Grader[];
  /** Ends the workers. Their open tasks never settle. */
  stop(): void;
}

/** @param tasks how many there are to do */
export function startGraders(tasks: number): Graders {
  const started = Array.from({ length: Math.min(tasks, parallelWorkerCount()) }, () => startGrader(() => startWorker('grader')));
  return {
    graders: started.map(({ grader }) => grader),
    stop() {
      for (const { stop } of started) stop();
    },
  };
}

export function startGrader(createWorker: () => Worker): { readonly grader: Grader; stop(): void } {
  let worker = createWorker();
  let timer: ReturnType<typeof setTimeout> | undefined;

  function stop(): void {
    clearTimeout(timer);
    worker.onmessage = null;
    worker.onerror = null;
    worker.terminate();
  }

  const replay = (attempt: AttemptTask) =>
    new Promise<Verdicts[number]>((resolve, reject) => {
      let startMs: number | undefined;
      const fail = (failure: WorkerFailure) => reject(errorOf(failure));
      function interrupt(): void {
        stop();
        worker = createWorker();
        resolve(tooSlowVerdict(attempt));
      }
      worker.onmessage = ({ data }: MessageEvent<GraderReport | WorkerFailure>) => {
        clearTimeout(timer);
        if (isFailure(data)) return fail(data);
        if ('verdict' in data) return resolve(data.verdict);
        startMs ??= performance.now();
        timer = setTimeout(interrupt, startMs + data.timeLimitMs - performance.now());
      };
      worker.onerror = (event) => fail(failureOfEvent('grader', event));
      worker.postMessage(attempt);
    });

  return {
    async grader(task) {
      const verdicts: Verdicts[number][] = [];
      for (const attempt of attemptsOf(task)) verdicts.push(attempt && (await replay(attempt)));
      return verdicts;
    },
    stop,
  };
}
