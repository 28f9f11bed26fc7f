/** Applies a committed conf change to Raft and to the membership that clients see (etcd-io/etcd:server/etcdserver/server.go). */
import { ZERO_ID } from '../../../base/index.ts';
import { applyConfChange, type ConfChangeV1, type LogIndex } from '../../raft/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import { idField, memberIdFields, writeServerLine } from '../logging/logger.ts';
import { logPeerAdded, logPeerRemoved, logPeerUpdated, REMOVAL_LINES } from '../logging/peerLog.ts';
import { onDisconnected } from '../peers/peerHealth.ts';
import { closeStreams } from '../peers/peerStreams.ts';
import { maxLearners } from '../process/serverFlags.ts';
import type { LineField } from '../process/serverLogLine.ts';
import { isReplay } from '../state/isReplaying.ts';
import type { Member } from '../state/memberState.ts';
import {
  changeMembers,
  decodeMemberContext,
  findMember,
  type MemberContext,
  type Membership,
  membershipErrorText,
  validateMembershipChange,
} from '../stateMachine/membership.ts';
import { finishMembershipChange } from './membershipRequests.ts';

/** Delay before a removed member exits, so that its last acknowledgements are still sent. In virtual µs. */
const STOP_DELAY = 1_000_000;

/** Validates and applies a conf change, then responds to the client that requested it. */
export function applyConfiguration(member: Member, index: LogIndex, change: ConfChangeV1): void {
  const context = decodeMemberContext(change.context);
  const before = member.membership;
  const refusal = validateMembershipChange(before, change, context, maxLearners(member.config.options));
  if (refusal !== undefined) rejectConfChange(member, change, refusal);
  else {
    applyConfChange(member.raft, change);
    member.membership = changeMembers(before, change, context);
    logMembershipChange(member, before, change, context);
    if (change.type === 'ConfChangeRemoveNode') disconnectRemovedMember(member, change);
  }
  emitMembers(member, index);
  finishMembershipChange(member, change, refusal);
}

/** Rejects a committed change. Raft still receives it, but with node id 0, which makes it a no-op. */
export function rejectConfChange(member: Member, change: ConfChangeV1, refusal: ApiErrorCode): void {
  applyConfChange(member.raft, { ...change, nodeId: ZERO_ID });
  writeServerLine(member, 'error', 'Validation on configuration change failed', [
    ['shouldApplyV3', true],
    ['error', membershipErrorText(member.membership, change.nodeId, refusal)],
  ]);
}

/** Emits the current member list for the simulation, which starts the members' processes. */
export function emitMembers(member: Member, index: number): void {
  const { members, removed } = member.membership;
  member.outputs.push({ type: 'members', index, members, removed });
}

/** Schedules the exit of this member after its removal from the cluster. */
export function beginStop(member: Member): void {
  if (member.changes.stopAt !== undefined) return;
  member.changes.stopAt = member.now + STOP_DELAY;
  for (const { level, message, fields } of REMOVAL_LINES) writeServerLine(member, level, message, fields);
}

/** Disconnects a removed peer, or begins to stop if this member was the one removed. */
export function disconnectRemovedMember(member: Member, change: ConfChangeV1): void {
  // The peer is notified now and on every reconnect, so it learns of its removal even if it receives no more entries.
  if (onDisconnected(member, change.nodeId))
    member.outputs.push({ type: 'sendPeer', to: change.nodeId, message: { type: 'removed' } });
  closeStreams(member, change.nodeId);
  member.disk.sentSnapshots = member.disk.sentSnapshots.filter(({ peer }) => peer !== change.nodeId);
  if (change.nodeId === member.config.id) beginStop(member);
}

/** Logs a membership change as etcd does. */
export function logMembershipChange(member: Member, before: Membership, change: ConfChangeV1, context: MemberContext): void {
  const { nodeId: id } = change;
  const isReplayed = isReplay(member);
  const peerFields = (verb: string, urls: readonly string[], isLearner: boolean): LineField[] => [
    ...memberIdFields(member),
    idField(`${verb}-peer-id`, id),
    [`${verb}-peer-${verb === 'added' ? 'peer-' : ''}urls`, urls],
    [`${verb}-peer-is-learner`, isLearner],
  ];
  switch (change.type) {
    case 'ConfChangeAddNode':
    case 'ConfChangeAddLearnerNode':
      if (context.isPromote) {
        const message = isReplayed ? 'ignore already promoted member in v3store' : 'promote member';
        writeServerLine(member, 'info', message, [...memberIdFields(member), idField('promoted-member-id', id)]);
      } else {
        const isLearner = change.type === 'ConfChangeAddLearnerNode';
        const message = isReplayed ? 'ignore already added member' : 'added member';
        writeServerLine(member, 'info', message, peerFields('added', context.peerUrls, isLearner));
        const added = findMember(member.membership, id);
        const isNew = !isReplayed && id !== member.config.id && !member.config.cluster.members.some((other) => other.id === id);
        if (isNew && added !== undefined) logPeerAdded(member, added);
      }
      return;
    case 'ConfChangeRemoveNode': {
      const removed = findMember(before, id);
      const fields = peerFields('removed-remote', removed?.peerUrls ?? [], removed?.isLearner ?? false);
      const message = isReplayed ? 'ignore already removed member' : 'removed member';
      writeServerLine(member, 'info', message, isReplayed ? fields.slice(0, 3) : fields);
      if (!isReplayed && id !== member.config.id) logPeerRemoved(member, id);
      return;
    }
    case 'ConfChangeUpdateNode':
      writeServerLine(
        member,
        'info',
        isReplayed ? 'ignored already updated member' : 'updated member',
        peerFields('updated-remote', context.peerUrls, false),
      );
      if (!isReplayed && id !== member.config.id) logPeerUpdated(member, id, context.peerUrls);
      return;
  }
}
