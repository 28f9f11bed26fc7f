/**
 * Converts errors and worker `error` events to `WorkerFailure` messages. A rejection inside a worker raises no event in its parent,
 * so it is posted as a message.
 */
import type { WorkerFailure, WorkerRole } from './protocol.ts';

/** The failure for a thrown error, which is always a bug. */
export function failureOf(error: unknown): WorkerFailure {
  const failure = error instanceof Error ? (error.stack ?? error.message) : String(error);
  return { failure, isMissing: false };
}

/** The failure for a worker's `error` event. An event without a message means that the script could not be loaded. */
export function failureOfEvent(role: WorkerRole, event: Event): WorkerFailure {
  event.preventDefault(); // reported here, so it must not propagate to the parent's parent
  const message = 'message' in event && typeof event.message === 'string' ? event.message : '';
  return message === ''
    ? { failure: `${role}: the worker could not be loaded`, isMissing: true }
    : { failure: message, isMissing: false };
}

/** Whether a worker's message reports a failure, after which it sends nothing more. */
export function isFailure(message: unknown): message is WorkerFailure {
  return typeof message === 'object' && message !== null && 'failure' in message;
}
