/** Says what a drag on the stage would do if it ended now. The preview and the action both come from this. Pure. */

import type { Groups } from '../../../../view/index.ts';
import { type Links, MIDDLE_LINE } from '../../../../workers/index.ts';
import { groupsOf, linksAcross, withMemberMoved } from '../../../core/run/linkLists.ts';
import type { WallPlan } from '../../../core/stores/stageTool.ts';
import { divideStage, type PlacedWall } from '../geometry/divideStage.ts';
import { placedOrdinals, positionOf, type StageLayout } from '../geometry/layout.ts';
import type { NetworkPicture } from '../geometry/networkPicture.ts';
import {
  angleAt,
  crossing,
  distanceBetween,
  extendToBox,
  meanOf,
  type Point,
  type Segment,
  segmentsOf,
} from '../geometry/primitives.ts';
import { crossedLinks, wallLine } from '../geometry/wallPosition.ts';

/** A shorter line is ignored as accidental, px. */
const MIN_WALL_LENGTH = 40;
/** A shorter drag is a click that slipped, px. A member must also move by its own radius. */
const MIN_DRAG = 28;
/** A path is a loop once it has come back to within this share of its greatest distance from its start. */
const LOOP_CLOSURE = 0.6;

type Effect =
  | { readonly type: 'none' | 'click' | 'missed' }
  | { readonly type: 'buildWall'; readonly plan: WallPlan }
  | { readonly type: 'moveWall'; readonly wall: PlacedWall; readonly plan: WallPlan }
  /** The member joins the group of `host`. */
  | { readonly type: 'joinGroup'; readonly member: number; readonly host: number };

export type Gesture = Effect & {
  /** The preview: dotted lines, and the links that would be cut. */
  readonly lines: readonly Segment[];
  readonly links: Links;
};

const NO_PREVIEW = { lines: [], links: [] } as const;

/** A drag that began on the background draws a straight line, or a loop around members. */
export function strokeGesture(path: readonly Point[], line: Segment, layout: StageLayout): Gesture {
  if ([...path, line.to].every((point) => distanceBetween(line.from, point) < MIN_DRAG)) return { type: 'click', ...NO_PREVIEW };
  const enclosed = enclosedMembers(path, line, layout);
  if (enclosed.length === layout.members.length) return { type: 'missed', ...NO_PREVIEW };
  if (enclosed.length > 0) return cutOff(enclosed, layout);
  const links = crossedLinks(layout, line);
  if (links.length === 0 || distanceBetween(line.from, line.to) < MIN_WALL_LENGTH)
    return { type: 'none', lines: [line], links: [] };
  return { type: 'buildWall', plan: { line: wallLine(line, layout.box), links }, lines: [line], links };
}

/** Moves a straight wall. One that spanned the stage is extended to span it again. */
export function wallGesture(wall: PlacedWall, drag: Segment, layout: StageLayout): Gesture {
  const { box } = layout;
  const [{ from, to } = drag] = wall.pieces;
  const moved = { from: movedBy(from, drag), to: movedBy(to, drag) };
  const isAtEdge = ({ x, y }: Point): boolean => Math.min(x, y, box.width - x, box.height - y) < 12;
  const line = isAtEdge(from) && isAtEdge(to) ? extendToBox(moved, box, 8) : moved;
  const links = crossedLinks(layout, line);
  return { type: 'moveWall', wall, plan: { line: wallLine(line, box), links }, lines: [line], links };
}

/** A member joins the group that it is dragged to, and is cut off if it is dragged away from all others. */
export function memberGesture(member: number, drag: Segment, { shape, walls }: NetworkPicture, layout: StageLayout): Gesture {
  const threshold = Math.max(MIN_DRAG, layout.radius);
  if (distanceBetween(drag.from, drag.to) < threshold) return { type: 'click', ...NO_PREVIEW };
  const groups = groupsOf(shape, placedOrdinals(layout));
  const own = groups.find((group) => group.includes(member)) ?? [];
  const host = hostAt(drag.to, walls, layout) ?? member;
  if (!own.includes(host)) return { type: 'joinGroup', member, host, ...previewOf(withMemberMoved(groups, member, host), layout) };
  if (own.length === 1) return { type: 'none', ...NO_PREVIEW };

  const before = positionOf(layout, member);
  const after = movedBy(before, drag);
  const others = layout.members.filter((place) => place !== before);
  const gain = distanceBetween(after, meanOf(others)) - distanceBetween(before, meanOf(others));
  const isAway = gain > threshold / 2 && others.every((place) => distanceBetween(place, after) > 2 * layout.outer);
  return isAway ? cutOff([member], layout) : { type: 'missed', ...NO_PREVIEW };
}

/** The nearest member that no wall separates from the point. */
function hostAt(point: Point, walls: readonly PlacedWall[], { members }: StageLayout): number | undefined {
  const pieces = walls.flatMap((wall) => wall.pieces);
  const reachable = members.filter((place) => pieces.every((piece) => crossing(piece, { from: place, to: point }) === undefined));
  return reachable.sort((a, b) => distanceBetween(a, point) - distanceBetween(b, point))[0]?.ordinal;
}

function cutOff(members: readonly number[], layout: StageLayout): Gesture {
  const others = placedOrdinals(layout).filter((member) => !members.includes(member));
  const preview = previewOf([members, others], layout);
  return { type: 'buildWall', plan: { line: MIDDLE_LINE, links: preview.links }, ...preview };
}

function previewOf(groups: Groups, layout: StageLayout): Pick<Gesture, 'lines' | 'links'> {
  return { lines: divideStage(groups, [], layout).walls.flatMap(({ pieces }) => pieces), links: linksAcross(groups) };
}

/** None unless the path is a loop, which need not be closed, and may run on past its start. */
function enclosedMembers(path: readonly Point[], { from, to }: Segment, { members }: StageLayout): readonly number[] {
  const extent = Math.max(...path.map((point) => distanceBetween(from, point)));
  const isLoop = distanceBetween(from, to) < LOOP_CLOSURE * extent || members.some((place) => turnsAround(place, path) > 0.8);
  return isLoop ? members.filter((place) => turnsAround(place, path) > 0.5).map(({ ordinal }) => ordinal) : [];
}

/** How often a path winds around a point. A straight line stays below one half. */
function turnsAround(centre: Point, path: readonly Point[]): number {
  const angles = segmentsOf(path).map(({ from, to }) => angleAt(centre, from, to));
  return Math.abs(angles.reduce((sum, angle) => sum + angle, 0)) / (2 * Math.PI);
}

function movedBy({ x, y }: Point, { from, to }: Segment): Point {
  return { x: x + to.x - from.x, y: y + to.y - from.y };
}
