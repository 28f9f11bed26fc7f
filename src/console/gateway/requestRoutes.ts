/** Maps gateway paths to request types, and validates decoded requests that the API types cannot represent. */
import type { ApiError, ApiErrorCode } from '../../engine/server/api/errors.ts';
import type { RangeRequest, TxnRequest, UnaryRequest } from '../../engine/server/api/index.ts';
import type { ProtoMessage } from '../../engine/server/codec/descriptor.ts';
import { sizeOf } from '../../engine/server/codec/encode.ts';
import type { RpcRequest } from '../../engine/server/codec/messages.ts';

/** A decoded request of a unary method. */
export type UnaryWireRequest = Exclude<RpcRequest, { readonly type: 'snapshot' | 'leaseKeepAlive' }>;

/** Keyed by the path after `/v3` (etcd-io/etcd:api/etcdserverpb/rpc.proto). */
export const UNARY_METHODS: ReadonlyMap<string, UnaryWireRequest['type']> = new Map([
  ['/kv/range', 'range'],
  ['/kv/put', 'put'],
  ['/kv/deleterange', 'deleteRange'],
  ['/kv/txn', 'txn'],
  ['/kv/compaction', 'compaction'],
  ['/lease/grant', 'leaseGrant'],
  ['/lease/revoke', 'leaseRevoke'],
  ['/kv/lease/revoke', 'leaseRevoke'],
  ['/lease/timetolive', 'leaseTimeToLive'],
  ['/kv/lease/timetolive', 'leaseTimeToLive'],
  ['/lease/leases', 'leaseLeases'],
  ['/kv/lease/leases', 'leaseLeases'],
  ['/cluster/member/add', 'memberAdd'],
  ['/cluster/member/remove', 'memberRemove'],
  ['/cluster/member/update', 'memberUpdate'],
  ['/cluster/member/list', 'memberList'],
  ['/cluster/member/promote', 'memberPromote'],
  ['/maintenance/alarm', 'alarm'],
  ['/maintenance/status', 'status'],
  ['/maintenance/defragment', 'defragment'],
  ['/maintenance/hash', 'hash'],
  ['/maintenance/hashkv', 'hashKv'],
  ['/maintenance/transfer-leadership', 'moveLeader'],
  ['/maintenance/downgrade', 'downgrade'],
  ['/auth/enable', 'authEnable'],
  ['/auth/disable', 'authDisable'],
  ['/auth/status', 'authStatus'],
  ['/auth/authenticate', 'authenticate'],
  ['/auth/user/add', 'authUserAdd'],
  ['/auth/user/get', 'authUserGet'],
  ['/auth/user/list', 'authUserList'],
  ['/auth/user/delete', 'authUserDelete'],
  ['/auth/user/changepw', 'authUserChangePassword'],
  ['/auth/user/grant', 'authUserGrantRole'],
  ['/auth/user/revoke', 'authUserRevokeRole'],
  ['/auth/role/add', 'authRoleAdd'],
  ['/auth/role/get', 'authRoleGet'],
  ['/auth/role/list', 'authRoleList'],
  ['/auth/role/delete', 'authRoleDelete'],
  ['/auth/role/grant', 'authRoleGrantPermission'],
  ['/auth/role/revoke', 'authRoleRevokePermission'],
]);

/** Returns the API request for a decoded message, or the error code with which the member would reject it. */
export function toApiRequest(request: UnaryWireRequest): UnaryRequest | ApiErrorCode {
  switch (request.type) {
    case 'range':
      return request.key === '' ? 'emptyKey' : (validateRange(request) ?? request);
    case 'txn':
      return validateTxn(request) ?? request;
    case 'alarm':
      return isKnown(request.action) ? request : { ...request, action: 'get' };
    case 'downgrade':
      return isKnown(request.action) ? request : 'unknownMethod';
    default:
      return request;
  }
}

/** Known enum values are decoded to strings; unknown ones stay numbers. */
function isKnown(word: string | number): boolean {
  return typeof word === 'string';
}

/** Rejects an unknown sort option. An empty key takes precedence. */
function validateRange({ key, sortOrder, sortTarget }: RangeRequest): ApiErrorCode | undefined {
  if (isKnown(sortOrder) && isKnown(sortTarget)) return undefined;
  return key === '' ? 'emptyKey' : 'invalidSortOption';
}

/** Applies {@link validateRange} to every range in a transaction, including nested ones. */
function validateTxn({ success, failure }: TxnRequest): ApiErrorCode | undefined {
  for (const operation of [...success, ...failure]) {
    const error =
      operation.type === 'range' ? validateRange(operation) : operation.type === 'txn' ? validateTxn(operation) : undefined;
    if (error !== undefined) return error;
  }
  return undefined;
}

/** Returns an error if a message's protobuf size exceeds the member's gRPC limit, whatever encoding it arrived in. */
export function checkMessageSize<T>(message: ProtoMessage<T>, value: NoInfer<T>, limit: number): ApiError | undefined {
  const size = sizeOf(message, value);
  return size > limit ? { code: 'receivedTooLarge', size, limit } : undefined;
}
