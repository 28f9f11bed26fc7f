/** The place of the button that moves a member to the other side of a partition. */
import type { StageLayout } from '../geometry/layout.ts';
import { badgeOffset, badgeRadius, leaderMarkRect, roleRect, valueRect } from '../geometry/memberBounds.ts';
import { distanceTo, meanOf, type Point, type Rect, rectAround } from '../geometry/primitives.ts';

/** At scale 1, px. A button is never larger than its member, and is smaller on a tight ring. */
const MOVE_BUTTON_SIZE = 28;

/** On the member's rim, clear of its crown, its value, its letter and, if possible, its role. It faces the middle, because clients are outside the ring. */
export function moveButtonRect(layout: StageLayout, place: Point): Rect {
  const toNeighbour = Math.min(
    ...layout.members.map(({ x, y }) => Math.hypot(x - place.x, y - place.y) || Number.POSITIVE_INFINITY),
  );
  const size = Math.min(MOVE_BUTTON_SIZE * layout.scale, 2 * layout.outer, Math.max(20, toNeighbour / 3.2));
  const middle = meanOf(layout.members);
  const inwards = Math.atan2(middle.y - place.y, middle.x - place.x);
  const at = (turn: number, share: number) => {
    const distance = layout.outer + share * size;
    return { x: place.x + distance * Math.cos(inwards + turn), y: place.y + distance * Math.sin(inwards + turn) };
  };
  // On a crowded ring, a button that turned far would meet its neighbour.
  const turns = layout.members.length > 6 ? [0, 0.3, -0.3, 1.5, -1.5] : [0, 0.3, -0.3, 0.6, -0.6, 0.9, -0.9, 1.2, -1.2, 1.5, -1.5];
  const letter = { x: place.x + badgeOffset(layout), y: place.y - badgeOffset(layout) };
  const crown = leaderMarkRect(layout, place);
  const value = (layout.hasValues && valueRect(layout, place)) || crown;
  const isClear = (point: Point) =>
    Math.min(
      distanceTo(crown, point),
      distanceTo(value, point),
      Math.hypot(point.x - letter.x, point.y - letter.y) - badgeRadius(layout) - 0.1 * size,
    ) >=
    0.45 * size;
  const candidates = [0.55, 0.7, 0.85].flatMap((share) => turns.map((turn) => at(turn, share))).filter(isClear);
  const missesRole = (point: Point) => distanceTo(roleRect(layout, place), point) >= 0.45 * size;
  const centre = candidates.find(missesRole) ?? candidates[0] ?? at(0, 0.7);
  return rectAround(centre, { width: size, height: size });
}
