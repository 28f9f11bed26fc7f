/**
 * Lays out the stage: members, and the scissors on each link. Units are px, with the origin
 * at the top left. Positions depend only on the seats, the box and a wall's need for room, so members do not move on an election or
 * a crash.
 */
import type { MemberPosition, RingLayout } from './layoutTypes.ts';
import { labelDepth, roleLineRect } from './memberBounds.ts';
import { along, type Box, distanceTo, distanceToSegment, meanOf, type Point, type Segment } from './primitives.ts';
import { fitRing, type RingOptions } from './ring.ts';

export type { MemberPosition } from './layoutTypes.ts';

export interface StageLayout extends RingLayout {
  /** Character width of the page's font relative to Inter, for which all text widths are given. It moves no member. */
  readonly charWidth: number;
  /** By `a-b` with a < b. Query it with {@link scissorsFraction}. */
  readonly scissors: Readonly<Record<string, number>>;
  /** The members are on their way to other positions. */
  readonly isMoving?: true;
}

/**
 * @param membership 1 … 9 ordinals, clockwise from the top; a number n means 1 … n
 * @param base member radius in a cluster of three to five: the token `--member-radius`, 56 px on a desktop, 42 on a phone, 84 in
 * presentation mode; before the page's scale
 */
export function layoutStage(
  membership: number | readonly number[],
  box: Box,
  base = 56,
  charWidth = 1,
  options: RingOptions = {},
): StageLayout {
  const ring = fitRing(ordinalsOf(membership), box, base, options);
  return { ...ring, charWidth, scissors: placeScissors(ring) };
}

/** The same members with the labels that are drawn now, which shorten some links. */
export function withLabels(layout: StageLayout, hasValues: boolean, down: readonly number[] = []): StageLayout {
  const ring = { ...layout, hasValues, down };
  return { ...ring, scissors: placeScissors(ring) };
}

/** The distance from other links at which a link's scissors are unambiguous, px. */
const SCISSORS_CLEARANCE = 12;
/** Candidate positions along a link, from its middle outwards. */
const SCISSORS_FRACTIONS = Array.from({ length: 25 }, (_, i) => 0.5 + (i % 2 === 0 ? i : -i - 1) * 0.0125);

/**
 * Moves the scissors off the middle of a link where other links cross it, as all diameters of an even ring do, or where a role
 * would cover its cut.
 */
function placeScissors(ring: RingLayout): StageLayout['scissors'] {
  const links = memberPairs(placedOrdinals(ring)).map(([a, b]) => ({ key: `${a}-${b}`, ...linkSegment(ring, a, b) }));
  const roles = ring.members.map((place) => roleLineRect(ring, place));
  return Object.fromEntries(
    links.map((link) => {
      let best = { fraction: 0.5, clearance: Number.NEGATIVE_INFINITY };
      for (const fraction of SCISSORS_FRACTIONS) {
        const at = along(link, fraction);
        const toLinks = Math.min(...links.map((other) => (other === link ? SCISSORS_CLEARANCE : distanceToSegment(other, at))));
        const underRole = Math.max(0, ...roles.map((role) => SCISSORS_CLEARANCE - distanceTo(role, at)));
        const clearance = toLinks - 2 * underRole;
        if (clearance > best.clearance + 1) best = { fraction, clearance };
        if (best.clearance >= SCISSORS_CLEARANCE - 1) break;
      }
      return [link.key, best.fraction];
    }),
  );
}

/** Where a link has its scissors, or its bars once it is cut: 0 … 1 of {@link linkSegment} from `a` to `b`. */
export function scissorsFraction({ scissors }: StageLayout, a: number, b: number): number {
  return a < b ? (scissors[`${a}-${b}`] ?? 0.5) : 1 - (scissors[`${b}-${a}`] ?? 0.5);
}

export function scissorsPosition(layout: StageLayout, a: number, b: number): Point {
  return along(linkSegment(layout, a, b), scissorsFraction(layout, a, b));
}

/**
 * Interpolates between the layouts before and after a change of membership, seats or box; `fraction` is 0 … 1. New members start at
 * their final position.
 */
export function interpolateLayout(from: StageLayout, to: StageLayout, fraction: number): StageLayout {
  const mix = (a: number, b: number) => a + (b - a) * fraction;
  return {
    ...to,
    isMoving: true,
    scale: mix(from.scale, to.scale),
    fontSize: mix(from.fontSize, to.fontSize),
    smallFontSize: mix(from.smallFontSize, to.smallFontSize),
    radius: mix(from.radius, to.radius),
    outer: mix(from.outer, to.outer),
    gap: mix(from.gap, to.gap),
    glyph: Math.round(mix(from.glyph, to.glyph)),
    members: to.members.map((place) => {
      const before = from.members.find((other) => other.ordinal === place.ordinal);
      return before === undefined ? place : { ...place, x: mix(before.x, place.x), y: mix(before.y, place.y) };
    }),
  };
}

function ordinalsOf(membership: number | readonly number[]): readonly number[] {
  return typeof membership === 'number' ? Array.from({ length: membership }, (_, i) => i + 1) : membership;
}

/** The position of a member. Throws for an ordinal that is not in the layout. */
export function positionOf(layout: RingLayout, ordinal: number): MemberPosition {
  const place = layout.members.find((each) => each.ordinal === ordinal);
  if (place === undefined) throw new Error(`no member ${ordinal} on a stage of ${layout.members.length}`);
  return place;
}

export function middleOf(layout: RingLayout, members: readonly number[]): Point {
  return meanOf(members.map((member) => positionOf(layout, member)));
}

export function isPlaced(layout: RingLayout, ordinal: number): boolean {
  return layout.members.some((each) => each.ordinal === ordinal);
}

/** The line between two members, from ring to ring, or from the value or role that it passes through. */
export function linkSegment(layout: RingLayout, a: number, b: number): Segment {
  const p = positionOf(layout, a);
  const q = positionOf(layout, b);
  const length = Math.max(1, Math.hypot(q.x - p.x, q.y - p.y));
  const ux = (q.x - p.x) / length;
  const uy = (q.y - p.y) / length;
  const gap = Math.min(layout.gap, length / 2 - 1);
  const [first, second] = [1, -1].map((sign) => Math.max(gap, labelDepth(layout, sign > 0 ? a : b, sign * ux, sign * uy)));
  // A short link passes behind them instead.
  const [start = gap, end = gap] = length - (first ?? 0) - (second ?? 0) >= layout.glyph ? [first, second] : [];
  return { from: { x: p.x + ux * start, y: p.y + uy * start }, to: { x: q.x - ux * end, y: q.y - uy * end } };
}

export function linkSegments(layout: RingLayout): readonly Segment[] {
  return memberPairs(placedOrdinals(layout)).map(([a, b]) => linkSegment(layout, a, b));
}

/** The link nearest to a point. Resolves clicks where the hit areas of several links overlap. */
export function nearestLink(layout: RingLayout, point: Point): readonly [number, number] | undefined {
  let best: readonly [number, number] | undefined;
  let bestDistance = Number.POSITIVE_INFINITY;
  for (const [a, b] of memberPairs(placedOrdinals(layout))) {
    const distance = distanceToSegment(linkSegment(layout, a, b), point);
    if (distance >= bestDistance) continue;
    best = [a, b];
    bestDistance = distance;
  }
  return best;
}

/** Every unordered pair of members, lower ordinal first. @param membership see {@link layoutStage} */
export function memberPairs(membership: number | readonly number[]): readonly (readonly [number, number])[] {
  const ordinals = ordinalsOf(membership).toSorted((a, b) => a - b);
  return ordinals.flatMap((a, i) => ordinals.slice(i + 1).map((b): readonly [number, number] => [a, b]));
}

/** Ordinals of the members in the layout, ascending. */
export function placedOrdinals(layout: RingLayout): readonly number[] {
  return layout.members.map((place) => place.ordinal).sort((a, b) => a - b);
}
