/** Finds the place of one card: beside its member, on that member's side of every wall, with a short line that crosses nothing. */
import { clamp } from '../../../../base/index.ts';
import { EDGE, isClear, isObstructed, WALL_CLEARANCE } from '../geometry/labelPlacer.ts';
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
import type { StagePlan } from '../plan/planStage.ts';
import type { ClientView } from './clientViews.ts';

export type CardScene = Pick<StagePlan, 'layout' | 'walls' | 'labels'> & Partial<Pick<StagePlan, 'cutLinks' | 'mayMergeCards'>>;

/** A finished request's card is dropped rather than cover a cut link. `rank` counts the earlier clients of its member. */
type CardOwner = Pick<ClientView, 'member' | 'isFinished' | 'hasTokens'> & { readonly rank?: number };

export interface CardPlace extends Rect {
  /** From its member. */
  readonly line?: readonly Point[] | undefined;
  readonly flaw: number;
}

/** From a member to its card, em. */
const DISTANCES = [2.5, 1.8, 4, 6];
/** A card prefers this distance, or the longer one if tokens rest on its line. */
const BEST_DISTANCE = { usual: 2.5, withTokens: 4 };
const DIRECTIONS = Array.from({ length: 24 }, (_, i) => polar(1, i * 15));
const CANDIDATES = DISTANCES.flatMap((ems) => DIRECTIONS.map((direction) => ({ direction, ems })));
export const FLAWS = {
  none: 0,
  /** The card is not on its usual side of its member. */
  otherSide: 0.25,
  /** It stands on the ring's links. */
  inside: 1,
  /** It is nearer to another member, or covers most of a link. */
  astray: 2,
  /** It has no line, and names its member instead. */
  detached: 5,
  /** It is detached, and its member's side of a wall has no room. */
  behindWall: 7,
} as const;

function obstaclesOf({ member, isFinished }: CardOwner, scene: CardScene, cards: readonly CardPlace[]) {
  const { layout, walls, cutLinks = [] } = scene;
  const owner = layout.members.find(({ ordinal }) => ordinal === member);
  const labels = [...scene.labels, ...cards];
  const lines = cards.flatMap(({ line = [] }) => segmentsOf(line));
  const covered = (rect: Rect, segments: readonly Segment[]) =>
    segments.filter((each) => rectCrossesSegment(grow(rect, layout.glyph * 0.3), each)).length;
  const links = linkSegments(layout);
  const hidesLink = (rect: Rect) =>
    links.some((link) => [0.25, 0.75].every((at) => distanceTo(rect, along(link, at)) < layout.glyph * 0.3));
  const isFree = (rect: Rect, side?: Point) =>
    isClear(layout, labels, rect) &&
    // A hidden link cannot be clicked, which is worse than a card that stands apart from its member.
    !(scene.mayMergeCards && hidesLink(rect)) &&
    !walls.some((wall) => isObstructed(rect, side, wall, WALL_CLEARANCE * layout.scale)) &&
    covered(rect, isFinished ? [...lines, ...cutLinks] : lines) === 0;
  return { owner, labels, lines, links, covered, hidesLink, isFree };
}

/** The free place nearest to the card's member, or without one to the top left corner. It avoids links if it can. */
export function detachedPlace(size: Box, card: CardOwner, scene: CardScene, cards: readonly CardPlace[]): CardPlace | undefined {
  const { owner, links, covered, isFree } = obstaclesOf(card, scene, cards);
  const rects = gridOver(scene.layout.box, size, (rect) => (owner ? distanceTo(rect, owner) : rect.x + rect.y));
  for (const side of owner ? [owner, undefined] : [undefined]) {
    const outside = rects.find((rect) => isFree(rect, side) && covered(rect, links) === 0);
    const rect = outside ?? rects.find((each) => isFree(each, side));
    const flaw = side ? FLAWS.detached : FLAWS.behindWall;
    if (rect) return { ...rect, flaw: (owner ? flaw : FLAWS.none) + (outside ? FLAWS.none : FLAWS.inside) };
  }
  return undefined;
}

/** Undefined if there is none. @param cards those that are placed already */
export function bestPlace(size: Box, card: CardOwner, scene: CardScene, cards: readonly CardPlace[]): CardPlace | undefined {
  const { layout, walls, cutLinks = [] } = scene;
  const { members, fontSize, box } = layout;
  const { owner, labels, lines, links, covered, hidesLink, isFree } = obstaclesOf(card, scene, cards);
  if (owner === undefined) return detachedPlace(size, card, scene, cards);
  const middle = meanOf(members);
  // Cards are wider than high, so the sides are preferred. A member in the middle has its cards on the right and left in turn.
  const side = Math.abs(owner.x - middle.x) < 2 ? 0.1 * (-1) ** (card.rank ?? 0) : Math.sign(owner.x - middle.x);
  const bestDistance = card.hasTokens ? BEST_DISTANCE.withTokens : BEST_DISTANCE.usual;
  let best: CardPlace | undefined;
  let least = Number.POSITIVE_INFINITY;
  // Below an island's label, the only room may be right above the member's role.
  const aboveRole = {
    direction: polar(1, 0),
    ems: (owner.y - roleRect(layout, owner).y - reachOf(layout) + 0.5) / layout.smallFontSize,
  };
  for (const { direction, ems } of [...CANDIDATES, aboveRole]) {
    const offset = offsetOf(size, direction, reachOf(layout) + ems * layout.smallFontSize);
    const rect = keepInside(rectAround({ x: owner.x + offset.x, y: owner.y + offset.y }, size), box);
    const distance = distanceTo(rect, owner);
    const nearCost =
      Math.abs((distance - reachOf(layout)) / fontSize - bestDistance) / 2 + 1 - side * direction[0] + 1.5 * Math.abs(direction[1]);
    const isInside = side * direction[0] < -0.3 || (members.length > 2 && inside(members, centreOf(rect)));
    if (nearCost >= least || !isFree(rect, owner)) continue;
    const line = lineTo(rect, owner, layout);
    if (line === undefined) continue;
    const isAstray = hidesLink(rect) || members.some((other) => distanceTo(rect, other) < distance);
    const isCrossed = lines.some((other) => crossing(line, other) !== undefined);
    if (isCrossed || !isLineClear(line, owner, { layout, walls, labels })) continue;
    const flaw = Math.max(
      Math.abs(side) < 1 && side * (centreOf(rect).x - owner.x) < 0 ? FLAWS.otherSide : FLAWS.none,
      isInside || covered(rect, links) > 0 ? FLAWS.inside : FLAWS.none,
      isAstray ? FLAWS.astray : FLAWS.none,
    );
    const cost =
      1_000 * flaw +
      nearCost +
      3 * Number(rectCrossesSegment(roleRect(layout, owner), line)) +
      covered(rect, links) +
      8 * covered(rect, cutLinks);
    if (cost < least) {
      best = { ...rect, line: [line.from, line.to], flaw };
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
