/** The arithmetic of two groups of members. A group is a bit set, in which bit 0 is n1. */
import { majorityOf } from '../../../figures/index.ts';

export interface GroupOverlap {
  readonly sizes: readonly [number, number];
  readonly areMajorities: readonly [boolean, boolean];
  /** The ordinals of the members that are in both. */
  readonly shared: readonly number[];
  /** How many ways there are to choose two groups of these sizes, and in how many of them they share no member. */
  readonly choices: number;
  readonly disjointChoices: number;
}

export function ordinalsOf(group: number): readonly number[] {
  return [...group.toString(2)].reverse().flatMap((bit, i) => (bit === '1' ? [i + 1] : []));
}

/** The first and the last `size` members, which overlap as little as possible. */
export function oppositeGroups(members: number, size: number): readonly [number, number] {
  const first = 2 ** size - 1;
  return [first, first << (members - size)];
}

export function groupOverlap(members: number, [a, b]: readonly [number, number]): GroupOverlap {
  const sizes = [ordinalsOf(a).length, ordinalsOf(b).length] as const;
  const all = Array.from({ length: 2 ** members }, (_, group) => group);
  const groupsOf = (size: number) => all.filter((group) => ordinalsOf(group).length === size);
  const likeA = groupsOf(sizes[0]);
  const likeB = groupsOf(sizes[1]);
  return {
    sizes,
    areMajorities: [sizes[0] >= majorityOf(members), sizes[1] >= majorityOf(members)],
    shared: ordinalsOf(a & b),
    choices: likeA.length * likeB.length,
    disjointChoices: likeA.flatMap((one) => likeB.filter((other) => (one & other) === 0)).length,
  };
}
