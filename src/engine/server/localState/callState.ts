/** Member state for open client calls and watch streams. */
import type { Bytes } from '../../../base/index.ts';
import type { ApiRequest, UnaryRequest } from '../api/index.ts';
import type { CallId } from '../process/inputsAndOutputs.ts';

export interface Calls {
  /** Unary calls that have not ended. */
  readonly open: Map<CallId, OpenCall>;
  readonly watches: Map<CallId, OpenWatch>;
  /** Requests held until this member has published its attributes or applied the login of their token. */
  held: readonly IncomingRequest[];
  /** Counter for request ids. */
  idCount: number;
  /** Counter for trace ids. */
  traceCount: number;
}

/** A client request that has reached the member. */
export interface IncomingRequest {
  readonly call: CallId;
  readonly request: ApiRequest;
  readonly requireLeader: boolean;
  readonly token?: Bytes | undefined;
}

export interface OpenCall {
  readonly request: UnaryRequest;
  /** Virtual µs. */
  readonly startedAt: number;
}

export interface OpenWatch {
  readonly call: CallId;
  readonly requireLeader: boolean;
  readonly isFragmented: boolean;
  /** Virtual µs of the next progress notification; undefined if the client requested none. */
  readonly notifyAt: number | undefined;
  /** No events were sent in the current notification interval. */
  readonly isQuiet: boolean;
}

/** @param wallTime ms since 1970. It seeds the id counter, so a restarted process does not reuse request ids. */
export function createCalls(wallTime: number): Calls {
  const idCount = (Math.floor(wallTime) % 2 ** 40) * 256;
  return { open: new Map(), watches: new Map(), held: [], idCount, traceCount: 0 };
}
