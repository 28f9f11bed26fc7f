/** Computes the area of each island on the stage, as a pure function of the layout and the walls. */

import type { Island, Sides } from '../../../../view/index.ts';
import { countArcs } from '../../../core/run/seats.ts';
import { cellAt, type StageCell } from '../geometry/divideStage.ts';
import { middleOf, type StageLayout } from '../geometry/layout.ts';
import { discOutline, memberOutline } from '../geometry/memberBounds.ts';
import { clipPolygon, corners, distanceToPolygon, hull, type Point } from '../geometry/primitives.ts';

export interface IslandArea {
  /**
   * Convex. It touches no member of another island, except one that a wall bends around. Undefined if there is no such area, as for
   * interleaved islands.
   */
  readonly polygon: readonly Point[] | undefined;
  /** The area is bounded by walls; otherwise it is a hull around the members. */
  readonly walled: boolean;
}

type Group = Pick<Island, 'members'>;

/** Padding of a hull around its members, px. */
const HULL_PADDING = 5;

/**
 * The island's cell, if it has no other island. Otherwise the convex hull of the island's members, if they are neighbours on the
 * ring: with their labels, if that touches no other member.
 */
export function islandArea(island: Group, islands: readonly Group[], cells: readonly StageCell[], layout: StageLayout): IslandArea {
  const { box, members, outer } = layout;
  const own = members.filter(({ ordinal }) => island.members.includes(ordinal));
  // A crashed member is in no island, and may lie in any area.
  const running = members.filter(({ ordinal }) => islands.some((each) => each.members.includes(ordinal)));
  const others = running.filter((place) => !own.includes(place));
  const [first] = own;
  if (first === undefined) return { polygon: undefined, walled: false };

  let side = corners({ x: 2, y: 2, width: box.width - 4, height: box.height - 4 });
  const cell = cells.find((each) => each.members.includes(first.ordinal));
  for (const line of cell?.bounds ?? []) side = clipPolygon(side, line, first);
  const hasCellAlone = running.every((place) => (cellAt(place, cells, layout) === cell) === own.includes(place));
  if (hasCellAlone) return { polygon: side, walled: true };

  const seats = running.map(({ ordinal }) => ordinal);
  if (countArcs(seats, island.members) > 1) return { polygon: undefined, walled: false };
  const outline = hull(own.flatMap((place) => memberOutline(layout, place)));
  const size = 2 * HULL_PADDING;
  const withLabels = hull(outline.flatMap(({ x, y }) => corners({ x: x - size / 2, y: y - size / 2, width: size, height: size })));
  const discs = hull(own.flatMap((place) => discOutline(layout, place)));
  const polygon = [withLabels, discs].find((area) => others.every((place) => distanceToPolygon(area, place) > outer));
  return { polygon, walled: false };
}

/** The islands on either side of a wall as `A | B`, in screen order; '' if it separates none. */
export function separatedIslands(sides: Sides, islands: readonly Pick<Island, 'label' | 'members'>[], layout: StageLayout): string {
  const [one, other] = sides.map((side) => {
    const onSide = islands.filter(({ members }) => members.some((member) => side.includes(member)));
    const middle = middleOf(layout, side);
    return { ...middle, letters: onSide.map(({ label }) => label).join('') };
  });
  if (!one?.letters || !other?.letters || one.letters === other.letters) return '';
  // Left before right; if they are stacked vertically, upper before lower.
  const isFirst = Math.abs(one.x - other.x) > layout.radius ? one.x < other.x : one.y < other.y;
  return isFirst ? `${one.letters} | ${other.letters}` : `${other.letters} | ${one.letters}`;
}
