/**
 * Calls a worker of services.ts, one request at a time. Its work is synchronous, so a superseded request is ended by terminating
 * it.
 */
import { expose, wrap } from 'comlink';
import { fail, ok, type Result } from '../base/index.ts';
import type { Services } from './services.ts';
import type { ServiceRole, WorkerFailure, WorkerInit } from './shared/protocol.ts';
import { failureOfEvent } from './shared/workerFailure.ts';
import { startWorker } from './startWorker.ts';

export type RequestOutcome<Role extends ServiceRole> = Result<Services[Role]['output'], WorkerFailure>;

interface RequestListener<Role extends ServiceRole> {
  onOutcome(outcome: RequestOutcome<Role>): void;
  onProgress?(progress: Services[Role]['progress']): void;
}

export interface RequestClient<Role extends ServiceRole> {
  /** Cancels the previous request. A failure ends the worker. */
  request(input: Services[Role]['input'], listener: RequestListener<Role>): void;
  /** Ends the running request, if any, without calling its listener. An idle worker stays. */
  cancel(): void;
  /** Like `cancel`, and ends the worker. A later request starts another. */
  stop(): void;
}

export function createRequestClient<Role extends ServiceRole>(role: Role, createWorker = startWorker): RequestClient<Role> {
  let connection: { readonly worker: Worker; send(input: unknown): void } | undefined;
  let pending: RequestListener<Role> | undefined;

  function connect(): NonNullable<typeof connection> {
    const worker = createWorker(role);
    const { port1, port2 } = new MessageChannel();
    const service = wrap<(input: unknown) => unknown>(port1);
    // A terminated worker's last messages may still arrive.
    const isCurrent = () => connection?.worker === worker;
    function settle(outcome: Result<unknown, WorkerFailure>): void {
      if (!isCurrent()) return;
      const listener = pending;
      pending = undefined;
      if (!outcome.ok) stop();
      listener?.onOutcome(outcome as RequestOutcome<Role>); // the role's service has returned it
    }
    expose((progress: Services[Role]['progress']) => void (isCurrent() && pending?.onProgress?.(progress)), port1);
    worker.onmessage = ({ data }: MessageEvent<WorkerFailure>) => settle(fail(data)); // everything else arrives on the port
    worker.onerror = (event) => settle(fail(failureOfEvent(role, event)));
    worker.postMessage({ control: port2 } satisfies WorkerInit, [port2]);
    const failureOfThrow = (error: unknown) => fail({ failure: String(error), isMissing: false });
    return { worker, send: (input) => void service(input).then(ok, failureOfThrow).then(settle) };
  }

  function stop(): void {
    connection?.worker.terminate();
    connection = undefined;
    pending = undefined;
  }

  function cancel(): void {
    if (pending !== undefined) stop();
  }

  function request(input: Services[Role]['input'], listener: RequestListener<Role>): void {
    cancel();
    connection ??= connect();
    pending = listener;
    connection.send(input);
  }

  return { request, cancel, stop };
}
