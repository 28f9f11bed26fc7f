/** The factory of all workers, on the main thread and in the bus. */
import { installTrustedTypesPolicy } from './trustedTypes.ts';

/** @param scriptUrl from an import with `?worker&url`: a module on a site, and a blob in the single file */
export function createWorker(scriptUrl: string, name: string): Worker {
  installTrustedTypesPolicy();
  // From file://, Chromium starts a blob only as a classic worker.
  return new Worker(scriptUrl, { type: scriptUrl.startsWith('blob:') ? 'classic' : 'module', name });
}

/** In the single file, the function that wraps this worker's script (`scripts/build/singleFilePlugin.ts`). */
declare const etcdscopeWorkerScript: (() => void) | undefined;

let ownBlobUrl: string | undefined;

/** The URL from which this worker can start its own script again. From file://, Chromium allows only a blob that the worker has made. */
export function ownScriptUrl(): string {
  if (typeof etcdscopeWorkerScript === 'undefined') return location.href;
  ownBlobUrl ??= URL.createObjectURL(new Blob([`(${etcdscopeWorkerScript})()`], { type: 'text/javascript' }));
  return ownBlobUrl;
}
