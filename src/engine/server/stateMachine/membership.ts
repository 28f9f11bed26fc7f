/**
 * Cluster membership as of the applied log, and the validation of membership changes
 * (etcd-io/etcd:server/etcdserver/api/membership). The state is immutable.
 */
import { type Bytes, byText, type Id64, sha1, utf8Decode, utf8Encode } from '../../../base/index.ts';
import type { ConfChangeV1 } from '../../raft/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import type { MemberInfo } from '../api/index.ts';
import { internalErrorText } from './internalErrorText.ts';
import { firstEightBytes } from './memberAndClusterIds.ts';

export interface Membership {
  /** Sorted by id. */
  readonly members: readonly MemberInfo[];
  /** Ids of removed members, which can never rejoin. Sorted. */
  readonly removed: readonly Id64[];
  /** `3.6.0`; '' until the leader has decided it. */
  readonly clusterVersion: string;
}

/** A member as a conf change describes it. etcd: ConfigChangeContext, in JSON. */
export interface MemberContext {
  readonly peerUrls: readonly string[];
  readonly isLearner: boolean;
  /** The change promotes an existing learner to a voter. */
  readonly isPromote: boolean;
}

export const EMPTY_MEMBERSHIP: Membership = { members: [], removed: [], clusterVersion: '' };

/** A membership with a given list of members. */
export function membershipOf(members: readonly MemberInfo[], clusterVersion: string): Membership {
  return { members: sorted(members), removed: [], clusterVersion };
}

export function findMember(membership: Membership, id: Id64): MemberInfo | undefined {
  return membership.members.find((member) => member.id === id);
}

export function votersOf(membership: Membership): readonly MemberInfo[] {
  return membership.members.filter((member) => !member.isLearner);
}

/**
 * The id that `member add` gives: SHA-1 over the sorted peer URLs, no name, and the time.
 * @param unixSeconds wall time
 */
export function addedMemberId(peerUrls: readonly string[], unixSeconds: number): Id64 {
  return firstEightBytes(sha1(utf8Encode([...peerUrls].sort(byText).join('') + String(unixSeconds))));
}

/** Encodes a member as the JSON context of a conf change. */
export function encodeMemberContext(member: MemberInfo, isPromote: boolean | undefined): Bytes {
  const fields = [`"id":${BigInt(`0x${member.id}`)}`, `"peerURLs":${jsonList(member.peerUrls)}`];
  if (member.isLearner) fields.push('"isLearner":true');
  if (member.name !== '') fields.push(`"name":${JSON.stringify(member.name)}`);
  if (member.clientUrls.length > 0) fields.push(`"clientURLs":${jsonList(member.clientUrls)}`);
  if (isPromote !== undefined) fields.push(`"isPromote":${isPromote}`);
  return utf8Encode(`{${fields.join(',')}}`);
}

/** Decodes the output of {@link encodeMemberContext}. The name is ignored: a member publishes its own after it starts. */
export function decodeMemberContext(context: Bytes | undefined): MemberContext {
  if (context === undefined || context === '') return { peerUrls: [], isLearner: false, isPromote: false };
  const parsed = JSON.parse(utf8Decode(context)) as { peerURLs?: string[] | null; isLearner?: boolean; isPromote?: boolean };
  return { peerUrls: parsed.peerURLs ?? [], isLearner: parsed.isLearner === true, isPromote: parsed.isPromote === true };
}

/**
 * Validates a committed change. Every member runs this when it applies the entry.
 *
 * @returns the reason to reject the change, or undefined if it is valid
 */
export function validateMembershipChange(
  membership: Membership,
  change: ConfChangeV1,
  context: MemberContext,
  maxLearners: number,
): ApiErrorCode | undefined {
  const { nodeId: id } = change;
  const member = findMember(membership, id);
  if (membership.removed.includes(id)) return 'memberNotFound';
  switch (change.type) {
    case 'ConfChangeAddNode':
    case 'ConfChangeAddLearnerNode':
      if (context.isPromote) {
        if (member === undefined) return 'memberNotFound';
        return member.isLearner ? undefined : 'memberNotLearner';
      }
      if (member !== undefined) return 'memberExists';
      if (isUrlUsed(membership, context.peerUrls, id)) return 'peerUrlExists';
      if (change.type === 'ConfChangeAddNode') return undefined;
      return membership.members.filter((other) => other.isLearner).length + 1 > maxLearners ? 'tooManyLearners' : undefined;
    case 'ConfChangeRemoveNode':
      return member === undefined ? 'memberNotFound' : undefined;
    case 'ConfChangeUpdateNode':
      if (member === undefined) return 'memberNotFound';
      return isUrlUsed(membership, context.peerUrls, id) ? 'peerUrlExists' : undefined;
  }
}

/** The text that etcd logs for a rejected change. */
export function membershipErrorText(membership: Membership, id: Id64, code: ApiErrorCode): string {
  const isRemoved = code === 'memberNotFound' && membership.removed.includes(id);
  return isRemoved ? 'membership: ID removed' : internalErrorText(code);
}

/** Returns the membership after a valid change. */
export function changeMembers(membership: Membership, change: ConfChangeV1, context: MemberContext): Membership {
  const { nodeId: id } = change;
  const others = membership.members.filter((member) => member.id !== id);
  const member = findMember(membership, id);
  switch (change.type) {
    case 'ConfChangeAddNode':
    case 'ConfChangeAddLearnerNode': {
      if (context.isPromote && member !== undefined) {
        return { ...membership, members: sorted([...others, { ...member, isLearner: false }]) };
      }
      const isLearner = change.type === 'ConfChangeAddLearnerNode';
      const added: MemberInfo = { id, name: '', peerUrls: context.peerUrls, clientUrls: [], isLearner };
      return { ...membership, members: sorted([...others, added]) };
    }
    case 'ConfChangeRemoveNode':
      return { ...membership, members: others, removed: [...membership.removed, id].sort(byText) };
    case 'ConfChangeUpdateNode':
      if (member === undefined) return membership;
      return { ...membership, members: sorted([...others, { ...member, peerUrls: context.peerUrls }]) };
  }
}

/** Records a member's published name and client URLs. Does nothing for an unknown member. */
export function publishMember(membership: Membership, id: Id64, name: string, clientUrls: readonly string[]): Membership {
  const members = membership.members.map((member) => (member.id === id ? { ...member, name, clientUrls } : member));
  return { ...membership, members };
}

/** May a voter be added: would those that have started still be a quorum? */
export function hasStartedQuorumWithOneMore(membership: Membership): boolean {
  const voters = votersOf(membership);
  const started = voters.filter(isStarted).length;
  // A one-member cluster may always add a second member, which is needed for recovery.
  if (started === 1 && voters.length === 1) return true;
  return started >= quorumOf(voters.length + 1);
}

/** May a voter be removed: would those that have started be a quorum of the rest? */
export function hasStartedQuorumWithout(membership: Membership, id: Id64): boolean {
  const rest = votersOf(membership).filter((member) => member.id !== id);
  return rest.length > 0 && rest.filter(isStarted).length >= quorumOf(rest.length);
}

/** May a learner be promoted? It counts as a voter that has started. */
export function hasStartedQuorumWhenPromoted(membership: Membership): boolean {
  const voters = votersOf(membership);
  return voters.filter(isStarted).length + 1 >= quorumOf(voters.length + 1);
}

/** How many of `count` voters make a quorum. */
export function quorumOf(count: number): number {
  return Math.floor(count / 2) + 1;
}

/** Formats a member as etcd's log does. */
export function describeMember(member: MemberInfo): string {
  const id = BigInt(`0x${member.id}`).toString(16);
  const raft = `{PeerURLs:[${member.peerUrls.join(' ')}] IsLearner:${member.isLearner}}`;
  return `{ID:${id} RaftAttributes:${raft} Attributes:{Name:${member.name} ClientURLs:[${member.clientUrls.join(' ')}]}}`;
}

/** A member counts as started once it has published its name. */
export function isStarted(member: MemberInfo): boolean {
  return member.name !== '';
}

function isUrlUsed(membership: Membership, urls: readonly string[], except: Id64): boolean {
  return membership.members.some((member) => member.id !== except && member.peerUrls.some((url) => urls.includes(url)));
}

function sorted(members: readonly MemberInfo[]): readonly MemberInfo[] {
  return [...members].sort((a, b) => byText(a.id, b.id));
}

function jsonList(texts: readonly string[]): string {
  return JSON.stringify(texts);
}
