/**
 * Chooses the side of each member on which its text overlaps no other member and the fewest links. Members too small for a label
 * get a two-line caption with role and term. Space is reserved for the longest role name, so nothing moves when a role changes.
 */
import type { BaseLayout, MemberPosition } from './layoutTypes.ts';
import { type Box, distanceTo, nearestOn, type Rect, rectCrossesSegment, rectsOverlap } from './primitives.ts';

/** px at scale 1. */
export const CAPTION = { width: 92, line: 15, size: 13 } as const;
/** The gap between a ring and its caption, and the height of the crown above the ring, px. */
const RING_GAP = 3;
const CROWN = 12;

/** Candidate placements, in order of preference. */
type Placements = readonly Pick<MemberPosition, 'side' | 'isLevel'>[];
export const CAPTION_PLACEMENTS: Placements = (['right', 'left', 'below', 'above'] as const).map((side) => ({
  side,
  isLevel: true,
}));
export const LABEL_PLACEMENTS: Placements = [
  { side: 'right', isLevel: true },
  { side: 'left', isLevel: true },
  { side: 'right', isLevel: false },
];

export function captionSize({ scale, charWidth }: Pick<BaseLayout, 'scale' | 'charWidth'>): Box {
  return { width: CAPTION.width * charWidth * scale, height: 2 * CAPTION.line * scale };
}

/** The space reserved for a member's caption. */
export function captionRect(layout: BaseLayout, { x, y, side }: MemberPosition): Rect {
  const { width, height } = captionSize(layout);
  const off = layout.outer + RING_GAP;
  switch (side) {
    case 'right':
      return { x: x + off, y: y - height / 2, width, height };
    case 'left':
      return { x: x - off - width, y: y - height / 2, width, height };
    case 'below':
      return { x: x - width / 2, y: y + off - RING_GAP, width, height };
    case 'above':
      return { x: x - width / 2, y: y - off - CROWN - height, width, height };
  }
}

/**
 * Returns the layout with each member's text on its best side, and `faults`, a score of overlapping discs, overlapping text and
 * hidden links.
 *
 * @param rectsOf the rectangle of a member's text at a placement, followed by any others that accompany it
 * @param maxFaults skips the search if the discs and links alone score more than this
 */
export function chooseLabelSides(
  layout: BaseLayout,
  placements: Placements,
  rectsOf: (layout: BaseLayout, place: MemberPosition) => readonly [Rect, ...Rect[]],
  maxFaults: number,
): { readonly layout: BaseLayout; readonly faults: number } {
  const { box, outer } = layout;
  const links = layout.members.flatMap((from, i) => layout.members.slice(i + 1).map((to) => ({ from, to })));
  // Overlapping members are the worst fault.
  const close = links.reduce((sum, { from, to }) => {
    const distance = Math.hypot(to.x - from.x, to.y - from.y);
    return sum + (distance < 2 * outer + 2 ? OVERLAP_COST : distance < 2.6 * outer ? 1 : 0);
  }, 0);
  const faults = close + 10 * hiddenLinks(layout); // an unclickable link is worse than touching text
  if (faults > maxFaults) return { layout, faults };
  let members = layout.members;
  const costOf = (place: MemberPosition) => {
    const own = rectsOf(layout, place);
    const others = members.filter(({ ordinal }) => ordinal !== place.ordinal);
    const isOutside = own.some(({ x, y, width, height }) => x < 2 || y < 0 || x + width > box.width - 2 || y + height > box.height);
    const covers = others.filter((other) => {
      const theirs = rectsOf(layout, other);
      return own.some((text) => distanceTo(text, other) < outer + 2 || theirs.some((rect) => rectsOverlap(text, rect)));
    }).length;
    return (Number(isOutside) + covers) * OVERLAP_COST + links.filter((link) => rectCrossesSegment(own[0], link)).length;
  };
  // The second round takes the other members' new placements into account.
  for (let round = 0; round < 2; round++) {
    for (const { ordinal } of members) {
      members = members.map((place) => {
        if (place.ordinal !== ordinal) return place;
        const choices = placements
          .map((placement) => ({ ...place, ...placement }))
          .map((choice) => ({ choice, cost: costOf(choice) }));
        return choices.reduce((best, other) => (other.cost < best.cost ? other : best)).choice;
      });
    }
  }
  return { layout: { ...layout, members }, faults: faults + members.filter((place) => costOf(place) >= OVERLAP_COST).length };
}

/** Counts the links that pass behind an unrelated member and so appear to end there. */
export function hiddenLinks({ members, radius, small }: BaseLayout): number {
  // A link that passes close to a small member is hard to click.
  const clear = radius + (small ? 7 : 2);
  let hidden = 0;
  for (const [i, from] of members.entries()) {
    for (const to of members.slice(i + 1)) {
      const isBehind = (place: MemberPosition) => {
        if (place === from || place === to) return false;
        const near = nearestOn({ from, to }, place);
        return Math.hypot(near.x - place.x, near.y - place.y) < clear;
      };
      if (members.some(isBehind)) hidden++;
    }
  }
  return hidden;
}

/** The cost of an overlap, which outweighs crossing every link. */
const OVERLAP_COST = 100;
