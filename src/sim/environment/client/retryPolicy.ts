/** The retry policy of etcd's client library: which requests it retries after which errors. */
import { type ApiError, type ApiRequest, describeApiError } from '../../../engine/server/index.ts';
import type { CallSpec } from './state.ts';

/** Whether the unary retry policy applies. Streams, and messages on streams, are handled separately. */
export function isUnary({ type }: ApiRequest): boolean {
  return type !== 'watch' && type !== 'watchProgress' && type !== 'snapshot' && type !== 'leaseKeepAlive';
}

/** Whether a call continues on another member after a lost connection: watches and repeatable requests do. */
export function isResumable(request: ApiRequest): boolean {
  return request.type === 'watch' || isRepeatable(request);
}

/**
 * Repeatable requests are retried on `Unavailable`. Any request is retried if the member's own deadline expired, or if it reached a
 * learner and there are other endpoints. etcd: isSafeRetry.
 */
export function isSafeRetry({ request, endpoints }: CallSpec, error: ApiError): boolean {
  if (error.code === 'learnerNotSupported') return isUnary(request) && endpoints.length > 1;
  return error.code === 'deadlineExceeded' || (isRepeatable(request) && describeApiError(error).grpc === 'Unavailable');
}

/** The token is unknown, has expired, or predates a change of users or roles. etcd: shouldRefreshToken. */
export function shouldRefreshToken({ code }: ApiError): boolean {
  return code === 'invalidAuthToken' || code === 'authRevisionOld' || code === 'userEmpty';
}

/** Requests that etcd's client marks as safe to repeat (etcd-io/etcd:client/v3/retry.go). */
function isRepeatable(request: ApiRequest): boolean {
  switch (request.type) {
    case 'range':
    case 'leaseGrant':
    case 'leaseRevoke':
    case 'leaseTimeToLive':
    case 'leaseLeases':
    case 'memberList':
    case 'alarm':
    case 'status':
    case 'hash':
    case 'hashKv':
    case 'moveLeader':
    case 'authUserGet':
    case 'authUserList':
    case 'authRoleGet':
    case 'authRoleList':
      return true;
    default:
      return false;
  }
}
