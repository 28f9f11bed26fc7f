/** Helpers for lists of directed links, and for the groups between which they are cut. */
import { type Frame, type Groups, isCut, type NetworkShape, presentOrdinals } from '../../../view/index.ts';
import type { Action, Links } from '../../../workers/index.ts';

/** Whether cutting these links leaves the ends of one of them with no path between them, not even through other members. */
export function causesPartition(frame: Frame, links: Links): boolean {
  const members = presentOrdinals(frame);
  const isOpen = (from: number, to: number) => !isCut(frame, from, to) && !links.some(([a, b]) => a === from && b === to);
  return links.some(([from, to]) => {
    const reached = new Set([from]);
    for (const member of reached) {
      for (const other of members) if (isOpen(member, other)) reached.add(other);
    }
    return !reached.has(to);
  });
}

/** The pending cuts and heals that affect only the link between a and b. */
export function pendingOnLink(waiting: readonly Action[], a: number, b: number): readonly Action[] {
  const isThisLink = ([from, to]: readonly [number, number]) => (from === a && to === b) || (from === b && to === a);
  return waiting.filter((action) => (action.type === 'cut' || action.type === 'heal') && action.links.every(isThisLink));
}

export function bothWays(links: Links): Links {
  return links.flatMap(
    ([a, b]): Links => [
      [a, b],
      [b, a],
    ],
  );
}

/** Both directions to every other member, in the order that a run file abbreviates as `3-1,2,4,5`. */
export function linksOf(frame: Frame, member: number): Links {
  const others = frame.members.map(({ ordinal }) => ordinal).filter((ordinal) => ordinal !== member);
  return bothWays(others.map((other) => [member, other]));
}

export function allLinks(frame: Frame): Links {
  const ordinals = frame.members.map((member) => member.ordinal);
  return ordinals.flatMap((from) => ordinals.filter((to) => to !== from).map((to): readonly [number, number] => [from, to]));
}

/** Both directions of every link between two of the groups. */
export function linksAcross(groups: Groups): Links {
  const pairs = groups.flatMap((group, i) => {
    const later = groups.slice(i + 1).flat();
    return group.flatMap((a) => later.map((b) => [a, b] as const));
  });
  return bothWays(pairs);
}

/** A network that is not split is one group. */
export function groupsOf(shape: NetworkShape, members: readonly number[]): Groups {
  return shape.type === 'groups' ? shape.groups : [members];
}

/** Moves a member into the group of `host`. The rest of its old group comes first. */
export function withMemberMoved(groups: Groups, member: number, host: number): Groups {
  const rest = groups.find((group) => group.includes(member))?.filter((other) => other !== member) ?? [];
  const others = groups.filter((group) => !group.includes(member));
  const joined = others.map((group) => (group.includes(host) ? [...group, member].sort((a, b) => a - b) : group));
  return rest.length === 0 ? joined : [rest, ...joined];
}
