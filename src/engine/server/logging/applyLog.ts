/** Log lines and metrics for applied commands (etcd-io/etcd:server/etcdserver/apply/uber_applier.go). */
import type { Result } from '../../../base/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import type { TxnOperation, UnaryResponse } from '../api/index.ts';
import { isAuthQuery, type LoggedRequest, type LoggedResponse } from '../codec/loggedRequests.ts';
import { headerOnlySize, responseSize } from '../codec/messageSize.ts';
import type { Command } from '../codec/requestCodec.ts';
import { redactedCommandText } from '../codec/requestText.ts';
import { observe } from '../localState/labelledMetrics.ts';
import type { Member } from '../state/memberState.ts';
import { headerOf } from '../state/responseHeader.ts';
import { internalErrorText } from '../stateMachine/internalErrorText.ts';
import { needsAdmin } from '../stateMachine/permissions.ts';
import { logAuthRejection } from './authLog.ts';
import { writeServerLine } from './logger.ts';

/** @param isOverQuota the command was executed, but is reported as failed because it exceeded the quota */
export function logApplied(
  member: Member,
  command: Command,
  result: Result<LoggedResponse, ApiErrorCode>,
  isOverQuota: boolean,
): void {
  const { request } = command;
  const error = isOverQuota ? 'noSpace' : result.ok ? undefined : result.error;
  // etcd rejects admin requests from other users before it measures or logs anything.
  if (needsAdmin(request) && (error === 'permissionDenied' || error === 'userEmpty')) return;
  const isFailure = error !== undefined && error !== 'compacted';
  observeApply(member, OPERATIONS[request.type], !isFailure);
  if (!isFailure) return;
  logAuthRejection(member, command, error);
  const size = failedResponseSize(member, request, error, result.ok ? result.value : undefined);
  writeServerLine(member, 'warn', 'failed to apply request', [
    ['took', '0s'],
    ['request', redactedCommandText(asApplied(member, command))],
    ['response', size === undefined ? '' : `size:${size}`],
    ['error', internalErrorText(error)],
  ]);
}

/** Records an apply in the duration histogram. Applying takes no virtual time. */
export function observeApply(member: Member, op: string, isSuccess: boolean): void {
  const labels = [
    ['op', op],
    ['success', String(isSuccess)],
    ['version', 'v3'],
  ] as const;
  observe(member.labelledMetrics, 'etcd_server_apply_duration_seconds', 0, labels);
}

/** The size of the response that etcd builds for some failed requests and logs but never sends. */
function failedResponseSize(
  member: Member,
  request: LoggedRequest,
  error: ApiErrorCode,
  response: LoggedResponse | undefined,
): number | undefined {
  // Only puts, grants and transactions exceed the quota.
  if (response !== undefined) return responseSize(response as UnaryResponse, false);
  if (request.type === 'leaseRevoke' && error === 'leaseNotFound') return headerOnlySize(headerOf(member));
  if (request.type === 'leaseGrant' && error !== 'noSpace' && error !== 'corrupt') return 0;
  return isAuthQuery(request) && (error === 'permissionDenied' || error === 'userEmpty') ? 0 : undefined;
}

/** The command as this member executed it: without a transaction's ranges if no client is waiting here, as in etcd. */
function asApplied(member: Member, command: Command): Command {
  const { request, requestId } = command;
  if (request.type !== 'txn' || member.writes.pending.has(requestId)) return command;
  const isWrite = ({ type }: TxnOperation) => type !== 'range';
  return {
    ...command,
    request: { ...request, success: request.success.filter(isWrite), failure: request.failure.filter(isWrite) },
  };
}

/** The `op` label of each request type. etcd has no name for `authStatus` and reports it as `unknown`. */
const OPERATIONS = {
  put: 'Put',
  deleteRange: 'DeleteRange',
  txn: 'Txn',
  compaction: 'Compaction',
  leaseGrant: 'LeaseGrant',
  leaseRevoke: 'LeaseRevoke',
  leaseCheckpoint: 'LeaseCheckpoint',
  alarm: 'Alarm',
  downgradeInfo: 'DowngradeInfoSet',
  authenticate: 'Authenticate',
  authEnable: 'AuthEnable',
  authDisable: 'AuthDisable',
  authStatus: 'unknown',
  authUserAdd: 'AuthUserAdd',
  authUserDelete: 'AuthUserDelete',
  authUserChangePassword: 'AuthUserChangePassword',
  authUserGrantRole: 'AuthUserGrantRole',
  authUserGet: 'AuthUserGet',
  authUserRevokeRole: 'AuthUserRevokeRole',
  authRoleAdd: 'AuthRoleAdd',
  authRoleGrantPermission: 'AuthRoleGrantPermission',
  authRoleGet: 'AuthRoleGet',
  authRoleRevokePermission: 'AuthRoleRevokePermission',
  authRoleDelete: 'AuthRoleDelete',
  authUserList: 'AuthUserList',
  authRoleList: 'AuthRoleList',
} as const satisfies Record<LoggedRequest['type'], string>;
