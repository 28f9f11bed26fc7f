/** Writes a run as a lesson in a worker of its own. Replays do not yield, so it is cancelled by terminating the worker. */
import { wrap } from 'comlink';
import type { RunLesson, writeRunAsLesson } from '../../compiler/index.ts';

export type ConversionInput = Parameters<typeof writeRunAsLesson>;

export function convertRun(worker: Worker, input: ConversionInput, signal: AbortSignal): Promise<RunLesson> {
  return new Promise<RunLesson>((resolve, reject) => {
    signal.throwIfAborted();
    signal.addEventListener('abort', () => reject(signal.reason));
    worker.addEventListener('error', () => reject(new Error('the compiler worker failed')));
    wrap<typeof writeRunAsLesson>(worker)(...input).then(resolve, reject);
  }).finally(() => worker.terminate());
}
