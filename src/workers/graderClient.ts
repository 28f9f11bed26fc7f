/** Starts the workers that replay submissions, and replaces one whose replay passes its limit of real time. */
import { type Grader, type ItemTask, itemTasksOf, tooSlowVerdict, type Verdicts } from '../assignments/index.ts';
import { createRequestClient, type RequestClient } from './requestClient.ts';
import { errorOf } from './shared/workerFailure.ts';
import { parallelWorkerCount } from './startWorker.ts';

export interface Graders {
  readonly graders: readonly Grader[];
  /** Ends the workers. Their open tasks never settle. */
  stop(): void;
}

/** @param tasks how many there are to do */
export function startGraders(tasks: number): Graders {
  const started = Array.from({ length: Math.min(tasks, parallelWorkerCount()) }, () => startGrader(createRequestClient('grader')));
  return {
    graders: started.map(({ grader }) => grader),
    stop() {
      for (const { stop } of started) stop();
    },
  };
}

export function startGrader(client: RequestClient<'grader'>): { readonly grader: Grader; stop(): void } {
  let timer: ReturnType<typeof setTimeout> | undefined;

  function stop(): void {
    clearTimeout(timer);
    client.stop();
  }

  const judge = (task: ItemTask) =>
    new Promise<Verdicts[number]>((resolve, reject) => {
      let startMs: number | undefined;
      function interrupt(): void {
        stop();
        if ('attempt' in task) resolve(tooSlowVerdict(task));
      }
      client.request(task, {
        onOutcome(outcome) {
          clearTimeout(timer);
          if (outcome.ok) resolve(outcome.value);
          else reject(errorOf(outcome.error));
        },
        onProgress(limitMs) {
          clearTimeout(timer);
          startMs ??= performance.now();
          timer = setTimeout(interrupt, startMs + limitMs - performance.now());
        },
      });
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
