/**
 * Replaces one voter with another in a single step, using joint consensus (Raft §6): in the joint configuration an entry needs a
 * majority of both the old and the new voters. etcd's Raft library supports this but its API does not; it is offered for teaching.
 */
import { assert, type Bytes, type Id64, toId64, utf8Decode, utf8Encode, ZERO_ID } from '../../../base/index.ts';
import { applyConfChange, type ConfChangeV1, type ConfChangeV2, type LogIndex } from '../../raft/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import type { MemberInfo, MemberReplaceRequest } from '../api/index.ts';
import { countConnectedSince } from '../peers/peerHealth.ts';
import type { CallId } from '../process/inputsAndOutputs.ts';
import { maxLearners } from '../process/serverFlags.ts';
import type { Member } from '../state/memberState.ts';
import { nextRequestId } from '../state/requestId.ts';
import {
  changeMembers,
  decodeMemberContext,
  encodeMemberContext,
  findMember,
  isStarted,
  quorumOf,
  validateMembershipChange,
  votersOf,
} from '../stateMachine/membership.ts';
import { disconnectRemovedMember, emitMembers, logMembershipChange, rejectConfChange } from './applyConfChange.ts';
import {
  finishMembershipChange,
  HEALTH_INTERVAL,
  newMemberId,
  normalizePeerUrls,
  proposeChange,
  unpublishedMember,
} from './membershipRequests.ts';

/** Starts a replacement. Returns an error if the request is rejected before it is proposed. */
export function beginReplace(member: Member, call: CallId, request: MemberReplaceRequest): ApiErrorCode | undefined {
  const { id } = request;
  const peerUrls = normalizePeerUrls(request.peerUrls);
  if (peerUrls === undefined) return 'badMemberUrls';
  const voters = votersOf(member.membership);
  const remaining = voters.filter((voter) => voter.id !== id);
  if (remaining.length === voters.length) return 'memberNotFound';
  const quorum = quorumOf(voters.length);
  if (remaining.filter(isStarted).length < quorum) return 'notEnoughStartedMembers';
  if (countConnectedSince(member, remaining, member.now - HEALTH_INTERVAL) < quorum) return 'unhealthyCluster';
  const added = unpublishedMember(newMemberId(member, peerUrls), peerUrls);
  const requestId = nextRequestId(member);
  const change: ConfChangeV2 = {
    version: 2,
    transition: 'ConfChangeTransitionAuto',
    changes: [
      { type: 'ConfChangeAddNode', nodeId: added.id },
      { type: 'ConfChangeRemoveNode', nodeId: id },
    ],
    context: encodeReplacement(requestId, added),
  };
  proposeChange(member, { requestId, call, requester: undefined, type: 'memberReplace' }, change);
  return undefined;
}

/** Applies a committed ConfChangeV2. One with changes enters the joint configuration, and an empty one leaves it. */
export function applyReplacement(member: Member, index: LogIndex, change: ConfChangeV2): void {
  if (change.changes.length === 0) leaveJoint(member, change);
  else enterJoint(member, change);
  emitMembers(member, index);
}

function enterJoint(member: Member, change: ConfChangeV2): void {
  const { requestId, context } = decodeReplacement(change.context);
  const [add, remove] = change.changes.map((one): ConfChangeV1 => ({ ...one, version: 1, context: undefined, id: requestId }));
  assert(add !== undefined && remove !== undefined, 'members propose one for one', { changes: change.changes.length });
  const before = member.membership;
  const memberContext = decodeMemberContext(context);
  const learnerLimit = maxLearners(member.config.options);
  const refusal =
    validateMembershipChange(before, add, memberContext, learnerLimit) ??
    validateMembershipChange(before, remove, memberContext, learnerLimit);
  if (refusal !== undefined) rejectConfChange(member, add, refusal);
  else {
    applyConfChange(member.raft, change);
    member.membership = changeMembers(before, add, memberContext);
    logMembershipChange(member, before, add, memberContext);
    // Rules that need no joint configuration have removed the old voter in the same step.
    if (member.raft.tracker.config.votersOutgoing.length === 0) removeMember(member, remove.nodeId);
  }
  finishMembershipChange(member, add, refusal);
}

function leaveJoint(member: Member, change: ConfChangeV2): void {
  const { voters, votersOutgoing } = member.raft.tracker.config;
  const removed = votersOutgoing.filter((id) => !voters.includes(id));
  applyConfChange(member.raft, change);
  for (const nodeId of removed) removeMember(member, nodeId);
}

function removeMember(member: Member, nodeId: Id64): void {
  const remove: ConfChangeV1 = { version: 1, type: 'ConfChangeRemoveNode', nodeId, context: undefined, id: undefined };
  const before = member.membership;
  if (findMember(before, nodeId) === undefined) return;
  member.membership = changeMembers(before, remove, EMPTY_CONTEXT);
  logMembershipChange(member, before, remove, EMPTY_CONTEXT);
  disconnectRemovedMember(member, remove);
}

const EMPTY_CONTEXT = { peerUrls: [], isLearner: false, isPromote: false };

function encodeReplacement(requestId: Id64, added: MemberInfo): Bytes {
  return utf8Encode(`${requestId} `) + encodeMemberContext(added, undefined);
}

function decodeReplacement(context: Bytes | undefined): { readonly requestId: Id64; readonly context: Bytes } {
  const at = context?.indexOf(' ') ?? -1;
  if (context === undefined || at < 0) return { requestId: ZERO_ID, context: '' };
  return { requestId: toId64(BigInt(`0x${utf8Decode(context.slice(0, at))}`)), context: context.slice(at + 1) };
}
