/** Finds the place of one card: beside its member, on that member's side of every wall, with a short line that crosses nothing. */
import { clamp } from '../../../../base/index.ts';
import { EDGE, isClear, isObstructed, maximizeButtonRect, WALL_CLEARANCE } from '../geometry/labelPlacer.ts';
import { linkSegments, type MemberPosition, type StageLayout } from '../geometry/layout.ts';
import { labelDepth, labelRects, reachOf, roleRect } from '../geometry/memberBounds.ts';
import {
  along,
  type Box,
  centreOf,
  crossing,
  distanceTo,
  distanceToSegment,
  gridOver,
  grow,
  inside,
  meanOf,
  offsetOf,
  type Point,
  polar,
  type Rect,
  rectAround,
  rectCrossesSegment,
  type Segment,
  segmentsOf,
} from '../geometry/primitives.ts';

export interface CardScene {
  readonly layout: StageLayout;
  readonly walls: readonly Segment[];
  /** Those of walls, islands and faults. */
  readonly labels: readonly Rect[];
  readonly cutLinks?: readonly Segment[];
}

export interface CardOwner {
  /** 0 = none. */
  readonly member: number;
  /** Its card is dropped rather than cover a cut link. */
  readonly isOptional?: boolean | undefined;
}

export interface CardPlace extends Rect {
  /** From its member. */
  readonly line?: readonly Point[] | undefined;
}

/** From a member to its card, em. */
const DISTANCES = [2.5, 1.8, 3.5, 4.6, 6, 8];
const DIRECTIONS = Array.from({ length: 24 }, (_, i) => polar(1, i * 15));
/** The card may stand only outside the ring. */
export const OUTSIDE = 0;
/** The card may also stand on the ring's links. */
export const INSIDE = 1;
/** The card may also stand nearer to another member, or over most of a link. */
export const ASTRAY = 2;

/** Undefined if there is none. @param cards those that are placed already */
export function bestPlace(
  size: Box,
  { member, isOptional }: CardOwner,
  freedom: number,
  scene: CardScene,
  cards: readonly CardPlace[],
): CardPlace | undefined {
  const { layout, walls, cutLinks = [] } = scene;
  const { members, fontSize, glyph, box } = layout;
  const owner = members.find(({ ordinal }) => ordinal === member);
  const links = linkSegments(layout);
  const labels = [maximizeButtonRect(layout), ...scene.labels, ...cards];
  const lines = cards.flatMap(({ line = [] }) => segmentsOf(line));
  const covered = (rect: Rect, segments: readonly Segment[]) =>
    segments.filter((each) => rectCrossesSegment(grow(rect, glyph * 0.3), each)).length;
  const isFree = (rect: Rect) =>
    isClear(layout, labels, rect) &&
    !walls.some((wall) => isObstructed(rect, owner, wall, WALL_CLEARANCE * layout.scale)) &&
    covered(rect, [...lines, ...(freedom > OUTSIDE ? (isOptional ? cutLinks : []) : links)]) === 0;
  // A card without a member stands as near to the top left corner as it can.
  if (owner === undefined) return gridOver(box, size, ({ x, y }) => x + y).find(isFree);
  const middle = meanOf(members);
  // Cards are wider than high, so the sides are preferred. A member in the middle has its first card on the right.
  const side = Math.abs(owner.x - middle.x) < 2 ? 0.1 : Math.sign(owner.x - middle.x);
  let best: CardPlace | undefined;
  let least = Number.POSITIVE_INFINITY;
  for (const ems of DISTANCES)
    for (const direction of DIRECTIONS) {
      const offset = offsetOf(size, direction, reachOf(layout) + ems * layout.smallFontSize);
      const rect = keepInside(rectAround({ x: owner.x + offset.x, y: owner.y + offset.y }, size), box);
      const distance = distanceTo(rect, owner);
      const nearCost =
        Math.abs((distance - reachOf(layout)) / fontSize - (DISTANCES[0] ?? 0)) / 2 +
        1 -
        side * direction[0] +
        1.5 * Math.abs(direction[1]);
      const isInside = side * direction[0] < -0.3 || (members.length > 2 && inside(members, centreOf(rect)));
      if (nearCost >= least || (isInside && freedom === OUTSIDE) || !isFree(rect)) continue;
      const line = lineTo(rect, owner, layout);
      if (line === undefined) continue;
      const hidesLink = links.some((link) => [0.25, 0.75].every((at) => distanceTo(rect, along(link, at)) < glyph * 0.3));
      const isAstray = hidesLink || members.some((other) => distanceTo(rect, other) < distance);
      const isCrossed = lines.some((other) => crossing(line, other) !== undefined);
      if (isCrossed || (isAstray && freedom < ASTRAY) || !isLineClear(line, owner, { layout, walls, labels })) continue;
      const cost =
        nearCost +
        3 * Number(rectCrossesSegment(roleRect(layout, owner), line)) +
        covered(rect, links) +
        8 * covered(rect, cutLinks);
      if (cost < least) {
        best = { ...rect, line: [line.from, line.to] };
        least = cost;
      }
    }
  return best;
}

/**
 * From the member's rim to the card, or from its value if the card is right below that. Undefined if it would be too short to see,
 * or graze the value.
 */
function lineTo(rect: Rect, owner: MemberPosition, layout: StageLayout): Segment | undefined {
  const inset = layout.smallFontSize;
  const nearest = (margin: number) => ({
    x: clamp(owner.x, rect.x + margin, rect.x + rect.width - margin),
    y: clamp(owner.y, rect.y + margin, rect.y + rect.height - margin),
  });
  // It ends clear of the card's round corners.
  const edge = nearest(0);
  const inner = nearest(inset);
  const to = Math.abs(edge.x - owner.x) > Math.abs(edge.y - owner.y) ? { x: edge.x, y: inner.y } : { x: inner.x, y: edge.y };
  const length = Math.hypot(to.x - owner.x, to.y - owner.y);
  const [, value] = labelRects(layout, owner);
  const isBelow = value !== undefined && rectCrossesSegment(value, { from: owner, to });
  const start = Math.max(
    layout.radius,
    isBelow ? labelDepth(layout, owner.ordinal, (to.x - owner.x) / length, (to.y - owner.y) / length) : 0,
  );
  if ((isBelow && Math.abs(to.x - owner.x) > 0.5 * (to.y - owner.y)) || length - start < inset) return undefined;
  return { from: along({ from: owner, to }, start / length), to };
}

/** Whether a line crosses no wall, no label, and no other member with its role and value. */
export function isLineClear(line: Segment, owner: Point, { layout, walls, labels }: CardScene): boolean {
  const isInTheWay = (other: Point) =>
    distanceToSegment(line, other) < reachOf(layout) || labelRects(layout, other).some((rect) => rectCrossesSegment(rect, line));
  return (
    !walls.some((wall) => crossing(line, wall) !== undefined) &&
    !labels.some((label) => rectCrossesSegment(label, line)) &&
    !layout.members.some((other) => other !== owner && isInTheWay(other))
  );
}

function keepInside(rect: Rect, box: Box): Rect {
  return {
    ...rect,
    x: clamp(rect.x, EDGE.x, Math.floor(box.width - EDGE.x - rect.width)),
    y: clamp(rect.y, EDGE.y + 2, box.height - EDGE.y - 2 - rect.height),
  };
}
