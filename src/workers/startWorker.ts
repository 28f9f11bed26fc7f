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
