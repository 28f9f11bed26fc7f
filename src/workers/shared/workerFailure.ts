/**
 * Converts errors and worker `error` events to `WorkerFailure` messages. A rejection inside a worker raises no event in its parent,
 * so it is posted as a message.
 */
import type { WorkerFailure, WorkerRole } from './protocol.ts';

const NOT_LOADED = 'a chunk could not be loaded';

/** A failed `import()` rejects with a plain `TypeError`. These are the messages of Chrome and Firefox, Safari (two), and Vite. */
const IMPORT_ERRORS = [
  'dynamically imported module',
  'Importing a module script failed',
  'valid JavaScript MIME type',
  'Unable to preload CSS',
];

/** Whether an error, or its message, comes from a chunk that failed to load. It goes by the text, which survives being posted. */
export function isChunkError(error: unknown): boolean {
  return [NOT_LOADED, ...IMPORT_ERRORS].some((text) => String(error).includes(text));
}

/** The failure for a thrown error, which is a bug unless a chunk failed to load. */
export function failureOf(error: unknown): WorkerFailure {
  const failure = error instanceof Error ? (error.stack ?? error.message) : String(error);
  return { failure, isMissing: isChunkError(error) };
}

/** The inverse of {@link failureOf}, for rejecting a request to a worker that has failed. */
export function errorOf({ failure, isMissing }: WorkerFailure): Error {
  return new Error(isMissing ? `${NOT_LOADED}: ${failure}` : failure);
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
