/**
 * The entry point of the bus, member, historian, search, exhibit, grader, figure and exercise workers. The worker's name selects
 * its role, whose code is imported on demand, so that all workers share the same chunks. Messages that arrive before the role has
 * loaded are buffered.
 */
import { loadService } from './services.ts';
import { createNestedWorker } from './shared/createWorker.ts';
import type { ServiceRole, WorkerFailure, WorkerInit, WorkerRole } from './shared/protocol.ts';
import { isChunkError } from './shared/workerFailure.ts';

const scope = self as unknown as DedicatedWorkerScope; // the DOM library types `self` as a window

/** The part of `DedicatedWorkerGlobalScope` that the roles use. */
export interface DedicatedWorkerScope {
  readonly name: string;
  hasStarted?: boolean;
  postMessage(message: unknown, transfer?: Transferable[]): void;
  addEventListener(type: 'message', listener: (event: MessageEvent<unknown>) => void): void;
  addEventListener(type: 'unhandledrejection', listener: (event: PromiseRejectionEvent) => void): void;
  removeEventListener(type: 'message', listener: (event: MessageEvent<unknown>) => void): void;
}

const buffered: MessageEvent<unknown>[] = [];
const buffer = (event: MessageEvent<unknown>) => void buffered.push(event);

// WebKit evaluates a worker's entry module a second time when a chunk imports it.
if (scope.hasStarted !== true) {
  scope.hasStarted = true;
  scope.addEventListener('message', buffer);
  scope.addEventListener('unhandledrejection', ({ reason }) => reportFailure(reason, isChunkError(reason)));
  void start(scope.name as WorkerRole); // workers are only ever named by a role
}

/** Posts the error to the parent, which gets no event for an unhandled rejection inside a worker. */
function reportFailure(error: unknown, isMissing: boolean): void {
  const failure = `${scope.name}: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`;
  scope.postMessage({ failure, isMissing } satisfies WorkerFailure);
}

async function start(role: WorkerRole): Promise<void> {
  let listen: (message: unknown) => void;
  try {
    listen = await loadRole(role);
  } catch (error) {
    return reportFailure(error, true);
  }
  scope.removeEventListener('message', buffer);
  for (const event of buffered) listen(event.data);
  scope.addEventListener('message', (event) => listen(event.data));
}

async function loadRole(role: WorkerRole): Promise<(message: unknown) => void> {
  if (role === 'bus') {
    const { startBus } = await import('./bus/bus.ts');
    const init = startBus(createNestedWorker);
    return (message) => init(message as WorkerInit); // the page sends the init message first
  }
  if (role === 'historian') {
    const { startHistorian } = await import('./historian/historian.ts');
    return (message) => startHistorian(message as WorkerInit); // the page sends the init message first
  }
  if (role.startsWith('member:')) {
    const { startMember } = await import('./member/member.ts');
    return startMember((message) => scope.postMessage(message));
  }
  const init = await loadService(role as ServiceRole); // no other role is left
  return (message) => init(message as WorkerInit); // the page sends only the init message
}
