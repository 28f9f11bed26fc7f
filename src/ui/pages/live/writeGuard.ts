/**
 * Write guard between the live page and a real cluster. Rejects writes until the user enables them. Bulk deletes ask for
 * confirmation: deleting a range, revoking a lease with attached keys, or a transaction with several deletes.
 */
import { utf8Encode } from '../../../base/index.ts';
import { type ApiError, type ConsoleTarget, rangeRequest, type TargetCall, type UnaryRequest } from '../../../console/index.ts';
import { sendRequest } from './sendRequest.ts';

/** A request that deletes keys. */
export type DeleteRequest = Extract<UnaryRequest, { readonly type: 'deleteRange' | 'leaseRevoke' }>;
type RequestOrOp = UnaryRequest | { readonly type: 'empty' };
type Count = { readonly ok: true; readonly count: number } | { readonly ok: false; readonly error: ApiError };

export interface WritePolicy {
  mayWrite(): boolean;
  /**
   * Resolves to true if the user confirms.
   * @param count the number of existing keys that may be deleted
   * @param abortSignal aborts if the request is cancelled
   */
  confirm(count: number, deletions: readonly DeleteRequest[], abortSignal: AbortSignal): Promise<boolean>;
  /** The error text for a write that is not allowed (`refused`) or a delete that the user declined (`kept`). */
  errorText(reason: 'refused' | 'deleteCancelled'): string;
}

export function withWriteGuard(target: ConsoleTarget, policy: WritePolicy): ConsoleTarget {
  const refuse = (reason: 'refused' | 'deleteCancelled') =>
    ({ ok: false, error: { code: 'foreign', grpc: 'PermissionDenied', text: utf8Encode(policy.errorText(reason)) } }) as const;
  return {
    ...target,
    request(call, onReply, onFailed) {
      const { request } = call;
      if (isReadOnly(request)) return target.request(call, onReply, onFailed);
      if (!policy.mayWrite()) {
        onReply(refuse('refused'));
        return { id: undefined, cancel() {} };
      }
      const deletions = deletionsIn(request);
      if (deletions.every(isSingleKey) && deletions.length <= 1) return target.request(call, onReply, onFailed);
      let pending = { cancel() {} };
      const cancellation = new AbortController();
      const { signal } = cancellation;
      const decide = async () => {
        const counted = await countDeletedKeys(target, call, request);
        if (signal.aborted) return;
        if (!counted.ok) return onReply(counted);
        const isConfirmed = counted.count === 0 || (await policy.confirm(counted.count, deletions, signal));
        if (signal.aborted) return;
        if (isConfirmed) pending = target.request(call, onReply, onFailed);
        else onReply(refuse('deleteCancelled'));
      };
      void decide();
      return {
        id: undefined,
        cancel() {
          cancellation.abort();
          pending.cancel();
        },
      };
    },
  };
}

/** An upper bound on the keys that the request deletes. For a transaction it is the larger of the two branches. */
async function countDeletedKeys(target: ConsoleTarget, call: TargetCall, request: RequestOrOp): Promise<Count> {
  const { endpoints, token, login } = call;
  const authenticated: ConsoleTarget = {
    ...target,
    request: (countCall, onReply) => target.request({ ...countCall, token, login }, onReply),
  };
  switch (request.type) {
    case 'deleteRange': {
      const found = await sendRequest(authenticated, endpoints, {
        ...rangeRequest(request.key, request.rangeEnd),
        countOnly: true,
      });
      return found.ok ? { ok: true, count: found.response.count } : found;
    }
    case 'leaseRevoke': {
      const found = await sendRequest(authenticated, endpoints, { type: 'leaseTimeToLive', id: request.id, keys: true });
      return found.ok ? { ok: true, count: found.response.keys.length } : found;
    }
    case 'txn': {
      const countAll = async (branch: readonly RequestOrOp[]): Promise<Count> => {
        let count = 0;
        for (const counted of await Promise.all(branch.map((each) => countDeletedKeys(target, call, each)))) {
          if (!counted.ok) return counted;
          count += counted.count;
        }
        return { ok: true, count };
      };
      const [one, other] = await Promise.all([countAll(request.success), countAll(request.failure)]);
      if (!one.ok) return one;
      return other.ok && other.count <= one.count ? one : other;
    }
    default:
      return { ok: true, count: 0 };
  }
}

/** All deleting operations in the request, including those in nested transactions. */
function deletionsIn(request: RequestOrOp): readonly DeleteRequest[] {
  if (request.type === 'deleteRange' || request.type === 'leaseRevoke') return [request];
  return request.type === 'txn' ? [...request.success, ...request.failure].flatMap(deletionsIn) : [];
}

/** Whether the request deletes exactly one key, given by name. */
function isSingleKey(deletion: DeleteRequest): boolean {
  return deletion.type === 'deleteRange' && deletion.rangeEnd === '';
}

/** Whether the request leaves the cluster unchanged. This is an allowlist: a new request type counts as a write. */
export function isReadOnly(request: UnaryRequest | { readonly type: 'empty' }): boolean {
  switch (request.type) {
    case 'range':
    case 'watchProgress':
    case 'leaseTimeToLive':
    case 'leaseLeases':
    case 'memberList':
    case 'status':
    case 'inspect':
    case 'health':
    case 'hash':
    case 'hashKv':
    case 'authStatus':
    case 'authenticate':
    case 'authUserGet':
    case 'authUserList':
    case 'authRoleGet':
    case 'authRoleList':
    case 'empty':
      return true;
    case 'alarm':
      return request.action === 'get';
    case 'downgrade':
      return request.action === 'validate';
    case 'txn':
      return [...request.success, ...request.failure].every(isReadOnly);
    default:
      return false;
  }
}
