/** The places of the buttons that move members to the other side of a partition. */

import { clamp } from '../../../../base/index.ts';
import { memoize } from '../../../../view/index.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { badgeOffset, badgeRadius, crownAndTextRect, labelRects } from '../geometry/memberBounds.ts';
import { grow, meanOf, overlapArea, type Point, type Rect, rectAround } from '../geometry/primitives.ts';

/** At scale 1, px. A button is much smaller than its member, so that it is not taken for one. Its target is larger. */
const SIZE = { min: 16, max: 24 };
/** The angles from the direction of the ring's middle, in order of preference; radians. */
const TURNS = Array.from({ length: 32 }, (_, i) => ((i % 2 === 0 ? -i : i + 1) * Math.PI) / 32);
/** `share` is the distance of a button's centre from the rim, in button sizes. */
const CANDIDATES = TURNS.flatMap((turn) => [0.55, 0.7, 0.85].map((share) => ({ turn, share })));

interface MoveButtonRect extends Rect {
  readonly ordinal: number;
  /** The direction from the member to its button, in radians. */
  readonly angle: number;
}

/**
 * Each button is on its member's rim, where it covers the least of all members, their labels and the
 * other buttons. It faces the middle if it can, because clients are outside the ring.
 */
export const moveButtonRects = memoize((layout: StageLayout): readonly MoveButtonRect[] => {
  const { members, outer } = layout;
  const middle = meanOf(members);
  const square = (centre: Point, size: number) => rectAround(centre, { width: size, height: size });
  const occupied = members.flatMap((place) => [
    ...labelRects(layout, place),
    crownAndTextRect(layout, place),
    square(place, Math.SQRT2 * layout.radius),
    square({ x: place.x + badgeOffset(layout), y: place.y - badgeOffset(layout) }, 2 * badgeRadius(layout)),
  ]);
  const size = clamp(0.7 * layout.radius, SIZE.min, SIZE.max * layout.scale);
  const box = { x: 0, y: 0, ...layout.box };
  const costOf = (rect: Rect) =>
    Math.round(occupied.reduce((sum, other) => sum + overlapArea(rect, other), rect.width * rect.height - overlapArea(rect, box)));
  return members.map((place) => {
    const inwards = Math.atan2(middle.y - place.y, middle.x - place.x);
    const at = (angle: number, distance: number) => ({
      ...square({ x: place.x + distance * Math.cos(angle), y: place.y + distance * Math.sin(angle) }, size),
      angle,
    });
    let button = at(inwards, outer);
    let least = Number.POSITIVE_INFINITY;
    for (const { turn, share } of CANDIDATES) {
      const rect = at(inwards + turn, outer + share * size);
      // A button may touch the place of a label, which is wider than its text.
      const cost = costOf(grow(rect, -2));
      if (cost < least) {
        button = rect;
        least = cost;
      }
      if (cost === 0) break;
    }
    occupied.push(button);
    return { ...button, ordinal: place.ordinal };
  });
});
