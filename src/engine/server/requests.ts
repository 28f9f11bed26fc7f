/**
 * The entry point for client requests: validates and authorizes each one in etcd's order, then dispatches it
 * (etcd-io/etcd:server/etcdserver/api/v3rpc).
 */
import { BCRYPT_MAX_PASSWORD, ok, toId64, unreachable, ZERO_ID } from '../../base/index.ts';
import type { ApiErrorCode } from './api/errors.ts';
import type { HealthRequest, LeaseGrantRequest, PutRequest, TxnRequest, UnaryResponse } from './api/index.ts';
import { beginLeaderCall, cancelLeaderCall } from './calls/leaseRequests.ts';
import { leasesByExpiry } from './calls/lessor.ts';
import { hashPassword } from './calls/logins.ts';
import { answerRead, beginRead, cancelRead } from './calls/reads.ts';
import { recordCanceledCall, recordRequest } from './calls/requestStats.ts';
import { authInfoOf, isTokenUnapplied } from './calls/tokens.ts';
import { checkPutRequest, checkTxnRequest, isReadOnly, isSerializable } from './calls/txn.ts';
import { beginWatch, cancelWatch, sendWatchProgress } from './calls/watches.ts';
import { beginWrite, cancelWrite, raiseNoSpaceAlarm } from './calls/writes.ts';
import {
  beginLeaderTransfer,
  beginMembershipChange,
  cancelMembershipChange,
  normalizePeerUrls,
} from './cluster/membershipRequests.ts';
import { beginReplace } from './cluster/replaceMember.ts';
import { ANONYMOUS, type LoggedRequest } from './codec/loggedRequests.ts';
import { requestSize } from './codec/messageSize.ts';
import type { IncomingRequest } from './localState/callState.ts';
import type { PendingRead } from './localState/readState.ts';
import type { CallId } from './process/inputsAndOutputs.ts';
import { maxMessageBytes, type ServerOptions } from './process/serverFlags.ts';
import type { Member } from './state/memberState.ts';
import { fitsQuota } from './state/quota.ts';
import { nextRequestId } from './state/requestId.ts';
import { headerOf } from './state/responseHeader.ts';
import { validateDowngradeRequest } from './stateMachine/downgrade.ts';
import { checkAdmin, checkLeaseRead, checkUser } from './stateMachine/permissions.ts';
import { answerHealth, healthNeedsRead } from './status/health.ts';
import { answerDefragment, answerHash, answerHashKv, beginSnapshot, statusOf } from './status/maintenance.ts';
import { inspectionOf } from './status/metrics.ts';

/** Handles a request. Every call gets a response or an error, or stays open until it is canceled. */
export function handleRequest(member: Member, incoming: IncomingRequest): void {
  // Hold requests until this member has published its attributes and has applied the login that issued the token.
  if (member.changes.publication !== undefined || isTokenUnapplied(member, incoming.token)) {
    member.calls.held = [...member.calls.held, incoming];
    member.outputs.push({ type: 'waiting', call: incoming.call, for: 'ready' });
    return;
  }
  recordRequest(member, incoming);
  const size = requestSize(incoming.request);
  const limit = maxMessageBytes(member.config.options);
  if (size > limit) {
    const error = { code: 'receivedTooLarge', size, limit } as const;
    member.outputs.push({ type: 'refuse', call: incoming.call, error });
    return;
  }
  const code = dispatch(member, incoming);
  if (code !== undefined) member.outputs.push({ type: 'refuse', call: incoming.call, error: { code } });
}

/** Retries held requests once this member has published its attributes. */
export function releaseHeldRequests(member: Member): void {
  if (member.changes.publication !== undefined || member.calls.held.length === 0) return;
  const held = member.calls.held;
  member.calls.held = [];
  for (const incoming of held) handleRequest(member, incoming); // some may be held again
}

/** Drops all state of a call whose client canceled or disconnected. No response is sent. */
export function handleCancel(member: Member, call: CallId): void {
  member.calls.held = member.calls.held.filter((held) => held.call !== call);
  member.compaction.waits = member.compaction.waits.filter((wait) => wait.call !== call);
  cancelMembershipChange(member, call);
  cancelWrite(member, call);
  cancelRead(member, call);
  cancelLeaderCall(member, call);
  cancelWatch(member, call);
  recordCanceledCall(member, call);
}

function dispatch(member: Member, incoming: IncomingRequest): ApiErrorCode | undefined {
  const { call, request, requireLeader, token } = incoming;
  if (member.raft.isLearner && !isServedByLearner(request)) return 'learnerNotSupported';
  if (request.type === 'inspect') return answer(member, call, inspectionOf(member));
  if (request.type === 'health') return beginHealth(member, call, request);
  if (request.type === 'watch') return beginWatch(member, { ...incoming, request });
  if (requireLeader && member.raft.lead === ZERO_ID) return 'noLeader';
  // The quota is checked before the request is validated or authorized.
  if (countsTowardQuota(request) && !fitsQuota(member, request)) return raiseNoSpaceAlarm(member, call);
  const validationError = validateRequest(request, member.config.options);
  if (validationError !== undefined) return validationError;
  const info = defersAuth(request) ? ok(ANONYMOUS) : authInfoOf(member, token);
  if (!info.ok) return info.error;
  const write = (logged: LoggedRequest) => beginWrite(member, call, logged, info.value);
  switch (request.type) {
    case 'range':
      return read(member, { call, request, token, startedAt: member.now }, !request.serializable);
    case 'put':
    case 'deleteRange':
      return write(request);
    case 'txn':
      if (!isReadOnly(request)) return write(request);
      return read(member, { call, request, token, startedAt: member.now }, !isSerializable(request));
    case 'compaction':
      return checkAdmin(member.auth, info.value) ?? write(request);
    case 'leaseGrant':
      return checkUser(member.auth, info.value) ?? write(withId(member, request));
    case 'leaseRevoke':
      return checkUser(member.auth, info.value) ?? write(request);
    case 'leaseKeepAlive':
    case 'leaseTimeToLive':
      return beginLeaderCall(member, call, request, token);
    case 'leaseLeases':
      return (
        checkLeaseRead(member, info.value, [...member.leases.byId.keys()]) ??
        answer(member, call, { type: 'leaseLeases', header: headerOf(member), leases: leasesByExpiry(member) })
      );
    case 'watchProgress':
      sendWatchProgress(member, request.watches);
      return answer(member, call, { type: 'watchProgress', header: headerOf(member) });
    case 'memberList':
      return read(member, { call, request, token, startedAt: member.now }, request.linearizable);
    case 'memberAdd':
    case 'memberRemove':
    case 'memberUpdate':
    case 'memberPromote':
      return checkAdmin(member.auth, info.value) ?? beginMembershipChange(member, call, request);
    case 'memberReplace':
      return checkAdmin(member.auth, info.value) ?? beginReplace(member, call, request);
    case 'moveLeader':
      return checkAdmin(member.auth, info.value) ?? beginLeaderTransfer(member, call, request.targetId);
    case 'status':
      return checkUser(member.auth, info.value) ?? answer(member, call, statusOf(member));
    case 'hash':
      return unlessError(checkAdmin(member.auth, info.value), () => answerHash(member, call));
    case 'hashKv':
      return unlessError(checkAdmin(member.auth, info.value), () => answerHashKv(member, call, request.revision));
    case 'defragment':
      return unlessError(checkAdmin(member.auth, info.value), () => answerDefragment(member, call));
    case 'snapshot':
      return unlessError(checkAdmin(member.auth, info.value), () => beginSnapshot(member, call, request));
    case 'alarm': {
      const check = request.action === 'get' ? checkUser : checkAdmin;
      return check(member.auth, info.value) ?? write(request);
    }
    case 'downgrade':
      return (
        checkAdmin(member.auth, info.value) ??
        validateDowngradeRequest(request) ??
        read(member, { call, request, token, startedAt: member.now }, true)
      );
    case 'authenticate':
      return read(member, { call, request, token, startedAt: member.now }, true);
    case 'authUserAdd': {
      const { type, name, password, noPassword } = request;
      return write({ type, name, noPassword, passwordHash: noPassword ? '' : hashPassword(member, password) });
    }
    case 'authUserChangePassword': {
      const { type, name, password } = request;
      return write({ type, name, passwordHash: password === '' ? '' : hashPassword(member, password) });
    }
    case 'authEnable':
    case 'authDisable':
    case 'authStatus':
    case 'authUserGet':
    case 'authUserList':
    case 'authUserDelete':
    case 'authUserGrantRole':
    case 'authUserRevokeRole':
    case 'authRoleAdd':
    case 'authRoleGet':
    case 'authRoleList':
    case 'authRoleDelete':
    case 'authRoleGrantPermission':
    case 'authRoleRevokePermission':
      return write(request);
    default:
      return unreachable(request);
  }
}

/** Is a request charged to the quota? */
function countsTowardQuota(request: IncomingRequest['request']): request is PutRequest | TxnRequest | LeaseGrantRequest {
  return request.type === 'put' || request.type === 'txn' || request.type === 'leaseGrant';
}

/** A learner serves only requests that need no other member. etcd: isRPCSupportedForLearner. */
function isServedByLearner(request: IncomingRequest['request']): boolean {
  return (
    request.type === 'status' ||
    request.type === 'inspect' ||
    request.type === 'health' ||
    request.type === 'snapshot' ||
    (request.type === 'range' && request.serializable)
  );
}

/** Validates a request without reading any state. Runs before authentication. */
function validateRequest(request: IncomingRequest['request'], options: ServerOptions | undefined): ApiErrorCode | undefined {
  switch (request.type) {
    case 'range':
    case 'deleteRange':
      return request.key === '' ? 'emptyKey' : undefined;
    case 'put':
      return checkPutRequest(request);
    case 'txn':
      return checkTxnRequest(request, options?.maxTxnOps);
    case 'memberAdd':
      return normalizePeerUrls(request.peerUrls) === undefined ? 'badMemberUrls' : undefined;
    case 'authUserAdd':
      return !request.noPassword && request.password.length > BCRYPT_MAX_PASSWORD ? 'passwordTooLong' : undefined;
    case 'authUserChangePassword':
      return request.password.length > BCRYPT_MAX_PASSWORD ? 'passwordTooLong' : undefined;
    default:
      return undefined;
  }
}

/** Whether the token is resolved only when the request is served, because it may have to wait for the leader first. */
function defersAuth(request: IncomingRequest['request']): boolean {
  switch (request.type) {
    case 'range':
    case 'memberList':
    case 'authenticate':
    case 'leaseKeepAlive':
      return true;
    case 'txn':
      return isReadOnly(request);
    default:
      return false;
  }
}

/** A linearizable read waits for ReadIndex even on the leader, which may have been replaced without knowing it. Raft §8. */
function read(member: Member, pending: PendingRead, isLinearizable: boolean): undefined {
  if (member.config.serverRules.lab.skipsReadIndex?.(member.raft.role)) answerRead(member, pending);
  else if (isLinearizable) beginRead(member, pending);
  else answerRead(member, pending);
}

function beginHealth(member: Member, call: CallId, request: HealthRequest): undefined {
  if (healthNeedsRead(member, request)) read(member, { call, request, token: undefined, startedAt: member.now }, true);
  else answerHealth(member, call, request, undefined);
}

/** Generates a unique id for a lease that has none. As in etcd, it is positive. */
function withId(member: Member, request: LeaseGrantRequest): LeaseGrantRequest {
  if (request.id !== ZERO_ID) return request;
  return { ...request, id: toId64(BigInt.asUintN(63, BigInt(`0x${nextRequestId(member)}`))) };
}

function answer(member: Member, call: CallId, response: UnaryResponse): undefined {
  member.outputs.push({ type: 'answer', call, response });
}

/** Runs `action` unless there is an error, and returns the error. */
function unlessError(refusal: ApiErrorCode | undefined, action: () => void): ApiErrorCode | undefined {
  if (refusal === undefined) action();
  return refusal;
}
