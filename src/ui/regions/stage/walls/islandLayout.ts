/** Computes the area of each island on the stage, as a pure function of the layout and the walls. */
import type { Island } from '../../../../view/index.ts';
import { positionOf, type StageLayout } from '../geometry/layout.ts';
import { discOutline, memberOutline } from '../geometry/memberBounds.ts';
import {
  clipPolygon,
  corners,
  distanceToPolygon,
  extendToBox,
  hull,
  inside,
  type Point,
  type Segment,
  sideOf,
} from '../geometry/primitives.ts';
import { isClearOfValues } from '../geometry/wallPosition.ts';

export interface IslandArea {
  /** Convex, and touches no member of another island. Undefined if there is no such area, as for interleaved islands. */
  readonly polygon: readonly Point[] | undefined;
  /** The area is bounded by walls; otherwise it is a hull around the members. */
  readonly walled: boolean;
}

type Group = Pick<Island, 'members'>;

/** Padding of a hull around its members, px. */
const HULL_PADDING = 5;

/**
 * The stage clipped by every wall that has the whole island on one side, if that excludes all other islands. Otherwise the convex
 * hull of the island's members, if they are neighbours on the ring: with their labels, if that touches no other member.
 */
export function islandArea(island: Group, islands: readonly Group[], walls: readonly Segment[], layout: StageLayout): IslandArea {
  const { box, members, outer } = layout;
  const own = members.filter(({ ordinal }) => island.members.includes(ordinal));
  // A crashed member is in no island, and may lie in any area.
  const running = members.filter(({ ordinal }) => islands.some((each) => each.members.includes(ordinal)));
  const others = running.filter((place) => !own.includes(place));
  const [first] = own;
  if (first === undefined) return { polygon: undefined, walled: false };

  let side = corners({ x: 2, y: 2, width: box.width - 4, height: box.height - 4 });
  for (const wall of walls) {
    const isClear =
      members.every((place) => Math.abs(sideOf(wall, place)) > outer) && isClearOfValues(extendToBox(wall, box, 8), layout);
    if (isClear && own.every((place) => sideOf(wall, place) * sideOf(wall, first) > 0)) side = clipPolygon(side, wall, first);
  }
  if (!others.some((place) => inside(side, place))) return { polygon: side, walled: true };

  const arcs = running.filter((place, i) => own.includes(place) && !own.includes(running.at(i - 1) ?? place)).length;
  if (arcs > 1) return { polygon: undefined, walled: false };
  const outline = hull(own.flatMap((place) => memberOutline(layout, place)));
  const size = 2 * HULL_PADDING;
  const withLabels = hull(outline.flatMap(({ x, y }) => corners({ x: x - size / 2, y: y - size / 2, width: size, height: size })));
  const discs = hull(own.flatMap((place) => discOutline(layout, place)));
  const polygon = [withLabels, discs].find((area) => others.every((place) => distanceToPolygon(area, place) > outer));
  return { polygon, walled: false };
}

/** The islands on either side of a wall as `A | B`, in screen order; '' if it separates none. */
export function separatedIslands(
  wall: Segment,
  islands: readonly Pick<Island, 'label' | 'members'>[],
  layout: StageLayout,
): string {
  const sides = [1, -1].map((sign) => {
    const onSide = islands.flatMap(({ label, members }) =>
      members
        .map((member) => ({ label, place: positionOf(layout, member) }))
        .filter(({ place }) => sideOf(wall, place) > 0 === sign > 0),
    );
    const middle = (axis: 'x' | 'y') => onSide.reduce((sum, { place }) => sum + place[axis], 0) / onSide.length;
    return { letters: [...new Set(onSide.map(({ label }) => label))].sort().join(''), x: middle('x'), y: middle('y') };
  });
  const [one, other] = sides;
  if (one === undefined || other === undefined || one.letters === '' || other.letters === '' || one.letters === other.letters)
    return '';
  // Left before right; if they are stacked vertically, upper before lower.
  const isFirst = Math.abs(one.x - other.x) > layout.radius ? one.x < other.x : one.y < other.y;
  return isFirst ? `${one.letters} | ${other.letters}` : `${other.letters} | ${one.letters}`;
}
