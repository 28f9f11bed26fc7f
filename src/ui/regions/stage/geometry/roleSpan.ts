/** Narrows the place of a member's role on the side where a wall passes through it. */
import type { MemberSizes } from './layoutTypes.ts';
import { hasTermInside, roleLineRect, roleRect } from './memberBounds.ts';
import { grow, type Point, rectCrossesSegment, type Segment } from './primitives.ts';

/** How far a role's box may reach from its member's centre, px. */
export interface RoleSpan {
  readonly left: number;
  readonly right: number;
}

/** The round ends of the box may pass its reserved place by this much, px. */
const OVERHANG = 2.5;
/** From the middle of a wall, at scale 1; px. */
const CLEARANCE = 2;
/** With less on a side, too little of the text would remain, so the box covers the wall instead; em. */
const MIN_REACH = 1;

export function roleSpan(sizes: MemberSizes, place: Point, walls: readonly Segment[]): RoleSpan {
  const line = roleLineRect(sizes, place);
  const fullReach = roleRect(sizes, place).width / 2 + OVERHANG;
  // Such a role carries the member's term, which matters more than the wall.
  if (sizes.detail === 'wideRole' && !hasTermInside(sizes)) return { left: fullReach, right: fullReach };
  const reachTo = (side: keyof RoleSpan): number => {
    for (let reach = fullReach; reach >= MIN_REACH * sizes.smallFontSize; reach--) {
      const half = { ...line, x: side === 'left' ? place.x - reach : place.x, width: reach };
      const spaced = grow(half, CLEARANCE * sizes.scale);
      if (!walls.some((wall) => rectCrossesSegment(spaced, wall))) return reach;
    }
    return fullReach;
  };
  return { left: reachTo('left'), right: reachTo('right') };
}
