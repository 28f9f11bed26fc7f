/** Reads: ReadIndex for linearizable ones, the local store for serializable ones (thesis §6.4). */
import { fail, formatHex, ok, type Result, unreachable, ZERO_ID } from '../../../base/index.ts';
import { range } from '../../kv/index.ts';
import { type MemberId, type ReadState, readIndex } from '../../raft/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import type { DowngradeRequest, UnaryResponse } from '../api/index.ts';
import { ANONYMOUS, type AuthInfo } from '../codec/loggedRequests.ts';
import { countRange } from '../localState/metricCounters.ts';
import type { PendingRead } from '../localState/readState.ts';
import { writeNodeLine, writeServerLine } from '../logging/logger.ts';
import { logSlowRange, logSlowReadRound, logSlowReadTxn } from '../logging/slowRequestLog.ts';
import { requestTimeout } from '../peers/timeouts.ts';
import type { CallId } from '../process/inputsAndOutputs.ts';
import type { Member } from '../state/memberState.ts';
import { nextRequestId } from '../state/requestId.ts';
import { headerOf } from '../state/responseHeader.ts';
import { downgradeTarget, shortClusterVersion } from '../stateMachine/downgrade.ts';
import { internalErrorText } from '../stateMachine/internalErrorText.ts';
import { checkRange, checkTxn, checkUser } from '../stateMachine/permissions.ts';
import { answerHealth } from '../status/health.ts';
import { demoteLessor } from './lessor.ts';
import { beginLogin } from './logins.ts';
import { authInfoOf } from './tokens.ts';
import { readTxn } from './txn.ts';
import { beginWrite } from './writes.ts';

/** etcd: readIndexRetryTime, 500 ms. */
const RETRY_TIME = 500_000;

/** Queues a linearizable read. All queued reads share the next ReadIndex round. */
export function beginRead(member: Member, read: PendingRead): void {
  member.reads.waiting.push(read);
  if (read.call > 0) member.outputs.push({ type: 'waiting', call: read.call, for: 'readIndex' });
  startRound(member);
}

/** Serves a read from the current local store. */
export function answerRead(member: Member, read: PendingRead): void {
  const { call } = read;
  if (read.request.type === 'leadership') {
    reportLeadership(member, read.request.read, true);
    return;
  }
  if (read.request.type === 'health') {
    answerHealth(member, call, read.request, undefined);
    return;
  }
  const result = resultOf(member, read);
  if (result === undefined) return;
  logFinishedRead(member, read, result.ok ? result.value : result.error);
  if (result.ok) {
    member.outputs.push({ type: 'answer', call, response: result.value });
  } else member.outputs.push({ type: 'refuse', call, error: { code: result.error } });
}

/** Executes a read. Returns undefined if the response is sent later, for example because the request continues as a write. */
function resultOf(member: Member, { call, request, token }: PendingRead): Result<UnaryResponse, ApiErrorCode> | undefined {
  const info = request.type === 'authenticate' ? ok(ANONYMOUS) : authInfoOf(member, token);
  if (!info.ok) return info;
  switch (request.type) {
    case 'range': {
      const refusal = checkRange(member.auth, info.value, 'read', request.key, request.rangeEnd);
      if (refusal !== undefined) return fail(refusal);
      const result = range(member.kv, request);
      countRange(member, result.ok);
      if (hasOtherAuthRevision(member, info.value)) return fail('authRevisionOld');
      if (!result.ok) return fail(result.error.code);
      const { kvs, more, count } = result.value;
      return ok({ type: 'range', header: headerOf(member), kvs, more, count });
    }
    case 'txn': {
      const refusal = member.auth.isEnabled ? checkTxn(member, info.value, request) : undefined;
      if (refusal !== undefined) return fail(refusal);
      const result = readTxn(member, request, headerOf(member));
      return hasOtherAuthRevision(member, info.value) ? fail('authRevisionOld') : result;
    }
    case 'memberList': {
      const refusal = checkUser(member.auth, info.value);
      if (refusal !== undefined) return fail(refusal);
      return ok({ type: 'memberList', header: { ...headerOf(member), revision: 0 }, members: member.membership.members });
    }
    case 'authenticate': {
      const code = beginLogin(member, call, request.name, request.password);
      return code === undefined ? undefined : fail(code);
    }
    case 'downgrade': {
      const code = beginDowngrade(member, call, request, info.value);
      if (code !== undefined) return fail(code);
      // Enabling and canceling go through the log. Validating, and canceling when no downgrade is in progress, do not.
      if (request.action === 'enable' || (request.action === 'cancel' && member.downgrade !== '')) return undefined;
      return ok({ type: 'downgrade', header: headerOf(member), version: shortClusterVersion(member) });
    }
    case 'health':
    case 'leadership':
      return undefined; // handled by `answerRead`
    default:
      return unreachable(request);
  }
}

/** A JWT can carry an auth revision that this member has not applied yet. */
function hasOtherAuthRevision({ auth }: Member, info: AuthInfo): boolean {
  return info.revision !== 0 && info.revision !== auth.revision;
}

function beginDowngrade(
  member: Member,
  call: CallId,
  { action, version }: DowngradeRequest,
  info: AuthInfo,
): ApiErrorCode | undefined {
  if (action === 'cancel') {
    return member.downgrade === '' ? undefined : beginWrite(member, call, { type: 'downgradeInfo', target: '' }, info);
  }
  const target = downgradeTarget(member, version);
  if (!target.ok) return target.error;
  return action === 'enable' ? beginWrite(member, call, { type: 'downgradeInfo', target: target.value }, info) : undefined;
}

/** Handles Raft's confirmation of a round. Its reads then wait only for the read index to be applied. */
export function onReadState(member: Member, state: ReadState): void {
  const { round } = member.reads;
  if (round === undefined) {
    // A late response to an abandoned round. As in etcd, it is logged when the next round starts.
    member.reads.staleContext ??= state.context;
    return;
  }
  if (!round.contexts.includes(state.context)) {
    logStaleResponse(member, state.context);
    return;
  }
  member.observer?.({ type: 'readConfirmed', index: state.index, reads: round.reads });
  member.reads.round = undefined;
  member.reads.confirmed = [
    ...member.reads.confirmed,
    { index: state.index, startedAt: round.startedAt, confirmedAt: member.now, reads: round.reads },
  ];
  if (state.index > member.appliedIndex)
    for (const { call } of round.reads)
      if (call > 0) member.outputs.push({ type: 'waiting', call, for: 'apply', index: state.index });
  releaseReads(member);
  startRound(member);
}

/** Answers every confirmed read whose index has been applied. */
export function releaseReads(member: Member): void {
  const due = member.reads.confirmed.filter((reads) => reads.index <= member.appliedIndex);
  if (due.length === 0) return;
  member.reads.confirmed = member.reads.confirmed.filter((reads) => reads.index > member.appliedIndex);
  for (const confirmed of due) {
    logSlowReadRound(member, confirmed);
    for (const read of confirmed.reads) answerRead(member, read);
  }
}

/** Handles a leader change: logs and counts it, and fails the current round, which the old leader may never confirm. */
export function onLeaderChange(member: Member, leader: MemberId): void {
  const before = member.clock.knownLeader;
  if (leader !== member.config.id) demoteLessor(member);
  if (leader === before) return;
  member.clock.knownLeader = leader;
  if (leader === ZERO_ID) writeNodeLine(member, `lost leader ${formatHex(before)}`);
  else if (before === ZERO_ID) writeNodeLine(member, `elected leader ${formatHex(leader)}`);
  else writeNodeLine(member, `changed leader from ${formatHex(before)} to ${formatHex(leader)}`);
  if (leader === ZERO_ID) return;
  if (leader === member.config.id) member.clock.electedAt = member.now;
  member.counters.etcd_server_leader_changes_seen_total++;
  const { round } = member.reads;
  if (round === undefined) return;
  member.reads.round = undefined;
  member.counters.etcd_server_read_indexes_failed_total++;
  for (const read of round.reads) refuseRead(member, read, 'leaderChanged');
  startRound(member);
}

/** Resends the pending ReadIndex after a term's first entry is applied, because the leader cannot confirm reads before that. */
export function onFirstCommitInTerm(member: Member): void {
  if (member.reads.round === undefined) return;
  writeServerLine(member, 'info', 'first commit in current term: resending ReadIndex request');
  sendReadIndex(member);
}

/** Retries an unconfirmed round, and fails it after the request timeout. */
export function tickReads(member: Member): void {
  const { round } = member.reads;
  if (round === undefined) return;
  if (member.now - round.startedAt >= requestTimeout(member)) {
    writeServerLine(member, 'warn', 'timed out waiting for read index response (local node might have slow network)', [
      ['timeout', '7s'],
    ]);
    member.reads.round = undefined;
    member.counters.etcd_server_slow_read_indexes_total++;
    for (const read of round.reads) refuseRead(member, read, 'timeout');
    startRound(member);
  } else if (member.now >= round.retryAt) {
    writeServerLine(member, 'warn', 'waiting for ReadIndex response took too long, retrying', [
      ['sent-request-id', BigInt(`0x${round.contexts[0] ?? ZERO_ID}`)],
      ['retry-timeout', '500ms'],
    ]);
    sendReadIndex(member);
  }
}

/** Removes a canceled read. Its round continues for the other reads. */
export function cancelRead(member: Member, call: CallId): void {
  const withoutCall = (reads: readonly PendingRead[]) => {
    const canceled = reads.find((read) => read.call === call);
    if (canceled === undefined) return reads;
    logUnconfirmedRead(member, canceled, 'canceled');
    return reads.filter((read) => read !== canceled);
  };
  member.reads.waiting = [...withoutCall(member.reads.waiting)];
  const { round } = member.reads;
  if (round !== undefined) member.reads.round = { ...round, reads: withoutCall(round.reads) };
  member.reads.confirmed = member.reads.confirmed.map((confirmed) => ({ ...confirmed, reads: withoutCall(confirmed.reads) }));
}

/** Logs a slow read that ended without ReadIndex confirmation. As in etcd, only ranges are logged, not transactions. */
function logUnconfirmedRead(member: Member, { request, startedAt }: PendingRead, code: ApiErrorCode): void {
  if (request.type === 'range') logSlowRange(member, request, startedAt, code);
}

/** Logs a finished read if it was slow. */
function logFinishedRead(member: Member, { request, startedAt }: PendingRead, outcome: UnaryResponse | ApiErrorCode): void {
  if (request.type === 'range') logSlowRange(member, request, startedAt, outcome);
  else if (request.type === 'txn') logSlowReadTxn(member, request, startedAt, outcome);
}

/** Passes the result of a leadership check to the lease call that requested it. */
function reportLeadership(member: Member, read: number, isConfirmed: boolean): void {
  member.lessor.leaderCalls = member.lessor.leaderCalls.map((call) =>
    call.state.type === 'checking' && call.state.read === read ? { ...call, state: { type: 'checked', isConfirmed } } : call,
  );
}

function logStaleResponse(member: Member, context: string): void {
  const message =
    'ignored out-of-date read index response; local node read indexes queueing up and waiting to be in sync with leader';
  writeServerLine(member, 'warn', message, [['received-request-id', BigInt(`0x${context}`)]]);
  member.counters.etcd_server_slow_read_indexes_total++;
}

function startRound(member: Member): void {
  const { reads } = member;
  if (reads.round !== undefined || reads.waiting.length === 0) return;
  reads.round = { contexts: [], reads: reads.waiting, startedAt: member.now, retryAt: 0 };
  reads.waiting = [];
  if (reads.staleContext !== undefined) logStaleResponse(member, reads.staleContext);
  reads.staleContext = undefined;
  sendReadIndex(member);
}

function sendReadIndex(member: Member): void {
  const { round } = member.reads;
  if (round === undefined) return;
  const context = nextRequestId(member);
  member.reads.round = { ...round, contexts: [context, ...round.contexts], retryAt: member.now + RETRY_TIME };
  readIndex(member.raft, context);
}

function refuseRead(member: Member, read: PendingRead, code: ApiErrorCode): void {
  if (read.request.type === 'leadership') {
    writeServerLine(member, 'warn', "Failed to check current member's leadership", [['error', internalErrorText(code)]]);
    reportLeadership(member, read.request.read, false);
    return;
  }
  if (read.request.type === 'health') {
    answerHealth(member, read.call, read.request, code);
    return;
  }
  logUnconfirmedRead(member, read, code);
  member.outputs.push({ type: 'refuse', call: read.call, error: { code } });
}
