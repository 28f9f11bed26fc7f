/**
 * Handles requests to add, remove, update and promote members and to transfer leadership
 * (etcd-io/etcd:server/etcdserver/server.go). Checks that need no consensus run first; the change itself goes through the log.
 */
import { assert, byText, formatHex, type Id64, ZERO_ID } from '../../../base/index.ts';
import { type ConfChange, type ConfChangeType, type ConfChangeV1, progressViews, transferLeader } from '../../raft/index.ts';
import type { ApiError, ApiErrorCode } from '../api/errors.ts';
import type { MemberInfo, MemberReplaceRequest } from '../api/index.ts';
import { queueProposal } from '../calls/writes.ts';
import type { MembershipChangeRequest, PendingConfiguration, PendingLeaderTransfer } from '../localState/clusterChangeState.ts';
import { addCount } from '../localState/labelledMetrics.ts';
import { idField, memberIdFields, writeServerLine } from '../logging/logger.ts';
import { countConnectedSince } from '../peers/peerHealth.ts';
import { requestTimeout } from '../peers/timeouts.ts';
import type { CallId } from '../process/inputsAndOutputs.ts';
import type { LineField } from '../process/serverLogLine.ts';
import type { Member } from '../state/memberState.ts';
import { nextRequestId } from '../state/requestId.ts';
import { headerOf, NO_HEADER } from '../state/responseHeader.ts';
import { wallTime } from '../state/wallClock.ts';
import { internalErrorText } from '../stateMachine/internalErrorText.ts';
import {
  addedMemberId,
  describeMember,
  encodeMemberContext,
  findMember,
  hasStartedQuorumWhenPromoted,
  hasStartedQuorumWithOneMore,
  hasStartedQuorumWithout,
  isStarted,
  quorumOf,
  votersOf,
} from '../stateMachine/membership.ts';

/** How long a peer must have been connected to count as healthy. etcd: HealthInterval, 5 s. */
export const HEALTH_INTERVAL = 5_000_000;
/** etcd: readyPercentThreshold. */
const READY_THRESHOLD = 0.9;

/** Starts a membership change. Returns an error if the request is rejected before it is proposed. */
export function beginMembershipChange(
  member: Member,
  call: CallId,
  request: Exclude<MembershipChangeRequest, MemberReplaceRequest>,
): ApiErrorCode | undefined {
  switch (request.type) {
    case 'memberAdd': {
      const peerUrls = normalizePeerUrls(request.peerUrls);
      assert(peerUrls !== undefined, 'the addresses were looked at first');
      const added = { ...unpublishedMember(newMemberId(member, peerUrls), peerUrls), isLearner: request.isLearner };
      const refusal = addError(member, added);
      if (refusal !== undefined) return refusal;
      const type = request.isLearner ? 'ConfChangeAddLearnerNode' : 'ConfChangeAddNode';
      return configure(member, { call, requester: undefined, type: request.type }, type, added, false);
    }
    case 'memberRemove': {
      const refusal = removeError(member, request.id);
      if (refusal !== undefined) return refusal;
      return configure(
        member,
        { call, requester: undefined, type: request.type },
        'ConfChangeRemoveNode',
        unpublishedMember(request.id, []),
        undefined,
      );
    }
    case 'memberUpdate': {
      // A real member does not validate the URLs and crashes on invalid ones. This implementation rejects them.
      const isKnown = member.membership.members.some(({ id }) => id === request.id);
      if (isKnown && normalizePeerUrls(request.peerUrls) === undefined) return 'badMemberUrls';
      return configure(
        member,
        { call, requester: undefined, type: request.type },
        'ConfChangeUpdateNode',
        unpublishedMember(request.id, request.peerUrls),
        undefined,
      );
    }
    case 'memberPromote': {
      // Only the leader knows the learner's progress.
      if (member.raft.role !== 'StateLeader') {
        member.changes.waitingPromotions = [
          ...member.changes.waitingPromotions,
          { call, id: request.id, startedAt: member.now, forwardedTo: ZERO_ID },
        ];
        forwardPromotions(member);
        return undefined;
      }
      return promote(member, { call, requester: undefined, type: request.type }, request.id);
    }
  }
}

/** Responds to the client or forwarding peer that is waiting for a change which was just applied or rejected. */
export function finishMembershipChange(member: Member, change: ConfChangeV1, refusal: ApiErrorCode | undefined): void {
  const pending = change.id === undefined ? undefined : member.changes.configurations.get(change.id);
  if (pending === undefined) return;
  member.changes.configurations.delete(pending.requestId);
  writeServerLine(member, 'info', 'applied a configuration change through raft', [
    idField('local-member-id', member.config.id),
    ['raft-conf-change', change.type],
    idField('raft-conf-change-node-id', change.nodeId),
  ]);
  const { call, type, requester } = pending;
  if (type === 'memberPromote') countPromotion(member, refusal);
  if (requester !== undefined) {
    const error = refusal === undefined ? undefined : { code: refusal };
    member.outputs.push({ type: 'sendPeer', to: requester, message: { type: 'promoted', call, error } });
    return;
  }
  if (refusal !== undefined) {
    member.outputs.push({ type: 'refuse', call, error: { code: refusal } });
    return;
  }
  const header = { ...headerOf(member), revision: 0 };
  const { members } = member.membership;
  if (type !== 'memberAdd' && type !== 'memberReplace')
    member.outputs.push({ type: 'answer', call, response: { type, header, members } });
  else {
    const added = findMember(member.membership, change.nodeId);
    if (added !== undefined) member.outputs.push({ type: 'answer', call, response: { type, header, member: added, members } });
  }
}

/** Handles a learner promotion forwarded by a peer. */
export function onPromote(member: Member, from: Id64, call: CallId, id: Id64): void {
  const refusal =
    member.raft.role === 'StateLeader' ? promote(member, { call, requester: from, type: 'memberPromote' }, id) : 'notLeader';
  if (refusal === undefined) return;
  member.outputs.push({ type: 'sendPeer', to: from, message: { type: 'promoted', call, error: { code: refusal } } });
}

/** Handles the leader's reply to a forwarded promotion. */
export function onPromoted(member: Member, call: CallId, error: ApiError | undefined): void {
  const promotion = member.changes.waitingPromotions.find((other) => other.call === call);
  if (promotion === undefined) return;
  if (error?.code === 'notLeader') {
    // The leader has changed. The next tick forwards the request to the new one.
    const retry = { ...promotion, forwardedTo: ZERO_ID };
    member.changes.waitingPromotions = member.changes.waitingPromotions.map((other) => (other === promotion ? retry : other));
    return;
  }
  member.changes.waitingPromotions = member.changes.waitingPromotions.filter((other) => other !== promotion);
  if (error !== undefined) member.outputs.push({ type: 'refuse', call, error });
  else {
    const header = { ...headerOf(member), revision: 0 };
    const { members } = member.membership;
    member.outputs.push({ type: 'answer', call, response: { type: 'memberPromote', header, members } });
  }
}

/** Fails promotions that have timed out, and forwards the others to the leader. */
export function tickPromotions(member: Member): void {
  for (const promotion of member.changes.waitingPromotions) {
    if (member.now - promotion.startedAt < requestTimeout(member)) continue;
    member.changes.waitingPromotions = member.changes.waitingPromotions.filter((other) => other !== promotion);
    const code = member.raft.lead === ZERO_ID ? 'noLeader' : 'timeout';
    member.outputs.push({ type: 'refuse', call: promotion.call, error: { code } });
  }
  forwardPromotions(member);
}

function forwardPromotions(member: Member): void {
  const { lead } = member.raft;
  const waiting = member.changes.waitingPromotions.filter(({ forwardedTo }) => forwardedTo !== lead);
  if (lead === ZERO_ID || waiting.length === 0) return;
  if (lead === member.config.id) {
    member.changes.waitingPromotions = member.changes.waitingPromotions.filter(({ forwardedTo }) => forwardedTo === lead);
    for (const { call, id } of waiting) {
      const refusal = promote(member, { call, requester: undefined, type: 'memberPromote' }, id);
      if (refusal !== undefined) member.outputs.push({ type: 'refuse', call, error: { code: refusal } });
    }
    return;
  }
  member.changes.waitingPromotions = member.changes.waitingPromotions.map((promotion) => ({ ...promotion, forwardedTo: lead }));
  for (const { call, id } of waiting) member.outputs.push({ type: 'sendPeer', to: lead, message: { type: 'promote', call, id } });
}

function promote(member: Member, requester: Omit<PendingConfiguration, 'requestId'>, id: Id64): ApiErrorCode | undefined {
  const refusal = promoteError(member, id);
  if (refusal !== undefined) countPromotion(member, refusal);
  return refusal ?? configure(member, requester, 'ConfChangeAddNode', unpublishedMember(id, []), true);
}

/** The leader counts promotions, whichever member received the request. */
function countPromotion({ counters, labelledMetrics }: Member, refusal: ApiErrorCode | undefined): void {
  if (refusal === undefined) counters.etcd_server_learner_promote_successes++;
  else addCount(labelledMetrics, 'etcd_server_learner_promote_failures', [['Reason', internalErrorText(refusal)]], 1);
}

/** Drops a canceled request. A change that was already proposed continues. */
export function cancelMembershipChange(member: Member, call: CallId): void {
  for (const pending of [...member.changes.configurations.values()]) {
    if (pending.call !== call) continue;
    member.changes.configurations.delete(pending.requestId);
    member.writes.waitingProposals = member.writes.waitingProposals.filter(({ requestId }) => requestId !== pending.requestId);
  }
  member.changes.leaderTransfers = member.changes.leaderTransfers.filter((move) => move.call !== call);
  member.changes.waitingPromotions = member.changes.waitingPromotions.filter((promotion) => promotion.call !== call);
}

/** Starts a leadership transfer. The client gets its response when this member sees the new leader. */
export function beginLeaderTransfer(member: Member, call: CallId, target: Id64): ApiErrorCode | undefined {
  if (member.raft.lead !== member.config.id) return 'notLeader';
  const transferee = findMember(member.membership, target);
  if (transferee === undefined || transferee.isLearner) return 'badLeaderTransferee';
  const move: PendingLeaderTransfer = { call, from: member.raft.lead, target, startedAt: member.now };
  startTransfer(member, target);
  member.changes.leaderTransfers = [...member.changes.leaderTransfers, move];
  if (target === member.config.id) tickLeaderTransfers(member);
  return undefined;
}

export function startTransfer(member: Member, target: Id64): void {
  writeServerLine(member, 'info', 'leadership transfer starting', [
    idField('local-member-id', member.config.id),
    idField('current-leader-member-id', member.raft.lead),
    idField('transferee-member-id', target),
  ]);
  transferLeader(member.raft, target);
}

export function logTransferFinished(member: Member, from: Id64, target: Id64, startedAt: number): void {
  writeServerLine(member, 'info', 'leadership transfer finished', [
    idField('local-member-id', member.config.id),
    idField('old-leader-member-id', from),
    idField('new-leader-member-id', target),
    ['took', `${(member.now - startedAt) / 1000}ms`],
  ]);
}

/** Polls on every tick for completed leadership transfers. */
export function tickLeaderTransfers(member: Member): void {
  for (const move of member.changes.leaderTransfers) {
    if (member.raft.lead !== move.target) continue;
    member.changes.leaderTransfers = member.changes.leaderTransfers.filter((other) => other !== move);
    logTransferFinished(member, move.from, move.target, move.startedAt);
    member.outputs.push({ type: 'answer', call: move.call, response: { type: 'moveLeader', header: NO_HEADER } });
  }
}

/** Returns the reason why a learner cannot be promoted yet. Runs on the leader. */
function promoteError(member: Member, id: Id64): ApiErrorCode | undefined {
  const progress = progressViews(member.raft);
  const own = progress.find((peer) => peer.id === member.config.id)?.matchIndex ?? 0;
  const learner = progress.find((peer) => peer.id === id);
  if (learner === undefined) return 'memberNotFound';
  if (learner.matchIndex < own * READY_THRESHOLD) {
    writeServerLine(member, 'error', 'rejecting promote learner: learner is not ready', [
      ['learner-ready-percent', learner.matchIndex / own],
      ['ready-percent-threshold', READY_THRESHOLD],
    ]);
    return 'learnerNotReady';
  }
  if (!isStrict(member) || hasStartedQuorumWhenPromoted(member.membership)) return undefined;
  // Etcd uses this field name too.
  return rejectUnstarted(member, 'promote', ZERO_ID, [['requested-member-remove-id', formatHex(id)]]);
}

function isStrict({ config }: Member): boolean {
  return config.options?.strictReconfigCheck ?? true;
}

function addError(member: Member, added: MemberInfo): ApiErrorCode | undefined {
  if (!isStrict(member)) return undefined;
  const { membership } = member;
  if (!added.isLearner && !hasStartedQuorumWithOneMore(membership)) {
    return rejectUnstarted(member, 'add', ZERO_ID, [['requested-member-add', describeMember(added)]]);
  }
  const voters = votersOf(membership);
  if (voters.length === 1 && !added.isLearner)
    writeServerLine(member, 'debug', 'number of started member is 1; can accept add member request');
  const connected = countConnectedSince(member, voters, member.now - HEALTH_INTERVAL);
  if (voters.length === 1 || connected >= quorumOf(voters.length + 1)) return undefined;
  const rejected =
    'rejecting member add request; local member has not been connected to majority peers, reconfigure breaks active quorum';
  writeServerLine(member, 'warn', rejected, [
    idField('local-member-id', member.config.id),
    ['requested-member-add', describeMember(added)],
    ['error', internalErrorText('unhealthyCluster')],
  ]);
  return 'unhealthyCluster';
}

function removeError(member: Member, id: Id64): ApiErrorCode | undefined {
  if (!isStrict(member)) return undefined;
  const { membership } = member;
  if (findMember(membership, id)?.isLearner === true) return undefined;
  if (!hasStartedQuorumWithout(membership, id)) {
    return rejectUnstarted(member, 'remove', id, [['requested-member-remove-id', formatHex(id)]]);
  }
  // Removing a disconnected member cannot reduce availability.
  if (id !== member.config.id && !member.links.peers.has(id)) return undefined;
  const voters = votersOf(membership);
  const connected = countConnectedSince(member, voters, member.now - HEALTH_INTERVAL);
  if (connected - 1 >= quorumOf(voters.length - 1)) return undefined;
  const rejected =
    'rejecting member remove request; local member has not been connected to all peers, reconfigure breaks active quorum';
  writeServerLine(member, 'warn', rejected, [
    idField('local-member-id', member.config.id),
    ['requested-member-remove', formatHex(id)],
    ['active-peers', connected],
    ['error', internalErrorText('unhealthyCluster')],
  ]);
  return 'unhealthyCluster';
}

/**
 * Logs and returns the error for a change after which the started members would be no quorum.
 * @param excludedId a voter to exclude
 */
function rejectUnstarted(
  member: Member,
  change: 'add' | 'remove' | 'promote',
  excludedId: Id64,
  changeFields: readonly LineField[],
): ApiErrorCode {
  const voters = votersOf(member.membership).filter(({ id }) => id !== excludedId);
  const started = voters.filter(isStarted).length;
  writeServerLine(member, 'warn', `rejecting member ${change}; started member will be less than quorum`, [
    ['number-of-started-member', change === 'promote' ? started + 1 : started],
    ['quorum', quorumOf(change === 'remove' ? voters.length : voters.length + 1)],
    ...memberIdFields(member),
  ]);
  writeServerLine(member, 'warn', `rejecting member ${change} request; not enough healthy members`, [
    idField('local-member-id', member.config.id),
    ...changeFields,
    ['error', internalErrorText('notEnoughStartedMembers')],
  ]);
  return 'notEnoughStartedMembers';
}

function configure(
  member: Member,
  requester: Omit<PendingConfiguration, 'requestId'>,
  changeType: ConfChangeType,
  target: MemberInfo,
  isPromote: boolean | undefined,
): undefined {
  const requestId = nextRequestId(member);
  const context = encodeMemberContext(target, isPromote);
  const change: ConfChangeV1 = {
    version: 1,
    type: changeType,
    nodeId: target.id,
    context: changeType === 'ConfChangeRemoveNode' ? undefined : context,
    id: requestId,
  };
  proposeChange(member, { requestId, ...requester }, change);
  return undefined;
}

/** Proposes a conf change, or queues it until a leader is known. The requester gets a response when it is applied. */
export function proposeChange(member: Member, pending: PendingConfiguration, change: ConfChange): void {
  const { requestId, call, requester } = pending;
  member.changes.configurations.set(requestId, pending);
  const own = requester === undefined ? call : 0;
  queueProposal(member, { requestId, call: own, data: '', change });
}

/** Derives the id of a new member from its peer URLs and the current time. */
export function newMemberId(member: Member, peerUrls: readonly string[]): Id64 {
  return addedMemberId(peerUrls, Math.floor(wallTime(member) / 1_000_000));
}

/** A member as a conf change describes it: without name or client URLs. */
export function unpublishedMember(id: Id64, peerUrls: readonly string[]): MemberInfo {
  return { id, name: '', peerUrls, clientUrls: [], isLearner: false };
}

/**
 * Normalizes a new member's peer URLs as etcd does (trimmed and sorted). Returns undefined if the list is empty or a URL is
 * invalid: each needs a scheme, a host and a port, and no path (etcd-io/etcd:client/pkg/types/urls.go).
 */
export function normalizePeerUrls(urls: readonly string[]): readonly string[] | undefined {
  const normalized = urls.map((url) => url.trim().replace(/^[A-Za-z]+:/, (scheme) => scheme.toLowerCase()));
  const isValid = normalized.every((url) => /^(?:https?:\/\/[^/?#]*:\d*(?:[?#].*)?|unixs?:.*)$/.test(url));
  return isValid && normalized.length > 0 ? normalized.sort(byText) : undefined;
}
