/** What clients ask a member: each method's request, and what is wrong with one that the API cannot even carry. */
import type { ApiError, ApiErrorCode } from '../../engine/server/api/errors.ts';
import type { RangeRequest, TxnRequest, UnaryRequest } from '../../engine/server/api/index.ts';
import { sizeOf } from '../../engine/server/codec/encode.ts';
import type { Message } from '../../engine/server/codec/message.ts';
import type { Asked } from '../../engine/server/codec/messages.ts';

/** What is answered once. */
export type AskedOnce = Exclude<Asked, { readonly type: 'snapshot' | 'leaseKeepAlive' }>;

/** By path behind `/v3` (etcd-io/etcd:api/etcdserverpb/rpc.proto). */
export const UNARY_METHODS: ReadonlyMap<string, AskedOnce['type']> = new Map([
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

/** What was read, as it is asked; or a code: it is refused here, as the member would. */
export function askedOf(request: AskedOnce): UnaryRequest | ApiErrorCode {
  switch (request.type) {
    case 'range':
      return request.key === '' ? 'emptyKey' : (rangeFault(request) ?? request);
    case 'txn':
      return txnFault(request) ?? request;
    case 'alarm':
      return isKnown(request.action) ? request : { ...request, action: 'get' };
    case 'downgrade':
      return isKnown(request.action) ? request : 'unknownMethod';
    default:
      return request;
  }
}

/** Of an enum a number is read as a word, unless nobody knows it. */
function isKnown(word: string | number): boolean {
  return typeof word === 'string';
}

/** An order that nobody knows; the key is looked at first. */
function rangeFault({ key, sortOrder, sortTarget }: RangeRequest): ApiErrorCode | undefined {
  if (isKnown(sortOrder) && isKnown(sortTarget)) return undefined;
  return key === '' ? 'emptyKey' : 'invalidSortOption';
}

/** The same, wherever in the transaction. */
function txnFault({ success, failure }: TxnRequest): ApiErrorCode | undefined {
  for (const operation of [...success, ...failure]) {
    const fault = operation.type === 'range' ? rangeFault(operation) : operation.type === 'txn' ? txnFault(operation) : undefined;
    if (fault !== undefined) return fault;
  }
  return undefined;
}

/** What is wrong with a message that is too large, in whatever it came: a member takes no more than a certain size of gRPC's. */
export function sizeRefusal<T>(message: Message<T>, value: NoInfer<T>, limit: number): ApiError | undefined {
  const size = sizeOf(message, value);
  return size > limit ? { code: 'receivedTooLarge', size, limit } : undefined;
}
