/** Starts a worker from the main thread. */

import { takePrestartedBus } from './mainThread/prestartBus.ts';
import type { WorkerRole } from './shared/protocol.ts';
import { installTrustedTypesPolicy } from './shared/trustedTypes.ts';

export function startWorker(role: WorkerRole): Worker {
  const prestarted = role === 'bus' ? takePrestartedBus() : undefined;
  if (prestarted !== undefined) return prestarted;
  installTrustedTypesPolicy();
  return new Worker(new URL('./entry.ts', import.meta.url), { type: 'module', name: role });
}

const MIN_WORKERS = 2;
const MAX_WORKERS = 4;

/** How many workers share a long job. Where there are enough cores, one is left to the page. */
export function parallelWorkerCount(): number {
  return Math.min(MAX_WORKERS, Math.max(MIN_WORKERS, navigator.hardwareConcurrency - 1));
}
