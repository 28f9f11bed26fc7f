/**
 * Prestarts the bus worker of the page's first run. The first-paint script calls it, so that the worker loads its code in parallel
 * with the main bundle; `openFirstRun` then takes the worker over.
 */
import { createWorker } from '../shared/createWorker.ts';

declare global {
  interface Window {
    /** Cleared when the worker is taken or fails. */
    etcdscopeBus?: Worker | undefined;
  }
}

/** @param address URL of the worker entry */
export function prestartBus(address: string): void {
  const worker = createWorker(address, 'bus');
  const forget = () => {
    window.etcdscopeBus = undefined;
  };
  // The only unsolicited message is a startup failure. The page then starts another worker, which reports the cause.
  worker.onerror = forget;
  worker.onmessage = forget;
  window.etcdscopeBus = worker;
}

export function takePrestartedBus(): Worker | undefined {
  const worker = window.etcdscopeBus;
  window.etcdscopeBus = undefined;
  return worker;
}
