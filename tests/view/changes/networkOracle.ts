/** Judges the statements about the network's shape, and about what a gesture did to it, by the real links. */
import { hasLink, type Links, linksAmong } from '../../../src/sim/index.ts';
import type { Groups, NetworkEffect, NetworkShape } from '../../../src/view/index.ts';
import { isCountable } from './clusterOracle.ts';
import type { Instant } from './realHistory.ts';

const areApart = (groups: Groups, a: number, b: number): boolean => !groups.some((group) => group.includes(a) && group.includes(b));

/** A removed member may still be drawn, so only the links among the listed members are judged. */
function linksOf(instant: Instant): Links {
  const members = instant.after.members.filter(({ isListed }) => isListed).map(({ ordinal }) => ordinal);
  return instant.past.isSafe ? linksAmong(members) : [];
}

function impliesCut(shape: NetworkShape, from: number, to: number): boolean {
  switch (shape.type) {
    case 'groups':
      return areApart(shape.groups, from, to);
    case 'joinedByLink':
      return areApart([...shape.sides, shape.link], from, to);
    case 'joinedByMember':
      return from !== shape.member && to !== shape.member && areApart(shape.sides, from, to);
    case 'oneWay':
      return shape.member === (shape.canOnly === 'send' ? to : from);
    case 'links':
      return false;
  }
}

export function isShape(shape: NetworkShape, instant: Instant): boolean {
  const { isCut, reaches } = instant.after;
  const isExact = linksOf(instant).every(
    (link) => isCut(...link) === (impliesCut(shape, ...link) || hasLink(shape.otherCuts, ...link)),
  );
  if (!isExact || !isCountable(instant)) return isExact;
  if (shape.type === 'joinedByLink') return reaches(...shape.link);
  if (shape.type === 'joinedByMember') return shape.sides.every((side) => side.some((other) => reaches(shape.member, other)));
  return shape.type !== 'oneWay' || reaches(shape.member, shape.member);
}

export function isNetworkEffect({ change, shape }: NetworkEffect, instant: Instant): boolean {
  const isAsStated = ([from, to]: Links[number]): boolean => {
    const wasCut = instant.before.isCut(from, to);
    const isCut = instant.after.isCut(from, to);
    if (change.type === 'partitioned') return isCut || !areApart(change.groups, from, to);
    if (change.type === 'links') {
      if (change.healed === 'all') return !isCut && change.cut.length === 0;
      const isHealed = hasLink(change.healed, from, to);
      return hasLink(change.cut, from, to) === (isCut && !wasCut) && isHealed === (wasCut && !isCut);
    }
    return (
      wasCut === isCut || ([from, to].includes(change.member) && isCut === areApart([[change.member, ...change.to]], from, to))
    );
  };
  return linksOf(instant).every(isAsStated) && (shape === undefined || isShape(shape, instant));
}
