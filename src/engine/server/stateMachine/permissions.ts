/**
 * Permission checks for keys, leases and admin requests (etcd-io/etcd:server/auth/range_perm_cache.go and
 * server/etcdserver/apply/apply_auth.go).
 */
import { type Bytes, byText, unreachable, ZERO_ID } from '../../../base/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import type { Compare, Permission, PutRequest, TxnOperation, TxnRequest } from '../api/index.ts';
import type { AuthInfo, LoggedRequest } from '../codec/loggedRequests.ts';
import { type AuthState, findRole, findUser, ROOT } from './auth.ts';
import { keysOfLease, type Leases } from './leases.ts';

/** The state that permission checks read. */
export interface PermissionState {
  readonly auth: AuthState;
  readonly leases: Leases;
}

/** Requires an authenticated user. */
export function checkUser(auth: AuthState, info: AuthInfo): ApiErrorCode | undefined {
  return auth.isEnabled && info.user === '' ? 'userEmpty' : undefined;
}

/** Requires a user with the role `root`. */
export function checkAdmin(auth: AuthState, info: AuthInfo): ApiErrorCode | undefined {
  if (!auth.isEnabled) return undefined;
  if (info.user === '') return 'userEmpty';
  return isRoot(auth, info.user) ? undefined : 'permissionDenied';
}

/** Requires the given access to every key in a range. */
export function checkRange(
  auth: AuthState,
  info: AuthInfo,
  access: 'read' | 'write',
  key: Bytes,
  rangeEnd: Bytes,
): ApiErrorCode | undefined {
  if (!auth.isEnabled) return undefined;
  if (info.revision === 0) return 'userEmpty';
  // Permissions may have been revoked since the request was received.
  if (info.revision < auth.revision) return 'authRevisionOld';
  const user = findUser(auth, info.user);
  if (user === undefined) return 'permissionDenied';
  if (isRoot(auth, info.user)) return undefined;
  const granted = user.roles
    .flatMap((name) => findRole(auth, name)?.permissions ?? [])
    .filter((permission) => permission.access === access || permission.access === 'readwrite');
  return covers(granted, key, rangeEnd) ? undefined : 'permissionDenied';
}

/** Requires write permission on all keys of a lease, because renewing it keeps them alive. */
export function checkLeaseWrite(state: PermissionState, info: AuthInfo, lease: PutRequest['lease']): ApiErrorCode | undefined {
  return checkUser(state.auth, info) ?? checkLeaseKeys(state, info, lease);
}

/** Requires read permission on all keys of the given leases. */
export function checkLeaseRead(
  state: PermissionState,
  info: AuthInfo,
  leases: readonly PutRequest['lease'][],
): ApiErrorCode | undefined {
  const keys = leases.flatMap((lease) => keysOfLease(state.leases, lease));
  return checkUser(state.auth, info) ?? firstError(keys, (key) => checkRange(state.auth, info, 'read', key, ''));
}

/** Checks the permissions for a logged request at apply time, so the result is the same on every member. */
export function checkLoggedRequest(state: PermissionState, info: AuthInfo, request: LoggedRequest): ApiErrorCode | undefined {
  const { auth } = state;
  if (!auth.isEnabled) return undefined;
  switch (request.type) {
    case 'put':
      return checkPut(state, info, request);
    case 'deleteRange':
    case 'txn':
      return checkOperation(state, info, request);
    case 'leaseRevoke':
      return checkLeaseKeys(state, info, request.id);
    // Already checked by the member that received the request.
    case 'leaseGrant':
    case 'leaseCheckpoint':
    case 'compaction':
    case 'alarm':
    case 'downgradeInfo':
    case 'authenticate':
      return undefined;
    case 'authUserGet':
      // An anonymous query for '' passes, then finds no user.
      return info.user === request.name ? undefined : checkAdmin(auth, info);
    case 'authRoleGet':
      return findUser(auth, info.user)?.roles.includes(request.role) ? undefined : checkAdmin(auth, info);
    default:
      return checkAdmin(auth, info);
  }
}

/** Whether a logged request always requires the role `root`. */
export function needsAdmin({ type }: LoggedRequest): boolean {
  return type.startsWith('auth') && type !== 'authenticate' && type !== 'authUserGet' && type !== 'authRoleGet';
}

/** Requires the permissions for the conditions and for both branches, whichever is taken. */
export function checkTxn(state: PermissionState, info: AuthInfo, txn: TxnRequest): ApiErrorCode | undefined {
  const { auth } = state;
  return (
    firstError(txn.compare, ({ key, rangeEnd }: Compare) => checkRange(auth, info, 'read', key, rangeEnd)) ??
    firstError(txn.success, (operation) => checkOperation(state, info, operation)) ??
    firstError(txn.failure, (operation) => checkOperation(state, info, operation))
  );
}

function checkOperation(state: PermissionState, info: AuthInfo, operation: TxnOperation): ApiErrorCode | undefined {
  const { auth } = state;
  switch (operation.type) {
    case 'range':
      return checkRange(auth, info, 'read', operation.key, operation.rangeEnd);
    case 'put':
      return checkPut(state, info, operation);
    case 'deleteRange': {
      const { key, rangeEnd, prevKv } = operation;
      return checkRange(auth, info, 'write', key, rangeEnd) ?? (prevKv ? checkRange(auth, info, 'read', key, rangeEnd) : undefined);
    }
    case 'txn':
      return checkTxn(state, info, operation);
    case 'empty':
      return undefined;
    default:
      return unreachable(operation);
  }
}

function checkPut(state: PermissionState, info: AuthInfo, { key, lease, prevKv }: PutRequest): ApiErrorCode | undefined {
  const { auth } = state;
  return (
    checkRange(auth, info, 'write', key, '') ??
    // Attaching a key to a lease requires write permission on the lease's other keys, as revoking it does.
    (lease === ZERO_ID ? undefined : checkLeaseKeys(state, info, lease)) ??
    (prevKv ? checkRange(auth, info, 'read', key, '') : undefined)
  );
}

/** Root passes even with an old auth revision, because expired leases are revoked as root. */
function checkLeaseKeys({ auth, leases }: PermissionState, info: AuthInfo, lease: PutRequest['lease']): ApiErrorCode | undefined {
  if (isRoot(auth, info.user)) return undefined;
  return firstError(keysOfLease(leases, lease), (key) => checkRange(auth, info, 'write', key, ''));
}

function isRoot(auth: AuthState, user: Bytes): boolean {
  return findUser(auth, user)?.roles.includes(ROOT) ?? false;
}

/** Whether the permissions together cover [key, rangeEnd). For an empty range, `key` itself must be covered. */
function covers(permissions: readonly Permission[], key: Bytes, rangeEnd: Bytes): boolean {
  const end = endOf(key, rangeEnd);
  let covered = key;
  for (const permission of [...permissions].sort((a, b) => byText(a.key, b.key))) {
    if (permission.key > covered) break; // a gap: all remaining permissions start even later
    const reach = endOf(permission.key, permission.rangeEnd);
    if (reach === undefined) return true;
    if (reach > covered) covered = reach;
  }
  return end !== undefined && covered > key && covered >= end;
}

/** The exclusive end of a range; undefined if it is unbounded. */
function endOf(key: Bytes, rangeEnd: Bytes): Bytes | undefined {
  if (rangeEnd === '\0') return undefined;
  return rangeEnd === '' ? `${key}\0` : rangeEnd;
}

function firstError<T>(items: readonly T[], check: (item: T) => ApiErrorCode | undefined): ApiErrorCode | undefined {
  for (const item of items) {
    const code = check(item);
    if (code !== undefined) return code;
  }
  return undefined;
}
