/**
 * The write path: proposes requests to Raft, tracks them until they are applied or time out, and responds to their clients
 * (etcd-io/etcd:server/etcdserver/v3_server.go, processInternalRaftRequestOnce).
 */
import { assert, fail, type Id64, ok, type Result, ZERO_ID } from '../../../base/index.ts';
import { currentRevision } from '../../kv/index.ts';
import { propose, proposeConfChange } from '../../raft/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import { ANONYMOUS, type AuthInfo, type LoggedRequest, type LoggedResponse } from '../codec/loggedRequests.ts';
import { encodeCommand } from '../codec/requestCodec.ts';
import { type InternalRequest, isInternalRequest, type PendingWrite, type WaitingProposal } from '../localState/writeState.ts';
import { requestTimeout, timeoutReason } from '../peers/timeouts.ts';
import type { CallId } from '../process/inputsAndOutputs.ts';
import { maxRequestBytes } from '../process/serverFlags.ts';
import type { Member } from '../state/memberState.ts';
import { nextRequestId } from '../state/requestId.ts';
import { headerOf } from '../state/responseHeader.ts';
import { ROOT } from '../stateMachine/auth.ts';

/** etcd: maxGapBetweenApplyAndCommitIndex. */
const MAX_APPLY_GAP = 5_000;
type CompletionData = Pick<PendingWrite, 'refusal' | 'login'>;

/** The call id of a write that the member started itself. */
const NO_CALL: CallId = 0;

/**
 * Starts a write. It is proposed now, or as soon as this member knows a leader. It succeeds only when its entry has been committed
 * and applied here: then a quorum has it on disk. Raft §5.3.
 *
 * @param auth the requesting user
 * @param extra data needed when the write completes
 */
export function beginWrite(
  member: Member,
  call: CallId,
  request: LoggedRequest,
  auth: AuthInfo,
  extra: CompletionData = {},
): ApiErrorCode | undefined {
  const enqueued = enqueueWrite(member, call, request, auth, extra);
  return enqueued.ok ? undefined : enqueued.error;
}

/**
 * Starts a write on the member's own behalf. Its result is added to `internalOutcomes`.
 *
 * @returns the request id, or undefined if the write was rejected immediately (which also adds an outcome)
 */
export function beginInternalWrite(member: Member, request: InternalRequest, auth: AuthInfo): Id64 | undefined {
  const enqueued = enqueueWrite(member, NO_CALL, request, auth);
  if (enqueued.ok) return enqueued.value;
  recordInternalOutcome(member, ZERO_ID, request, member.now, enqueued.error);
  return undefined;
}

function enqueueWrite(
  member: Member,
  call: CallId,
  request: LoggedRequest,
  auth: AuthInfo,
  extra: CompletionData = {},
): Result<Id64, ApiErrorCode> {
  if (member.raft.log.committed > member.appliedIndex + MAX_APPLY_GAP) return fail('tooManyRequests');
  const requestId = nextRequestId(member);
  const data = encodeCommand({ requestId, request, auth });
  if (data.length > maxRequestBytes(member.config.options)) return fail('requestTooLarge');
  const write: PendingWrite = { requestId, call, request, startedAt: member.now, ...extra };
  member.writes.pending.set(requestId, write);
  // The alarm that precedes a refusal is the member's own entry, although the call waits for it.
  queueProposal(member, { requestId, call: extra.refusal === undefined ? call : NO_CALL, data });
  if (member.config.serverRules.lab.answersBeforeCommit?.(member.raft.role)) labAnswerEarly(member, write);
  return ok(requestId);
}

/** Records the outcome of an internal write. Some, such as alarms, need none. */
function recordInternalOutcome(
  member: Member,
  requestId: Id64,
  request: LoggedRequest,
  startedAt: number,
  error: ApiErrorCode | undefined,
): void {
  if (!isInternalRequest(request)) return;
  member.writes.internalOutcomes = [...member.writes.internalOutcomes, { requestId, request, startedAt, error }];
}

/** Responds before the write is committed. A correct member never does. */
function labAnswerEarly(member: Member, { requestId, request }: PendingWrite): void {
  const header = { ...headerOf(member), revision: currentRevision(member.kv) + 1 };
  if (request.type === 'put') answerWrite(member, requestId, { type: 'put', header, prevKv: undefined });
  else if (request.type === 'deleteRange') answerWrite(member, requestId, { type: 'deleteRange', header, deleted: 0, prevKvs: [] });
}

/** Proposes now, or as soon as this member knows a leader. */
export function queueProposal(member: Member, proposal: WaitingProposal): void {
  member.writes.waitingProposals = [...member.writes.waitingProposals, proposal];
  if (member.raft.lead !== ZERO_ID) proposeWaiting(member);
  else if (proposal.call > 0) member.outputs.push({ type: 'waiting', call: proposal.call, for: 'leader' });
}

/** Hands waiting proposals to Raft once a leader is known. */
export function proposeWaiting(member: Member): void {
  if (member.writes.waitingProposals.length === 0 || member.raft.lead === ZERO_ID) return;
  const waiting = member.writes.waitingProposals;
  member.writes.waitingProposals = [];
  for (const proposal of waiting) {
    member.observer?.({ type: 'proposing', call: proposal.call, requestId: proposal.requestId });
    if (proposal.change !== undefined) {
      // A dropped conf change is not reported, so its client waits until its own deadline.
      proposeConfChange(member.raft, proposal.change);
      if (proposal.call > 0) member.outputs.push({ type: 'proposed', call: proposal.call, requestId: proposal.requestId });
    } else if (propose(member.raft, proposal.data) !== undefined) {
      refuseWrite(member, proposal.requestId, 'proposalDropped');
    } else if (proposal.call > 0) {
      member.outputs.push({ type: 'proposed', call: proposal.call, requestId: proposal.requestId });
    }
  }
}

/** Fails writes that have exceeded the request timeout. */
export function tickWrites(member: Member): void {
  for (const write of [...member.writes.pending.values()]) {
    if (member.now - write.startedAt < requestTimeout(member)) continue;
    member.counters.etcd_server_proposals_failed_total++;
    const unproposed = member.writes.waitingProposals.some((proposal) => proposal.requestId === write.requestId);
    refuseWrite(member, write.requestId, unproposed ? 'deadlineExceeded' : timeoutReason(member, write.startedAt));
  }
}

/** Responds to a write's client, if the write is pending on this member. */
export function answerWrite(member: Member, requestId: Id64, response: LoggedResponse): void {
  const write = member.writes.pending.get(requestId);
  if (write === undefined) return;
  member.writes.pending.delete(requestId);
  const { call, refusal, request, startedAt } = write;
  if (call === NO_CALL) recordInternalOutcome(member, requestId, request, startedAt, undefined);
  else if (refusal !== undefined) member.outputs.push({ type: 'refuse', call, error: { code: refusal } });
  else {
    assert(response.type !== 'leaseCheckpoint', 'no client asks for a checkpoint');
    member.outputs.push({ type: 'answer', call, response });
  }
}

/** Fails a pending write with an error. */
export function refuseWrite(member: Member, requestId: Id64, code: ApiErrorCode): void {
  const write = member.writes.pending.get(requestId);
  if (write === undefined) return;
  dropWrite(member, write);
  const { call, refusal, request, startedAt } = write;
  if (call === NO_CALL) recordInternalOutcome(member, requestId, request, startedAt, code);
  else member.outputs.push({ type: 'refuse', call, error: { code: refusal ?? code } });
}

/** Removes an applied write from the pending set when the caller will send the response later. */
export function detachPendingWrite(member: Member, requestId: Id64): void {
  member.writes.pending.delete(requestId);
}

/** Proposes a NOSPACE alarm for this member, and fails the client's call after the alarm is applied. */
export function raiseNoSpaceAlarm(member: Member, call: CallId): ApiErrorCode | undefined {
  const request = { type: 'alarm' as const, action: 'activate' as const, memberId: member.config.id, alarm: 'nospace' as const };
  if (call !== NO_CALL) member.outputs.push({ type: 'waiting', call, for: 'alarm' });
  return beginWrite(member, call, request, internalAuthInfo(member), { refusal: 'noSpace' });
}

/** The identity of the member's own requests: root if auth is enabled. */
export function internalAuthInfo({ auth }: Member): AuthInfo {
  return auth.isEnabled ? { user: ROOT, revision: auth.revision } : ANONYMOUS;
}

/** Drops a canceled write. A proposal that Raft has accepted continues; one that is waiting for a leader is discarded. */
export function cancelWrite(member: Member, call: CallId): void {
  for (const write of [...member.writes.pending.values()]) if (write.call === call) dropWrite(member, write);
}

function dropWrite(member: Member, write: PendingWrite): void {
  member.writes.pending.delete(write.requestId);
  member.writes.waitingProposals = member.writes.waitingProposals.filter((proposal) => proposal.requestId !== write.requestId);
}
