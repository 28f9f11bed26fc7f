/** The factory of all workers, on the main thread and in the bus. */
import { installTrustedTypesPolicy } from './trustedTypes.ts';

/** @param scriptUrl from an import with `?worker&url`: a module on a site, and a blob in the single file */
export function createWorker(scriptUrl: string, name: string): Worker {
  installTrustedTypesPolicy();
  // From file://, Chromium starts a blob only as a classic worker.
  return new Worker(scriptUrl, { type: /^(blob|data):/.test(scriptUrl) ? 'classic' : 'module', name });
}

/** In the single file, the function that wraps this worker's script (`scripts/build/singleFilePlugin.ts`). */
declare const etcdscopeWorkerScript: (() => void) | undefined;

let ownScriptUrl: string | undefined;

/**
 * Starts this worker's own script again. From file://, Chromium allows only a blob that the worker has made, and WebKit only a data
 * URL.
 */
export function createNestedWorker(name: string): Worker {
  if (typeof etcdscopeWorkerScript === 'undefined') return createWorker(location.href, name);
  const source = (): string => `(${etcdscopeWorkerScript})()`;
  ownScriptUrl ??= URL.createObjectURL(new Blob([source()], { type: 'text/javascript' }));
  try {
    return createWorker(ownScriptUrl, name);
  } catch {
    ownScriptUrl = `data:text/javascript;charset=utf-8,${encodeURIComponent(source())}`;
    return createWorker(ownScriptUrl, name);
  }
}
