/** Computes islands, the connected components of the running members, and whether each has a quorum. They depend on cuts alone. */
import { connectedComponents, isLinked } from '../../sim/index.ts';
import type { ConfigFrame, Frame, Island, MemberFrame } from './frame.ts';
import { quorumHalves } from './membership.ts';
import { hasQuorum } from './quorum.ts';

/**
 * The islands in order of their lowest ordinal.
 *
 * @param cut as in {@link Frame}
 */
export function islandsOf(members: readonly MemberFrame[], cut: readonly boolean[], latest: ConfigFrame): Island[] {
  const running = members.filter((member) => member.health === 'up').map((member) => member.ordinal);
  return connectedComponents(cut, running).map((part, i) => {
    const inside = members.filter(({ ordinal }) => part.includes(ordinal));
    // The members of a cluster that was replaced count by their own configuration, unless they are with members of the new one.
    const current = inside.filter(({ former }) => former === undefined);
    const applied = (current.length > 0 ? current : inside).flatMap(({ config }) => config ?? []);
    const config = applied.sort((a, b) => b.index - a.index)[0] ?? latest;
    const voters = part.filter((ordinal) => config.voters.includes(ordinal) || config.votersOutgoing.includes(ordinal));
    const reachedBy = ({ ordinal }: MemberFrame) => voters.filter((voter) => voter === ordinal || isLinked(cut, ordinal, voter));
    const leaders = inside.filter(({ role }) => role === 'leader').sort((a, b) => b.term - a.term);
    const { needed, reached } = quorumHalves({ config })
      .map((half) => ({
        needed: half.needed,
        reached: Math.max(...inside.map((member) => reachedBy(member).filter((voter) => half.voters.includes(voter)).length)),
      }))
      .reduce((limiting, half) => (half.needed - half.reached >= limiting.needed - limiting.reached ? half : limiting));
    return {
      label: String.fromCharCode(65 + i),
      members: part,
      needed,
      reached,
      // A chain of links connects an island, but a leader must reach a quorum directly.
      hasQuorum: inside.some(
        (member) => (voters.includes(member.ordinal) || leaders.includes(member)) && hasQuorum(config, reachedBy(member)),
      ),
      leader: leaders[0]?.ordinal ?? 0,
    };
  });
}

/** The island that contains a member; undefined if the member is not running. */
export function islandOf({ islands }: Pick<Frame, 'islands'>, member: number): Island | undefined {
  return islands.find((island) => island.members.includes(member));
}
