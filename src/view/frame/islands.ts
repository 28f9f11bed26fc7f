/** Computes islands, the connected components of the running members, and whether each has a quorum. */
import { connectedComponents } from '../../sim/index.ts';
import { withPausedHealth } from './faultSelectors.ts';
import type { ConfigFrame, Frame, Island, MemberFrame } from './frame.ts';
import { withBlockedHealth } from './machineSelectors.ts';
import { ruleAgainstElection, ruleAgainstQuorum } from './messageRules.ts';
import { quorumOf } from './quorum.ts';
import { canLead, leaderWithQuorum, votersReached } from './reachability.ts';

/**
 * The islands in order of their lowest ordinal.
 *
 * @param cut as in {@link Frame}
 */
export function islandsOf(members: readonly MemberFrame[], cut: readonly boolean[], config: ConfigFrame): Island[] {
  const running = members.filter((member) => member.health === 'up').map((member) => member.ordinal);
  return connectedComponents(cut, running).map((part, i) => ({
    label: String.fromCharCode(65 + i),
    members: part,
    needed: quorumOf(config),
    reached: Math.max(
      ...members.map((member) => (part.includes(member.ordinal) ? votersReached({ members, cut, config }, member) : 0)),
    ),
    // A chain of links connects an island, but a leader must reach a quorum directly.
    hasQuorum: members.some((member) => part.includes(member.ordinal) && canLead({ members, cut, config }, member)),
    leader: leaderAmong(members, part),
  }));
}

/** The island that contains a member; undefined if the member is not running. */
export function islandOf({ islands }: Pick<Frame, 'islands'>, member: number): Island | undefined {
  return islands.find((island) => island.members.includes(member));
}

/** Whether an island can commit under its leader, can elect a leader first, or can do neither. */
export type IslandAbility = 'commit' | 'elect' | 'none';

/** Unlike `hasQuorum`, which follows from the links alone, this also considers pauses, blocked disks and message faults. */
export function islandAbility(current: Frame, island: Island): IslandAbility {
  const frame = withBlockedHealth(withPausedHealth(current));
  const able = frame.members.filter((member) => island.members.includes(member.ordinal) && canLead(frame, member));
  // If half is a quorum, two islands can each have a leader that commits.
  const ordinal = frame.config.isHalfQuorum ? leaderAmong(frame.members, island.members) : leaderWithQuorum(frame)?.ordinal;
  const leader = able.find((member) => member.ordinal === ordinal);
  if (leader !== undefined) return ruleAgainstQuorum(frame, leader, 'MsgApp') === undefined ? 'commit' : 'none';
  return able.some((member) => ruleAgainstElection(frame, member) === undefined) ? 'elect' : 'none';
}

function leaderAmong(members: readonly MemberFrame[], ordinals: readonly number[]): number {
  let leader: MemberFrame | undefined;
  for (const ordinal of ordinals) {
    const member = members[ordinal - 1];
    if (member?.role === 'leader' && member.term > (leader?.term ?? -1)) leader = member;
  }
  return leader?.ordinal ?? 0;
}
