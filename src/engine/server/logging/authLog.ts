/** Log lines for changes to users, roles and permissions (etcd-io/etcd:server/auth/store.go). */
import { type Bytes, hexEncode, sha256, utf8Decode } from '../../../base/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import type { TxnRequest } from '../api/index.ts';
import type { LoggedAuthRequest, LoggedRequest } from '../codec/loggedRequests.ts';
import type { Command } from '../codec/requestCodec.ts';
import type { LineField, LineLevel } from '../process/serverLogLine.ts';
import { isReplay } from '../state/isReplaying.ts';
import type { Member } from '../state/memberState.ts';
import { type AuthState, findUser, ROOT } from '../stateMachine/auth.ts';
import { internalErrorText } from '../stateMachine/internalErrorText.ts';
import { isDebugEnabled, writeServerLine } from './logger.ts';

/** Logs a successfully applied auth request. */
export function logAuthChange(member: Member, before: AuthState, request: LoggedAuthRequest, token: Bytes): void {
  const logInfo = (message: string, ...fields: readonly LineField[]) => logUnlessReplay(member, 'info', message, fields);
  const user = (name: Bytes): LineField => ['user-name', utf8Decode(name)];
  const rolesOf = (auth: AuthState, name: Bytes) => (findUser(auth, name)?.roles ?? []).map(utf8Decode);
  // etcd refreshes its permission cache after every change, except for disabling auth and adding a role.
  if (member.auth !== before && request.type !== 'authDisable' && request.type !== 'authRoleAdd') {
    logUnlessReplay(member, 'debug', 'Refreshing rangePermCache', []);
  }
  switch (request.type) {
    case 'authEnable':
      logInfo(before.isEnabled ? 'authentication is already enabled; ignored auth enable request' : 'enabled authentication');
      return;
    case 'authDisable':
      if (before.isEnabled) logInfo('disabled authentication');
      return;
    case 'authenticate':
      if (isDebugEnabled(member)) {
        logUnlessReplay(member, 'debug', 'authenticated a user', [user(request.name), ['token-fingerprint', fingerprintOf(token)]]);
      }
      return;
    case 'authUserAdd':
      logInfo('added a user', user(request.name));
      return;
    case 'authUserDelete':
      logInfo('deleted a user', user(request.name), ['user-roles', rolesOf(before, request.name)]);
      return;
    case 'authUserChangePassword':
      logInfo('changed a password of a user', user(request.name), ['user-roles', rolesOf(before, request.name)]);
      return;
    case 'authUserGrantRole': {
      const roles: LineField = ['user-roles', rolesOf(member.auth, request.user)];
      const role = utf8Decode(request.role);
      if (member.auth !== before) logInfo('granted a role to a user', user(request.user), roles, ['added-role-name', role]);
      else
        logUnlessReplay(member, 'warn', 'ignored grant role request to a user', [
          user(request.user),
          roles,
          ['duplicate-role-name', role],
        ]);
      return;
    }
    case 'authUserRevokeRole':
      logInfo(
        'revoked a role from a user',
        user(request.user),
        ['old-user-roles', rolesOf(before, request.user)],
        ['new-user-roles', rolesOf(member.auth, request.user)],
        ['revoked-role-name', utf8Decode(request.role)],
      );
      return;
    case 'authRoleAdd':
      logInfo('created a role', ['role-name', utf8Decode(request.name)]);
      return;
    case 'authRoleDelete':
      logInfo('deleted a role', ['role-name', utf8Decode(request.role)]);
      return;
    case 'authRoleGrantPermission': {
      const { permission } = request;
      if (permission === undefined) return;
      logInfo(
        'granted/updated a permission to a user',
        ['user-name', utf8Decode(request.name)],
        ['permission-name', String(permission.access).toUpperCase()],
        ['key', utf8Decode(permission.key)],
        ['range-end', utf8Decode(permission.rangeEnd)],
      );
      return;
    }
    case 'authRoleRevokePermission':
      logInfo(
        'revoked a permission on range',
        ['role-name', utf8Decode(request.role)],
        ['key', utf8Decode(request.key)],
        ['range-end', utf8Decode(request.rangeEnd)],
      );
      return;
    default:
      return;
  }
}

/** Logs a request that the auth store rejected when it was applied. */
export function logAuthRejection(member: Member, { request, auth: info }: Command, code: ApiErrorCode): void {
  const { auth } = member;
  if (code === 'authRevisionOld') {
    logUnlessReplay(member, 'warn', 'request auth revision is less than current node auth revision', [
      ['current node auth revision', auth.revision],
      ['request auth revision', info.revision],
      ['request key', utf8Decode(firstKeyOf(request))],
      ['error', internalErrorText(code)],
    ]);
  } else if (code === 'permissionDenied' && findUser(auth, info.user) === undefined && firstKeyOf(request) !== '') {
    logUnlessReplay(member, 'error', 'cannot find a user for permission check', [['user-name', utf8Decode(info.user)]]);
  } else if (code === 'invalidAuthManagement') {
    if (request.type === 'authUserDelete') {
      logUnlessReplay(member, 'error', "cannot delete 'root' user", [['user-name', utf8Decode(request.name)]]);
    } else if (request.type === 'authUserRevokeRole') {
      const fields: LineField[] = [
        ['user-name', utf8Decode(request.user)],
        ['role-name', utf8Decode(request.role)],
      ];
      logUnlessReplay(member, 'error', "'root' user cannot revoke 'root' role", fields);
    } else if (request.type === 'authRoleDelete' && request.role === ROOT) {
      logUnlessReplay(member, 'error', "cannot delete 'root' role", [['role-name', utf8Decode(request.role)]]);
    }
  }
}

/** A short hash that identifies a token in the log without revealing it. */
export function fingerprintOf(token: Bytes): string {
  return hexEncode(sha256(token).slice(0, 6));
}

/** The first key whose permissions are checked. */
function firstKeyOf(request: LoggedRequest): Bytes {
  if (request.type === 'put' || request.type === 'deleteRange') return request.key;
  return request.type === 'txn' ? firstKeyOfTxn(request) : '';
}

function firstKeyOfTxn({ compare, success, failure }: TxnRequest): Bytes {
  const [first] = [...compare, ...success, ...failure];
  if (first === undefined || ('type' in first && first.type === 'empty')) return '';
  return 'type' in first && first.type === 'txn' ? firstKeyOfTxn(first) : first.key;
}

function logUnlessReplay(member: Member, level: LineLevel, message: string, fields: readonly LineField[]): void {
  // Replayed entries were already logged before the restart.
  if (!isReplay(member)) writeServerLine(member, level, message, fields);
}
