/** Simulates the short runs of an exhibit, in its worker. */
import type { Bytes } from '../../base/index.ts';
import { type SimTime, simulateLostWrites, simulatePutAndGet } from '../../sim/index.ts';

export type ExhibitTask =
  | { readonly type: 'lostWrites'; readonly crashAt: SimTime }
  | { readonly type: 'putAndGet'; readonly key: Bytes; readonly value: Bytes };

export interface ExhibitResults {
  readonly lostWrites: ReturnType<typeof simulateLostWrites>;
  readonly putAndGet: ReturnType<typeof simulatePutAndGet>;
}

export function simulateExhibit(task: ExhibitTask): ExhibitResults[ExhibitTask['type']] {
  return task.type === 'lostWrites' ? simulateLostWrites(task.crashAt) : simulatePutAndGet(task.key, task.value);
}
