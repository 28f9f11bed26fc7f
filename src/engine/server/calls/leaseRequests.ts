/**
 * Lease keep-alive and time-to-live requests. Only the leader tracks expiry, so it serves them for its own clients and the other
 * members forward theirs to it (etcd-io/etcd:server/etcdserver/v3_server.go, server/lease/leasehttp).
 */
import { type Bytes, ZERO_ID } from '../../../base/index.ts';
import type { MemberId } from '../../raft/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import type { LeaderCall, LeaderCaller } from '../localState/lessorState.ts';
import type { InternalOutcome } from '../localState/writeState.ts';
import { writeServerLine } from '../logging/logger.ts';
import { electionTimeout, requestTimeout } from '../peers/timeouts.ts';
import type { CallId, LeaderAnswer, LeaderOutcome, LeaderRequest } from '../process/inputsAndOutputs.ts';
import type { Member } from '../state/memberState.ts';
import { headerOf } from '../state/responseHeader.ts';
import { keysOfLease } from '../stateMachine/leases.ts';
import { checkLeaseRead, checkLeaseWrite } from '../stateMachine/permissions.ts';
import { clearCheckpoint, hasCheckpoint, proposeRevokes, renewLease } from './lessor.ts';
import { beginRead } from './reads.ts';
import { authInfoOf } from './tokens.ts';

const SECOND = 1_000_000;
/** How long the leader waits to apply its committed entries before the request fails. etcd: applyTimeout. */
const APPLY_TIMEOUT = 1 * SECOND;
/** Delay between attempts to reach the leader, in virtual µs. */
const RETRY_DELAY = 50_000;
/** A leader whose Raft has not ticked for this long (three ticks) must confirm its leadership first. */
const MAX_TICK_AGE = 300_000;

/** Times out or retries pending calls. */
export function tickLeaderCalls(member: Member): void {
  for (const call of member.lessor.leaderCalls) {
    const { state, forwardingSince } = call;
    const hasTimedOut = forwardingSince !== undefined && member.now - forwardingSince >= requestTimeout(member);
    if (state.type === 'applying' && member.now >= state.until) refuse(member, call, 'timeoutWaitAppliedIndex');
    else if (hasTimedOut) refuse(member, call, state.type === 'pausing' && state.isLeaderless ? 'noLeader' : 'timeout');
    else if (state.type === 'pausing' && member.now >= state.at) route(member, call);
  }
}

/** Starts a client's request, or returns the error that rejects it. */
export function beginLeaderCall(
  member: Member,
  call: CallId,
  request: LeaderRequest,
  token: Bytes | undefined,
): ApiErrorCode | undefined {
  const caller: LeaderCaller = { type: 'client', call, header: headerOf(member), token };
  const refusal = request.type === 'leaseTimeToLive' ? permissionError(member, caller, request) : undefined;
  if (refusal === undefined) begin(member, caller, request);
  return refusal;
}

/** Drops a call that its client canceled. */
export function cancelLeaderCall(member: Member, call: CallId): void {
  member.lessor.leaderCalls = member.lessor.leaderCalls.filter(({ caller }) => caller.type !== 'client' || caller.call !== call);
}

/** Handles a request that a peer forwarded for its client. */
export function handleLeaderRequest(member: Member, peer: MemberId, id: number, request: LeaderRequest): void {
  begin(member, { type: 'peer', peer, id }, request);
}

/** Handles the leader's reply to a forwarded request. */
export function handleLeaderOutcome(member: Member, peer: MemberId, id: number, outcome: LeaderOutcome): void {
  const call = member.lessor.leaderCalls.find(({ state }) => state.type === 'sent' && state.to === peer && state.id === id);
  if (call === undefined) return; // the client canceled
  if (outcome.ok) answer(member, call, outcome.answer);
  else scheduleRetry(member, call);
}

/** Schedules a retry of the calls forwarded to an unreachable peer, which may not have received them. */
export function onPeerLost(member: Member, peer: MemberId): void {
  for (const call of member.lessor.leaderCalls)
    if (call.state.type === 'sent' && call.state.to === peer) scheduleRetry(member, call);
}

/** Renews the lease that was waiting for its checkpoint to be cleared. As in etcd, it does so even if clearing failed. */
export function onCheckpointCleared(member: Member, { requestId }: InternalOutcome): void {
  const call = member.lessor.leaderCalls.find(({ state }) => state.type === 'clearing' && state.requestId === requestId);
  if (call !== undefined) renew(member, call);
}

/** Resumes calls that were waiting for applied entries or a confirmed read, and proposes more revocations of expired leases. */
export function resumeLeaderCalls(member: Member): void {
  proposeRevokes(member);
  for (const call of member.lessor.leaderCalls) {
    const { state, request } = call;
    if (state.type === 'checked') onLeadershipChecked(member, call, state.isConfirmed);
    else if (state.type === 'applying' && member.appliedIndex >= state.index) serveLocally(member, call);
    else if (state.type === 'revoking' && !member.leases.byId.has(request.id)) serveLocally(member, call);
    else if (state.type === 'revoking' && !member.lessor.isPrimary) notPrimary(member, call);
  }
}

function begin(member: Member, caller: LeaderCaller, request: LeaderRequest): void {
  const call: LeaderCall = { caller, request, forwardingSince: undefined, state: { type: 'new' } };
  member.lessor.leaderCalls = [...member.lessor.leaderCalls, call];
  route(member, call);
}

/** Serves the call locally on the leader. Otherwise forwards it to the leader, or waits until one is known. */
function route(member: Member, call: LeaderCall): void {
  const { lead, role } = member.raft;
  const { request, caller } = call;
  if (role === 'StateLeader') {
    if (request.type === 'leaseKeepAlive' && caller.type === 'client' && member.now - member.clock.tickedAt >= MAX_TICK_AGE)
      confirmLeadership(member, call);
    else waitApplied(member, call);
    return;
  }
  if (caller.type === 'peer') {
    notPrimary(member, call);
    return;
  }
  const refusal = lead !== ZERO_ID && request.type === 'leaseKeepAlive' ? permissionError(member, caller, request) : undefined;
  if (refusal !== undefined) refuse(member, call, refusal);
  else if (lead === ZERO_ID) {
    startWaiting(member, call, { type: 'pausing', at: member.now + electionTimeout(member), isLeaderless: true });
  } else {
    const id = ++member.lessor.leaderRequestCount;
    startWaiting(member, call, { type: 'sent', to: lead, id });
    member.outputs.push({ type: 'sendPeer', to: lead, message: { type: 'leaderRequest', id, request } });
  }
}

/** Confirms leadership with a ReadIndex. A stalled member may have been deposed, and a lease that it renewed could expire early. */
function confirmLeadership(member: Member, call: LeaderCall): void {
  const read = ++member.lessor.leaderRequestCount;
  replaceCall(member, call, { ...call, state: { type: 'checking', read } });
  beginRead(member, { call: 0, request: { type: 'leadership', read }, token: undefined, startedAt: member.now });
}

function onLeadershipChecked(member: Member, call: LeaderCall, isConfirmed: boolean): void {
  const { lead } = member.raft;
  const self = member.config.id;
  if (isConfirmed && lead === self) {
    waitApplied(member, call);
    return;
  }
  if (isConfirmed) {
    writeServerLine(member, 'warn', "Current member isn't a leader", [
      ['local-member-id', BigInt(`0x${self}`)],
      ['new-lead', BigInt(`0x${lead}`)],
    ]);
  }
  refuse(member, call, 'notPrimaryLessor');
}

function waitApplied(member: Member, call: LeaderCall): void {
  const state = { type: 'applying' as const, index: member.raft.log.committed, until: member.now + APPLY_TIMEOUT };
  const waiting = { ...call, state };
  replaceCall(member, call, waiting);
  if (member.appliedIndex >= state.index) serveLocally(member, waiting);
}

function serveLocally(member: Member, call: LeaderCall): void {
  const { lessor, leases, now } = member;
  const { request, caller } = call;
  const refusal =
    request.type === 'leaseKeepAlive' && caller.type === 'client' ? permissionError(member, caller, request) : undefined;
  if (refusal !== undefined) {
    refuse(member, call, refusal);
    return;
  }
  const lease = leases.byId.get(request.id);
  if (lease === undefined) {
    const none = { type: 'leaseTimeToLive' as const, ttl: -1, grantedTtl: 0, keys: [] };
    answer(member, call, request.type === 'leaseKeepAlive' ? { type: 'leaseKeepAlive', ttl: 0 } : none);
    return;
  }
  const endsAt = lessor.endsAt.get(request.id);
  if (endsAt === undefined) notPrimary(member, call);
  else if (request.type === 'leaseTimeToLive') {
    const ttl = Math.trunc((endsAt - now) / SECOND) || 0; // negative while the revocation is pending; `|| 0` avoids -0
    const keys = request.keys ? keysOfLease(leases, request.id) : [];
    answer(member, call, { type: 'leaseTimeToLive', ttl, grantedTtl: lease.ttl, keys });
  } else if (endsAt <= now) replaceCall(member, call, { ...call, state: { type: 'revoking' } });
  else if (hasCheckpoint(member, lease)) {
    const requestId = clearCheckpoint(member, lease.id);
    if (requestId === undefined) renew(member, call);
    else replaceCall(member, call, { ...call, state: { type: 'clearing', requestId } });
  } else renew(member, call);
}

function renew(member: Member, call: LeaderCall): void {
  const lease = member.leases.byId.get(call.request.id);
  if (lease === undefined) {
    answer(member, call, { type: 'leaseKeepAlive', ttl: 0 });
    return;
  }
  renewLease(member, lease);
  member.counters.etcd_debugging_lease_renewed_total++;
  answer(member, call, { type: 'leaseKeepAlive', ttl: lease.ttl });
}

/** Handles a call on a member whose lessor is not primary: a peer gets an error, a client's call is retried. */
function notPrimary(member: Member, call: LeaderCall): void {
  if (call.caller.type === 'peer') refuse(member, call, 'notPrimaryLessor');
  else scheduleRetry(member, call);
}

function scheduleRetry(member: Member, call: LeaderCall): void {
  startWaiting(member, call, { type: 'pausing', at: member.now + RETRY_DELAY, isLeaderless: false });
}

/** Moves a call to a forwarding or retry state, and starts its request timeout if that is not running yet. */
function startWaiting(member: Member, call: LeaderCall, state: LeaderCall['state']): void {
  replaceCall(member, call, { ...call, forwardingSince: call.forwardingSince ?? member.now, state });
}

function answer(member: Member, call: LeaderCall, reply: LeaderAnswer): void {
  replaceCall(member, call, undefined);
  const { caller, request } = call;
  if (caller.type === 'peer') {
    respondToPeer(member, caller, { ok: true, answer: reply });
    return;
  }
  const { id } = request;
  if (reply.type === 'leaseKeepAlive') {
    const { header } = caller; // taken when the request arrived, so the renewal is no older than the header
    member.outputs.push({ type: 'answer', call: caller.call, response: { type: 'leaseKeepAlive', header, id, ttl: reply.ttl } });
    return;
  }
  member.outputs.push({ type: 'answer', call: caller.call, response: { ...reply, header: headerOf(member), id } });
}

/** A keep-alive requires write permission on the lease's keys, and listing the keys requires read permission. */
function permissionError(
  member: Member,
  { token }: Extract<LeaderCaller, { type: 'client' }>,
  request: LeaderRequest,
): ApiErrorCode | undefined {
  if (!member.auth.isEnabled) return undefined;
  const info = authInfoOf(member, token);
  if (!info.ok) return info.error;
  if (request.type === 'leaseKeepAlive') return checkLeaseWrite(member, info.value, request.id);
  return checkLeaseRead(member, info.value, request.keys ? [request.id] : []);
}

function refuse(member: Member, call: LeaderCall, code: ApiErrorCode): void {
  replaceCall(member, call, undefined);
  const { caller } = call;
  if (caller.type === 'client') member.outputs.push({ type: 'refuse', call: caller.call, error: { code } });
  else respondToPeer(member, caller, { ok: false, code });
}

function respondToPeer(member: Member, { peer, id }: Extract<LeaderCaller, { type: 'peer' }>, outcome: LeaderOutcome): void {
  member.outputs.push({ type: 'sendPeer', to: peer, message: { type: 'leaderOutcome', id, outcome } });
}

function replaceCall(member: Member, call: LeaderCall, next: LeaderCall | undefined): void {
  member.lessor.leaderCalls = member.lessor.leaderCalls.flatMap((other) =>
    other !== call ? [other] : next === undefined ? [] : [next],
  );
}
