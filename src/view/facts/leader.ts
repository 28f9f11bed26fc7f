/**
 * Says who leads, and who campaigns next. A member keeps the role until it learns of a later term, so several may have it at once.
 */
import { getsHeartbeats, isActive, mayCampaign, reachesQuorum } from '../availability/reach.ts';
import { memoize, withHeartbeats } from '../frame/discreteState.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';

/** Whether a member is running and considers itself leader. */
export function actsAsLeader(member: Pick<MemberFrame, 'health' | 'role'> | undefined): boolean {
  return member?.health === 'up' && member.role === 'leader';
}

/**
 * The running members that consider themselves leader, the highest term first. Those of a cluster that was replaced come last,
 * because their terms say nothing about the new one.
 */
export function leadersAmong(members: readonly MemberFrame[]): readonly MemberFrame[] {
  const leaders = members.filter(actsAsLeader);
  return leaders.sort((a, b) => Number(a.former !== undefined) - Number(b.former !== undefined) || b.term - a.term);
}

/** The member that every command means by "leader". It may be paused or cut off, but never leads a cluster that was replaced. */
export function highestTermLeader({ members }: Pick<Frame, 'members'>): MemberFrame | undefined {
  return leadersAmong(members).find(({ former }) => former === undefined);
}

/** The leader of a cluster that a forced new one was to replace. */
export function oldClusterLeader({ members }: Frame): MemberFrame | undefined {
  return leadersAmong(members).find(({ former }) => former !== undefined);
}

/** The leaders that are neither paused nor blocked, the highest term first. */
export const activeLeaders = memoize((frame: Frame): readonly MemberFrame[] => {
  return leadersAmong(frame.members).filter((member) => isActive(frame, member));
});

/** The first active leader, if it reaches a quorum. */
export const leaderWithQuorum = memoize((frame: Frame): MemberFrame | undefined => {
  const [leader] = activeLeaders(frame);
  return leader !== undefined && reachesQuorum(frame, leader) ? leader : undefined;
});

/** The leader with a quorum, unless another member also acts as leader. */
export function soleLeaderWithQuorum(frame: Frame): MemberFrame | undefined {
  return activeLeaders(frame).length === 1 ? leaderWithQuorum(frame) : undefined;
}

/** The leader with a quorum, unless a later one has been elected since. Its log has every committed entry. Raft §5.4. */
export function latestLeaderWithQuorum(frame: Frame): MemberFrame | undefined {
  const leader = leaderWithQuorum(frame);
  return leader !== undefined && leader.term >= frame.lastLedTerm ? leader : undefined;
}

/** The member that starts the next election. */
export function firstTimer(frame: Frame): MemberFrame | undefined {
  return expiringTimers(frame)[0];
}

/** The voters that get no heartbeats, in the order in which their election timers expire. */
export function expiringTimers(frame: Frame): readonly MemberFrame[] {
  const leaders = activeLeaders(frame);
  const hasLeader = (member: MemberFrame) =>
    leaders.some((leader) => member.leader === leader.ordinal && getsHeartbeats(frame, member, leader));
  const expiring = frame.members.filter(
    (member) => mayCampaign(frame, member) && isActive(frame, member) && member.timerAt > 0 && !hasLeader(member),
  );
  // A heartbeat that is still in flight may reset the timer of a follower.
  if (expiring.some(({ leader }) => leader !== 0)) withHeartbeats(frame);
  return expiring.sort((a, b) => a.timerAt - b.timerAt);
}
