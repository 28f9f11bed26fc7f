/**
 * Places the marks that show the network's shape: walls between groups, a gap for a joining link, and the arc of a one-way member.
 */

import { areTogether, cutState, type Frame, isWalled, type NetworkShape, networkShape } from '../../../../view/index.ts';
import type { Links } from '../../../../workers/index.ts';
import { groupsOf, linksAcross } from '../../../core/run/linkLists.ts';
import { type Barrier, type Division, divideStage, type PlacedWall } from './divideStage.ts';
import { linkSegment, memberPairs, placedOrdinals, positionOf, type StageLayout, scissorsPosition } from './layout.ts';
import { roleLineRect } from './memberBounds.ts';
import {
  along,
  angleAt,
  crossing,
  distanceBetween,
  distanceToSegment,
  meanOf,
  type Point,
  type Segment,
  segmentsOf,
  sideOf,
} from './primitives.ts';

export interface NetworkPicture extends Division {
  readonly shape: NetworkShape;
  readonly oneWayArc: Barrier | undefined;
  readonly barriers: readonly Barrier[];
  /** The positions of the cuts that no barrier stands for. */
  readonly cutMarks: readonly Point[];
  /** The cut links that no wall replaces. */
  readonly cutLinks: readonly Segment[];
}

/** `walls` only suggests positions. */
export type NetworkState = Pick<Frame, 'cut' | 'walls'>;

export function placeNetwork({ cut, walls: drawnWalls }: NetworkState, layout: StageLayout): NetworkPicture {
  const shape = networkShape(cut, placedOrdinals(layout));
  const { walls, cells } = divisionOf(shape, drawnWalls, layout);
  const oneWayArc = shape.type === 'oneWay' ? arcAround(shape.member, layout) : undefined;
  const barriers = oneWayArc === undefined ? walls : [oneWayArc];
  const cuts = memberPairs(placedOrdinals(layout)).filter((link) => cutState({ cut }, ...link) !== 'none');
  const cutMarks = cuts.filter((link) => !isWalled({ walls: barriers }, ...link)).map((link) => scissorsPosition(layout, ...link));
  const cutLinks = cuts.filter((link) => !isWalled({ walls }, ...link)).map((link) => linkSegment(layout, ...link));
  return { shape, walls, cells, oneWayArc, barriers, cutMarks, cutLinks };
}

function divisionOf(shape: NetworkShape, drawnWalls: Frame['walls'], layout: StageLayout): Division {
  const groups = shape.type === 'joinedByLink' ? shape.sides : groupsOf(shape, placedOrdinals(layout));
  const division = divideStage(groups, drawnWalls, layout);
  if (shape.type !== 'joinedByLink') return division;
  return { ...division, walls: division.walls.map((wall) => withGap(wall, shape.link, layout)) };
}

/** Opens the wall widely enough for the link's messages. */
function withGap(wall: PlacedWall, [a, b]: Links[number], layout: StageLayout): PlacedWall {
  const link = { from: positionOf(layout, a), to: positionOf(layout, b) };
  const margin = 0.9 * layout.glyph;
  const upToGap = (from: Point, to: Point): readonly Segment[] => {
    const distance = sideOf(link, from);
    if (Math.abs(distance) <= margin) return [];
    const share = (Math.abs(distance) - margin) / Math.abs(distance - sideOf(link, to));
    return [{ from, to: along({ from, to }, share) }];
  };
  const pieces = wall.pieces.flatMap((piece) => {
    const { from, to } = piece;
    const isInTheWay = crossing(piece, link) !== undefined || [from, to].some((end) => distanceToSegment(link, end) < margin);
    return isInTheWay ? [...upToGap(from, to), ...upToGap(to, from)] : [piece];
  });
  return { ...wall, pieces, links: wall.links.filter((each) => !areTogether([each], a, b)) };
}

const ARC_STEPS = 16;
/** The arc continues this far past the outermost links; radians. */
const ARC_OVERHANG = 0.4;

/** An arc across all links of a member, outside its role if there is room. */
function arcAround(member: number, layout: StageLayout): Barrier {
  const centre = positionOf(layout, member);
  const others = layout.members.filter((place) => place !== centre);
  const nearest = Math.min(...others.map((place) => distanceBetween(place, centre)));
  const radius = Math.min(nearest / 2, distanceBetween(roleLineRect(layout, centre), centre) + 6);
  const middle = meanOf(others);
  const inwards = Math.atan2(middle.y - centre.y, middle.x - centre.x);
  const turns = others.map((place) => angleAt(centre, middle, place));
  const first = inwards + Math.min(...turns) - ARC_OVERHANG;
  const last = inwards + Math.max(...turns) + ARC_OVERHANG;
  const points = Array.from({ length: ARC_STEPS + 1 }, (_, step) => {
    const angle = first + ((last - first) * step) / ARC_STEPS;
    return { x: centre.x + radius * Math.cos(angle), y: centre.y + radius * Math.sin(angle) };
  });
  return { links: linksAcross([[member], others.map(({ ordinal }) => ordinal)]), pieces: segmentsOf(points) };
}
