/** Computes islands, the connected components of the running members, and whether each has a quorum. */
import { connectedComponents } from '../../sim/index.ts';
import type { ConfigFrame, Frame, Island, MemberFrame } from './frame.ts';
import { quorumOf } from './quorum.ts';
import { canLead, leaderWithQuorum, reachesQuorum, type Topology, votersReached } from './reachability.ts';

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
export type IslandPower = 'commit' | 'elect' | 'none';

export function islandPower(net: Topology, island: Island): IslandPower {
  if (!island.hasQuorum) return 'none';
  // If half is a quorum, two islands can each have a leader that commits.
  const own = net.members[leaderAmong(net.members, island.members) - 1];
  if (net.config.isHalfQuorum && own !== undefined && reachesQuorum(net, own)) return 'commit';
  return island.members.includes(leaderWithQuorum(net)?.ordinal ?? 0) ? 'commit' : 'elect';
}

function leaderAmong(members: readonly MemberFrame[], ordinals: readonly number[]): number {
  let leader: MemberFrame | undefined;
  for (const ordinal of ordinals) {
    const member = members[ordinal - 1];
    if (member?.role === 'leader' && member.term > (leader?.term ?? -1)) leader = member;
  }
  return leader?.ordinal ?? 0;
}
