/**
 * Divides the stage among groups of members. A straight wall splits the groups in two, and each half is divided again. Where no
 * straight wall has room, a wall bends around each single member. Every wall has whole groups on either side, so it crosses no link
 * within a group. Groups whose members alternate on the ring stay in one cell.
 */
import { areTogether, type Frame, type Groups, type Sides } from '../../../../view/index.ts';
import { type Links, MIDDLE_LINE, type WallLine } from '../../../../workers/index.ts';
import { linksAcross } from '../../../core/run/linkLists.ts';
import { middleOf, placedOrdinals, positionOf, type StageLayout } from './layout.ts';
import { clipSegment, extendToBox, type Point, type Segment, sideOf } from './primitives.ts';
import { hasRoomForWall, isClearOfValues, linesAround, placeWall, trimWall } from './wallPosition.ts';

/** A mark that stands for several cuts. Their messages stop at it. */
export interface Barrier {
  readonly links: Links;
  readonly pieces: readonly Segment[];
}

export interface PlacedWall extends Barrier {
  readonly sides: Sides;
  /** Each side is a single group, so healing the links between them makes one group of the two. */
  readonly isInnermost: boolean;
}

/** The part of the stage that lies on the members' side of all these lines, apart from the cells before it. */
export interface StageCell {
  readonly members: readonly number[];
  readonly bounds: readonly Segment[];
}

export interface Division {
  readonly walls: readonly PlacedWall[];
  readonly cells: readonly StageCell[];
}

/** @param drawnWalls a wall stays where the user has drawn it, if it fits there */
export function divideStage(groups: Groups, drawnWalls: Frame['walls'], stage: StageLayout): Division {
  const layout = { ...stage, members: stage.members.filter(({ ordinal }) => groups.flat().includes(ordinal)) };
  const all = bisectionsOf(groups, layout);
  const drawn = all.filter((sides) => drawnLineBetween(sides, drawnWalls) !== undefined);
  const roomy = [...drawn, ...all].find(([side]) => hasRoomForWall(layout, side));
  const enclosed = roomy === undefined ? encloseSingles(groups, layout) : undefined;
  if (enclosed !== undefined) return enclosed;

  for (const sides of roomy === undefined ? all : [roomy]) {
    const links = linksAcross(sides);
    const line = placeWall({ line: drawnLineBetween(sides, drawnWalls) ?? MIDDLE_LINE, links }, layout);
    if (line === undefined) continue;
    const halves = sides.map((side) => {
      const innerGroups = groups.filter((group) => group.some((member) => side.includes(member)));
      const middle = middleOf(layout, side);
      return boundedBy(divideStage(innerGroups, drawnWalls, layout), line, middle, layout);
    });
    const wall = { sides, links, pieces: [trimWall(line, layout)], isInnermost: groups.length === 2 };
    return { walls: [wall, ...halves.flatMap(({ walls }) => walls)], cells: halves.flatMap(({ cells }) => cells) };
  }
  return { walls: [], cells: [{ members: placedOrdinals(layout), bounds: [] }] };
}

export function cellAt(point: Point, cells: readonly StageCell[], layout: StageLayout): StageCell | undefined {
  return cells.find(({ members, bounds }) => {
    const middle = middleOf(layout, members);
    return bounds.every((line) => sideOf(line, point) * sideOf(line, middle) > 0);
  });
}

/** The ways to cut the ring into two arcs of whole groups, the most even first. */
function bisectionsOf(groups: Groups, { members }: StageLayout): readonly Sides[] {
  const ring = members.map(({ ordinal }) => ordinal);
  const bisections: Sides[] = [];
  for (let start = 1; start < ring.length; start++) {
    for (let end = start + 1; end <= ring.length; end++) {
      const sides: Sides = [ring.toSpliced(start, end - start), ring.slice(start, end)];
      if (!linksAcross(sides).some((link) => areTogether(groups, ...link))) bisections.push(sides);
    }
  }
  const imbalanceOf = ([one, other]: Sides): number => Math.abs(one.length - other.length);
  return bisections.sort((a, b) => imbalanceOf(a) - imbalanceOf(b));
}

function drawnLineBetween(sides: Sides, drawnWalls: Frame['walls']): WallLine | undefined {
  const between = linksAcross(sides);
  return drawnWalls.find(({ links, originalLinks = links }) => between.every((link) => areTogether(originalLinks, ...link)))?.line;
}

/** Ends the walls and cells of one half at the wall that borders it. */
function boundedBy({ walls, cells }: Division, line: Segment, side: Point, layout: StageLayout): Division {
  // Past the ends of a short wall, a cell's shading must not run through a member or a value.
  const missesMembers = layout.members.every((place) => Math.abs(sideOf(line, place)) > layout.outer);
  const isBound = missesMembers && isClearOfValues(extendToBox(line, layout.box, 8), layout);
  return {
    walls: walls.map((wall) => ({ ...wall, pieces: wall.pieces.flatMap((piece) => clipSegment(piece, [line], side) ?? []) })),
    cells: isBound ? cells.map((cell) => ({ ...cell, bounds: [...cell.bounds, line] })) : cells,
  };
}

/** Undefined unless every group but the largest is a single member with room around it. */
function encloseSingles(groups: Groups, layout: StageLayout): Division | undefined {
  const [largest = [], ...singles] = groups.toSorted((a, b) => b.length - a.length);
  if (singles.some((group) => group.length > 1)) return undefined;
  const walls: PlacedWall[] = [];
  const cells: StageCell[] = [];
  for (const member of singles.flat()) {
    const bounds = linesAround(member, layout, singles.flat());
    if (bounds === undefined) return undefined;
    const pieces = bounds.flatMap((line, i) => clipSegment(line, bounds.toSpliced(i, 1), positionOf(layout, member)) ?? []);
    const links = linksAcross(groups).filter((link) => link.includes(member));
    walls.push({ sides: [[member], largest], links, pieces, isInnermost: true });
    cells.push({ members: [member], bounds });
  }
  return { walls, cells: [...cells, { members: largest, bounds: [] }] };
}
