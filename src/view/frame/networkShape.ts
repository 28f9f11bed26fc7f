/**
 * Derives the shape of the network from the links that work. The picture and every sentence about the network use this one shape,
 * whichever actions have led to it. A crashed member keeps its links, so a crash does not change the shape.
 */

import { connectedComponents, isCut, isLinked, linksAmong, linkTable } from '../../sim/index.ts';
import { memoize } from './discreteState.ts';
import type { Frame } from './frame.ts';
import { cleanSides, cutLinksAmong } from './links.ts';
import { presentOrdinals } from './membership.ts';
import type { Groups, NetworkShape, Outline } from './networkTypes.ts';

export type { Groups, NetworkShape };

export const networkOf = memoize((frame: Frame): NetworkShape => networkShape(frame.cut, presentOrdinals(frame)));

/** @param members ascending ordinals */
export function networkShape(cut: Frame['cut'], members: readonly number[]): NetworkShape {
  const cuts = cutLinksAmong(cut, members);
  if (cuts.length === 0) return { type: 'links', otherCuts: [] };

  const cutBothWays = linkTable((from, to) => isCut(cut, from, to) && isCut(cut, to, from));
  const groups = connectedComponents(cutBothWays, members);
  if (groups.length > 1) return { type: 'groups', groups, otherCuts: cuts.filter((link) => areTogether(groups, ...link)) };

  const oneWay = oneWayMember(cut, members);
  if (oneWay !== undefined) return { ...oneWay, otherCuts: cuts.filter((link) => !link.includes(oneWay.member)) };

  const joined = joiningLink(cut, members) ?? joiningMember(cut, members);
  return joined === undefined ? { type: 'links', otherCuts: cuts } : { ...joined, otherCuts: [] };
}

export function areTogether(groups: Groups, a: number, b: number): boolean {
  return groups.some((group) => group.includes(a) && group.includes(b));
}

function oneWayMember(cut: Frame['cut'], members: readonly number[]): Extract<Outline, { type: 'oneWay' }> | undefined {
  const worksOnly = (from: number, to: number): boolean => !isCut(cut, from, to) && isCut(cut, to, from);
  for (const member of members) {
    const others = without(members, member);
    if (others.every((other) => worksOnly(member, other))) return { type: 'oneWay', member, canOnly: 'send' };
    if (others.every((other) => worksOnly(other, member))) return { type: 'oneWay', member, canOnly: 'receive' };
  }
  return undefined;
}

function joiningLink(cut: Frame['cut'], members: readonly number[]): Outline | undefined {
  // In a chain of three, either link would qualify. The member in the middle describes it better.
  if (members.length <= 3) return undefined;
  for (const link of linksAmong(members).filter(([a, b]) => a < b && isLinked(cut, a, b))) {
    const cutWithLink = linkTable((from, to) => isCut(cut, from, to) || areTogether([link], from, to));
    const sides = cleanSides(cutWithLink, members);
    if (sides !== undefined) return { type: 'joinedByLink', sides, link };
  }
  return undefined;
}

function joiningMember(cut: Frame['cut'], members: readonly number[]): Outline | undefined {
  const member = members.find((each) => without(members, each).every((other) => isLinked(cut, each, other)));
  if (member === undefined) return undefined;
  const sides = cleanSides(cut, without(members, member));
  return sides && { type: 'joinedByMember', sides, member };
}

function without(members: readonly number[], member: number): readonly number[] {
  return members.filter((other) => other !== member);
}
