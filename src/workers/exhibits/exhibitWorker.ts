/** The worker that simulates the short runs of an exhibit. It answers each task in order, and keeps no state. */
import type { Bytes } from '../../base/index.ts';
import { type SimTime, simulateLostWrites, simulatePutAndGet } from '../../sim/index.ts';

export type ExhibitTask =
  | { readonly type: 'lostWrites'; readonly crashAt: SimTime }
  | { readonly type: 'putAndGet'; readonly key: Bytes; readonly value: Bytes };

export interface ExhibitResults {
  readonly lostWrites: ReturnType<typeof simulateLostWrites>;
  readonly putAndGet: ReturnType<typeof simulatePutAndGet>;
}

export function startExhibitWorker(post: (result: ExhibitResults[ExhibitTask['type']]) => void): (message: unknown) => void {
  return (message) => {
    const task = message as ExhibitTask; // the page sends only tasks
    post(task.type === 'lostWrites' ? simulateLostWrites(task.crashAt) : simulatePutAndGet(task.key, task.value));
  };
}
