/**
 * Wall geometry: fits a wall between the members that it separates, and finds the links it crosses.
 */
import { sidesOfWall, type WallFrame } from '../../../../view/index.ts';
import type { WallLine } from '../../../../workers/index.ts';
import { isObstructed, WALL_CLEARANCE } from './labelPlacer.ts';
import { isPlaced, memberPairs, placedOrdinals, positionOf, type StageLayout } from './layout.ts';
import type { RingLayout } from './layoutTypes.ts';
import {
  discOutline,
  hasTermInside,
  labelRects,
  leaderMarkRect,
  memberOutline,
  roleLineRect,
  roleRect,
  valueRect,
} from './memberBounds.ts';
import {
  along,
  type Box,
  corners,
  crossing,
  distanceToSegment,
  extendToBox,
  grow,
  hull,
  nearestOn,
  type Point,
  rectAround,
  type Segment,
  sideOf,
} from './primitives.ts';

/** A wall's line in pixels of this box. */
export function wallSegment(line: WallLine, box: Box): Segment {
  return { from: { x: line.x1 * box.width, y: line.y1 * box.height }, to: { x: line.x2 * box.width, y: line.y2 * box.height } };
}

/**
 * The position of a wall in this layout. Its line may come from a stage of another size (a phone, a shared link) or from a script.
 * If it does not cut the same links here, or touches a member, it is moved between the two groups. Undefined if no straight line
 * separates them without touching a member, as before they have changed seats; the links are then drawn as cut one by one.
 */
export function placeWall(wall: Pick<WallFrame, 'line' | 'links'>, layout: StageLayout): Segment | undefined {
  const drawn = wallSegment(wall.line, layout.box);
  const keysOf = (links: WallFrame['links']) => new Set(links.map(([a, b]) => (a < b ? `${a}-${b}` : `${b}-${a}`)));
  // Ignores members that have been removed since.
  const cut = keysOf(wall.links.filter(([a, b]) => isPlaced(layout, a) && isPlaced(layout, b)));
  const crossed = keysOf(crossedLinks(layout, drawn));
  const isValid =
    cut.size === crossed.size &&
    [...cut].every((link) => crossed.has(link)) &&
    layout.members.every((place) => distanceToSegment(drawn, place) > layout.outer + 3);
  const coversRole = layout.members.some((place) => labelRects(layout, place).some((rect) => isObstructed(rect, place, drawn, 0)));
  if (isValid && !coversRole && isClearOfValues(drawn, layout)) return drawn;
  const sides = sidesOfWall(placedOrdinals(layout), wall);
  const separator = sides && separate(...sides, layout, [withRole, withRoleLine, withValue, discOutline]);
  if (isValid && (separator === undefined || separator.outline === discOutline)) return drawn;
  if (separator === undefined) return undefined;
  const line = extendToBox(separator.line, layout.box, 8);
  // Preserves the direction: the wall is animated from where the drag began.
  const distanceToStart = (point: Point) => Math.hypot(point.x - drawn.from.x, point.y - drawn.from.y);
  return distanceToStart(line.from) <= distanceToStart(line.to) ? line : { from: line.to, to: line.from };
}

/** Less than the placer leaves, because a wall may be centred between the values afterwards. */
const VALUE_CLEARANCE = WALL_CLEARANCE - 2;

/** Whether every member's value lies on that member's side of a wall. */
export function isClearOfValues(wall: Segment, layout: RingLayout): boolean {
  return layout.members.every((place) => {
    const value = valueRect(layout, place);
    return value === undefined || !isObstructed(value, place, wall, VALUE_CLEARANCE * layout.scale);
  });
}

/** Whether a straight wall fits between these members and the others, clear of all crowns and values. */
export function hasRoomForWall(ring: RingLayout, side: readonly number[]): boolean {
  const others = placedOrdinals(ring).filter((member) => !side.includes(member));
  return side.length === 0 || separate(side, others, ring, [withValue]) !== undefined;
}

/**
 * Three lines that enclose a member: one towards each neighbour, and one towards the others' links. Undefined if one has no room.
 *
 * @param enclosed all members that get such lines. Two neighbours share the one between them.
 */
export function linesAround(member: number, ring: RingLayout, enclosed: readonly number[] = []): readonly Segment[] | undefined {
  const place = positionOf(ring, member);
  const seat = ring.members.indexOf(place);
  const others = [...ring.members.slice(seat + 1), ...ring.members.slice(0, seat)];
  const outlines = [withRoleLine, withValue];
  const neighbours = [...others.slice(0, 1), ...others.slice(-1)];
  const isOnTop = neighbours.every(({ y }) => y > place.y + ring.outer);
  const [next, previous] = neighbours.map((neighbour) => {
    // The member at the top needs the corners above its neighbours, for its label and its clients.
    const corner = isOnTop && !enclosed.includes(neighbour.ordinal) && lineBelowCorner(place, neighbour, ring);
    return corner || separate([member], [neighbour.ordinal], ring, outlines)?.line;
  });
  // A message on the nearest link must not touch the wall.
  const linkEnds = others.flatMap((other) => corners(rectAround(other, { width: ring.glyph / 2, height: ring.glyph / 2 })));
  const inner = outlines.map((outline) => widestGap(outline(ring, place), linkEnds)).find((line) => line !== undefined);
  return next && inner && previous && [next, inner, previous].map((line) => extendToBox(line, ring.box, 8));
}

function lineBelowCorner(place: Point, neighbour: Point, ring: RingLayout): Segment | undefined {
  const points = [1, 0.5, 0].map((share) => ({ x: neighbour.x, y: place.y + share * ring.outer }));
  const lines = points.map((corner) => widestGap([...withRoleLine(ring, place), corner], withRoleLine(ring, neighbour)));
  return lines.find((line) => line !== undefined);
}

/** The part of a wall that crosses the ring, and continues on both sides up to the first value in its way. */
export function trimWall(wall: Segment, layout: StageLayout): Segment {
  if (isClearOfValues(wall, layout)) return wall;
  const crossings = memberPairs(placedOrdinals(layout)).flatMap(
    ([a, b]) => crossing(wall, { from: positionOf(layout, a), to: positionOf(layout, b) }) ?? [],
  );
  if (crossings.length === 0) return wall;
  const endOf = (start: number, end: number) => {
    const from = along(wall, start);
    const ends = Array.from({ length: 30 }, (_, i) => along(wall, end + ((start - end) * i) / 30));
    return ends.find((to) => isClearOfValues({ from, to }, layout)) ?? from;
  };
  return { from: endOf(Math.min(...crossings) - 0.002, 0), to: endOf(Math.max(...crossings) + 0.002, 1) };
}

type Outline = typeof memberOutline;

const withValue: Outline = (sizes, place) => {
  const value = valueRect(sizes, place);
  // With the word "leader", the crown is as high as the role.
  const crown = leaderMarkRect(sizes, place);
  const top = hasTermInside(sizes) ? Math.min(crown.y, roleRect(sizes, place).y) : crown.y;
  const rects = [{ ...crown, y: top }, value ? grow(value, VALUE_CLEARANCE * sizes.scale) : []].flat();
  return [...discOutline(sizes, place), ...rects.flatMap(corners)];
};
const withRoleLine: Outline = (sizes, place) => [...withValue(sizes, place), ...corners(roleLineRect(sizes, place))];
const withRole: Outline = (sizes, place) => [...withValue(sizes, place), ...memberOutline(sizes, place)];

/** The line between two groups with the widest margin to the first of the outlines that leaves room for one. */
function separate(
  one: readonly number[],
  other: readonly number[],
  layout: RingLayout,
  outlines: readonly Outline[],
): { readonly line: Segment; readonly outline: Outline } | undefined {
  for (const outline of outlines) {
    const pointsOf = (members: readonly number[]) => members.flatMap((member) => outline(layout, positionOf(layout, member)));
    const line = widestGap(pointsOf(one), pointsOf(other));
    if (line !== undefined) return { line, outline };
  }
  return undefined;
}

/** Converts a line to fractions of the box for the journal, rounded to four decimals to keep share links short. */
export function wallLine(segment: Segment, box: Box): WallLine {
  const f = (value: number, size: number) => Math.round((value / Math.max(1, size)) * 10_000) / 10_000;
  return {
    x1: f(segment.from.x, box.width),
    y1: f(segment.from.y, box.height),
    x2: f(segment.to.x, box.width),
    y2: f(segment.to.y, box.height),
  };
}

/** Both directions of each peer link that the line crosses, measured between member centres. Client connections are never cut. */
export function crossedLinks(layout: StageLayout, line: Segment): readonly (readonly [number, number])[] {
  return memberPairs(placedOrdinals(layout))
    .filter(([a, b]) => crossing({ from: positionOf(layout, a), to: positionOf(layout, b) }, line) !== undefined)
    .flatMap(([a, b]) => [[a, b] as const, [b, a] as const]);
}

/** The line that separates two sets of points with the widest margin, or undefined when none separates them. */
function widestGap(a: readonly Point[], b: readonly Point[]): Segment | undefined {
  const hullA = hull(a);
  const hullB = hull(b);
  let best: { readonly from: Point; readonly to: Point; readonly distance: number } | undefined;
  const consider = (p: Point, q: Point, flip: boolean) => {
    const distance = Math.sqrt((p.x - q.x) ** 2 + (p.y - q.y) ** 2);
    if (best === undefined || distance < best.distance) best = flip ? { from: q, to: p, distance } : { from: p, to: q, distance };
  };
  for (const [points, edges, flip] of [
    [hullA, hullB, false],
    [hullB, hullA, true],
  ] as const) {
    for (const p of points) {
      edges.forEach((from, i) => {
        const to = edges[(i + 1) % edges.length] ?? from;
        consider(p, nearestOn({ from, to }, p), flip);
      });
    }
  }
  if (best === undefined || best.distance < 2) return undefined;
  const mx = (best.from.x + best.to.x) / 2;
  const my = (best.from.y + best.to.y) / 2;
  const nx = (best.to.x - best.from.x) / best.distance;
  const ny = (best.to.y - best.from.y) / best.distance;
  const line = { from: { x: mx - ny * 10, y: my + nx * 10 }, to: { x: mx + ny * 10, y: my - nx * 10 } };
  // Overlapping hulls also have a closest pair of points, so check that the line really separates them.
  const sides = hullA.map((p) => Math.sign(sideOf(line, p)));
  const others = hullB.map((p) => Math.sign(sideOf(line, p)));
  const isSeparating = sides.every((s) => s === sides[0]) && others.every((s) => s === -(sides[0] ?? 0));
  return isSeparating ? line : undefined;
}
