/** Computes islands, the connected components of the running members, and whether each has a quorum. They depend on cuts alone. */

import { connectedComponents, isLinked } from '../../sim/index.ts';
import type { ConfigFrame, Frame, Island, MemberFrame } from '../frame/frame.ts';
import { tallyOf, voterOrdinalsOf } from '../frame/quorum.ts';
import { leadersAmong } from './leader.ts';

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
    const talliesOf = (some: readonly MemberFrame[]) =>
      some.map(({ ordinal }) =>
        tallyOf(
          config,
          part.filter((other) => other === ordinal || isLinked(cut, ordinal, other)),
        ),
      );
    const [best] = talliesOf(inside).sort(({ limiting: a }, { limiting: b }) => a.needed - a.have - (b.needed - b.have));
    const [leader] = leadersAmong(inside);
    const mayLead = inside.filter(({ ordinal, role }) => role === 'leader' || voterOrdinalsOf(config).includes(ordinal));
    return {
      label: String.fromCharCode(65 + i),
      members: part,
      needed: best?.limiting.needed ?? 0,
      reached: best?.limiting.have ?? 0,
      // A chain of links connects an island, but a leader must reach a quorum directly.
      hasQuorum: talliesOf(mayLead).some(({ isMet }) => isMet),
      leader: leader?.ordinal ?? 0,
    };
  });
}

/** The island that contains a member; undefined if the member is not running. */
export function islandOf({ islands }: Pick<Frame, 'islands'>, member: number): Island | undefined {
  return islands.find((island) => island.members.includes(member));
}
