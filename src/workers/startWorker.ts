/** Starts a worker from the main thread. */

import entryUrl from './entry.ts?worker&url';
import { takePrestartedBus } from './mainThread/prestartBus.ts';
import { createWorker } from './shared/createWorker.ts';
import type { WorkerRole } from './shared/protocol.ts';

export function startWorker(role: WorkerRole): Worker {
  const prestarted = role === 'bus' ? takePrestartedBus() : undefined;
  return prestarted ?? createWorker(entryUrl, role);
}

const MIN_WORKERS = 2;
const MAX_WORKERS = 4;

/** How many workers share a long job. Where there are enough cores, one is left to the page. */
export function parallelWorkerCount(): number {
  return Math.min(MAX_WORKERS, Math.max(MIN_WORKERS, navigator.hardwareConcurrency - 1));
}
