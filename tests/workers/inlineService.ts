/** A real request-and-reply worker in the test's own thread, behind a message port. */
import { loadService } from '../../src/workers/services.ts';
import type { ServiceRole, WorkerInit, WorkerRole } from '../../src/workers/shared/protocol.ts';

export type InlineService = Worker & { readonly isTerminated: boolean };

/** It still answers after `terminate`, like a worker whose reply was already on its way. */
export function startInlineService(role: WorkerRole): InlineService {
  const worker = {
    isTerminated: false,
    // Tests ask only for the roles of services.
    postMessage: (init: WorkerInit) => void loadService(role as ServiceRole).then((start) => start(init)),
    terminate() {
      worker.isTerminated = true;
    },
  };
  return worker as unknown as InlineService; // the client uses nothing else
}
