/** Promise wrapper for a unary request to the real cluster, and formatting of its errors. */
import { utf8Decode } from '../../../base/index.ts';
import { type ApiError, type ConsoleTarget, describeApiError, type OutcomeOf, type UnaryRequest } from '../../../console/index.ts';

/** In µs. A later response would be too stale to show. */
const REQUEST_TIMEOUT = 5_000_000;

/** Tries each endpoint at most once. Retrying is up to the caller. */
export function sendRequest<R extends UnaryRequest>(
  target: ConsoleTarget,
  endpoints: readonly string[],
  request: R,
): Promise<OutcomeOf<R>> {
  return new Promise((resolve) => {
    // The cast holds because a response has the type that belongs to its request.
    target.request({ endpoints, request, timeout: REQUEST_TIMEOUT, token: undefined, once: true }, (outcome) =>
      resolve(outcome as OutcomeOf<R>),
    );
  });
}

/** The error as etcdctl prints it, without the gRPC prefix `rpc error: code = … desc = `. */
export function formatApiError(error: ApiError): string {
  return utf8Decode(describeApiError(error).text).replace(/^rpc error: code = \w+ desc = /, '');
}
