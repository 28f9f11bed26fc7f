/** Starts the workers that replay submissions, and replaces one whose replay passes its limit of real time. */
import { type Grader, type ItemTask, itemTasksOf, tooSlowVerdict, type Verdicts } from '../assignments/index.ts';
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

  const judge = (task: ItemTask) =>
    new Promise<Verdicts[number]>((resolve, reject) => {
      let startMs: number | undefined;
      const fail = (failure: WorkerFailure) => reject(errorOf(failure));
      function interrupt(): void {
        stop();
        worker = createWorker();
        if ('attempt' in task) resolve(tooSlowVerdict(task));
      }
      worker.onmessage = ({ data }: MessageEvent<GraderReport | WorkerFailure>) => {
        clearTimeout(timer);
        if (isFailure(data)) return fail(data);
        if ('verdict' in data) return resolve(data.verdict);
        startMs ??= performance.now();
        timer = setTimeout(interrupt, startMs + data.timeLimitMs - performance.now());
      };
      worker.onerror = (event) => fail(failureOfEvent('grader', event));
      worker.postMessage(task);
    });

  return {
    async grader(task) {
      const verdicts: Verdicts[number][] = [];
      for (const each of itemTasksOf(task)) verdicts.push(each && (await judge(each)));
      return verdicts;
    },
    stop,
  };
}
