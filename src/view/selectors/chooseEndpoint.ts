/** Chooses the member to which the UI sends a request, and predicts when etcd will accept a membership change. */

import { isLinked, PEER_TIMEOUT, pairIndex } from '../../sim/index.ts';
import { canLead, reaches } from '../availability/index.ts';
import { highestTermLeader, leaderWithQuorum } from '../facts/leader.ts';
import { exactTime, hasPassed } from '../frame/discreteState.ts';
import { isPaused, linkDelayOf } from '../frame/faultSelectors.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { majorityOf } from '../frame/quorum.ts';

/** The kind of request. 'any' needs a member that reaches a leader; membership changes also need long-lived peer connections. */
export type RequestRequirement =
  | { readonly type: 'any' }
  /** Only the leader serves it. */
  | { readonly type: 'lead' }
  | { readonly type: 'add' }
  /** `member`: ordinal of the member that leaves. */
  | { readonly type: 'remove' | 'replace'; readonly member: number };

/**
 * How long members must have been connected before etcd accepts a membership change (HealthInterval, strict-reconfig-check), plus
 * the round trip that establishes a connection; virtual µs.
 */
const MIN_CONNECTED_TIME = 5_050_000;

/**
 * A better endpoint than the member with ordinal `member`; undefined if there is none. A running voter is only replaced by one that
 * reaches a leader when it does not, or that accepts the request earlier. Learners serve none of these requests.
 */
export function betterEndpoint(frame: Frame, member: number, need: RequestRequirement = { type: 'any' }): MemberFrame | undefined {
  const current = frame.members[member - 1];
  const leader = leaderWithQuorum(frame);
  if (need.type === 'lead') {
    const anyLeader = highestTermLeader(frame);
    return anyLeader === current ? undefined : anyLeader;
  }
  const running = frame.members.filter((one) => one.isVoter && one.health === 'up' && !isPaused(frame, one.ordinal));
  const serving = running.filter((one) => canServe(frame, one, leader));
  const acceptsAt = (one: MemberFrame) =>
    Math.max(exactTime(frame), memberAcceptsReconfigAt(frame, one, need) ?? Number.POSITIVE_INFINITY);
  const best = [...(serving.length > 0 ? serving : running)].sort(
    (a, b) => acceptsAt(a) - acceptsAt(b) || Number(b === leader) - Number(a === leader),
  )[0];
  if (best === undefined || best === current) return undefined;
  const isUsable = current !== undefined && (leader === undefined ? running : serving).includes(current);
  return isUsable && acceptsAt(current) <= acceptsAt(best) ? undefined : best;
}

/** The earliest time at which any serving member accepts a membership change, virtual µs; undefined if now, or unknown. */
export function reconfigAllowedAt(frame: Frame, need: RequestRequirement): number | undefined {
  const leader = leaderWithQuorum(frame);
  if (hasUnnoticedRestart(frame) || hasSlowLink(frame)) return undefined;
  const serving = frame.members.filter((one) => one.isVoter && canServe(frame, one, leader));
  const allowedAt = Math.min(...serving.map((one) => memberAcceptsReconfigAt(frame, one, need) ?? Number.POSITIVE_INFINITY));
  return !hasPassed(frame, allowedAt) && Number.isFinite(allowedAt) ? allowedAt : undefined;
}

/** Whether a member reaches the leader or, until there is one, could be elected. */
function canServe(frame: Frame, member: MemberFrame, leader: MemberFrame | undefined): boolean {
  return leader === undefined ? canLead(frame, member) : reaches(frame, member, leader);
}

/** On a slow link the handshake takes longer than `MIN_CONNECTED_TIME` allows for. */
function hasSlowLink(frame: Frame): boolean {
  return frame.members.some((one) => frame.members.some((other) => linkDelayOf(frame, one.ordinal, other.ordinal) !== undefined));
}

/**
 * Whether a process recently started or stopped behind a cut that its peer had not noticed yet. The peer may then still count the
 * old connection, which the frame does not record.
 */
function hasUnnoticedRestart(frame: Frame): boolean {
  const { members, linkCutAt } = frame;
  return members.some(({ ordinal, since }) =>
    members.some((peer) => {
      const cutAt = peer.ordinal === ordinal ? 0 : (linkCutAt[pairIndex(ordinal, peer.ordinal)] ?? 0);
      return (
        cutAt > 0 && since >= cutAt && since < cutAt + PEER_TIMEOUT && !hasPassed(frame, cutAt + PEER_TIMEOUT + MIN_CONNECTED_TIME)
      );
    }),
  );
}

/** When this member starts to accept a membership change: once enough voters have been connected to it for long enough. */
export function memberAcceptsReconfigAt(frame: Frame, endpoint: MemberFrame, need: RequestRequirement): number | undefined {
  const { voters } = frame.config;
  const all = voters.length + frame.config.unplacedVoters;
  const countedVoters = need.type === 'replace' ? voters.filter((one) => one !== need.member) : voters;
  let needed = 0;
  if (need.type === 'replace') needed = majorityOf(all);
  else if (need.type === 'add') needed = all === 1 ? 0 : majorityOf(all + 1);
  else if (need.type === 'remove') {
    const leaving = frame.members[need.member - 1];
    // Removing a learner or a disconnected member cannot cost the quorum.
    const isConnected = leaving === endpoint || (leaving !== undefined && connectedSince(frame, endpoint, leaving) !== undefined);
    needed = leaving?.isVoter === true && isConnected ? majorityOf(all - 1) + 1 : 0;
  }
  if (needed === 0) return 0;
  const since = countedVoters
    .flatMap((one) => (one === endpoint.ordinal ? 0 : (connectedSince(frame, endpoint, frame.members[one - 1]) ?? [])))
    .sort((a, b) => a - b)[needed - 1];
  return since === undefined ? undefined : since + MIN_CONNECTED_TIME;
}

/** When two members became connected, ignoring the handshake's round trip; undefined if they are not connected. */
function connectedSince(frame: Frame, one: MemberFrame, other: MemberFrame | undefined): number | undefined {
  if (other === undefined || one.health !== 'up' || other.health !== 'up') return undefined;
  const pair = pairIndex(one.ordinal, other.ordinal);
  const since = Math.max(one.since, other.since, frame.linkRestoredAt[pair] ?? 0);
  if (isLinked(frame.cut, one.ordinal, other.ordinal)) return since;
  // The link is cut, but the members only notice after a timeout.
  const linkCutAt = frame.linkCutAt[pair] ?? 0;
  return since <= linkCutAt && !hasPassed(frame, linkCutAt + PEER_TIMEOUT) ? since : undefined;
}
