/** Says what a gesture did to the network, by comparing the links before and after it. The causes of the cuts play no part. */

import { deepEqual } from '../../base/index.ts';
import { isCut, type Links } from '../../sim/index.ts';
import { cutLinksAmong } from './links.ts';
import { existingLinks } from './messageRules.ts';
import { type Groups, type NetworkShape, networkShape } from './networkShape.ts';
import type { NetworkChange } from './networkTypes.ts';

export function networkChange(before: readonly boolean[], after: readonly boolean[], members: readonly number[]): NetworkChange {
  const cut = cutLinksAmong(after, members).filter((link) => !isCut(before, ...link));
  const healed = cutLinksAmong(before, members).filter((link) => !isCut(after, ...link));
  const old = networkShape(before, members);
  const shape = networkShape(after, members);
  const [member, another] = members.filter((each) => [...cut, ...healed].every((link) => link.includes(each)));
  if (member !== undefined && another === undefined) {
    const from = peersOf(old, member);
    const to = peersOf(shape, member) ?? [];
    const hasLeft = from?.every((peer) => !to.includes(peer)) === true;
    const hasArrived = to.length > 0 && (cut.length > 0 || !shape.otherCuts.flat().includes(member));
    if (hasLeft && hasArrived && healed.length > 0) return { type: 'moved', member, to };
  }
  if (shape.type === 'groups' && cut.length > 0 && !(old.type === 'groups' && deepEqual(old.groups, shape.groups)))
    return { type: 'partitioned', groups: shape.groups };
  if (countLinks(healed) > 1 && cutLinksAmong(after, members).length === 0) return { type: 'links', cut, healed: 'all' };
  return { type: 'links', cut, healed: existingLinks(healed, members) };
}

/** The others in a member's group or on its side. Undefined if the shape has neither. */
function peersOf(shape: NetworkShape, member: number): readonly number[] | undefined {
  const group = groupsIn(shape).find((each) => each.includes(member));
  return group?.filter((other) => other !== member);
}

export function groupsIn(shape: NetworkShape): Groups {
  if (shape.type === 'groups') return shape.groups;
  return 'sides' in shape ? shape.sides : [];
}

/** The two directions between two members count as one link. */
export function countLinks(links: Links): number {
  return new Set(links.map((link) => link.toSorted().join())).size;
}
