/**
 * Computes the area of each island and finds free positions for island and wall labels. Pure functions of the layout and the walls.
 */
import type { Island } from '../../../../view/index.ts';
import { estimateTextWidth } from '../../../components/format/estimateTextWidth.ts';
import { linkSegment, memberPairs, placedOrdinals, positionOf, type StageLayout } from '../geometry/layout.ts';
import { footprint, fullLabel, tightFootprint } from '../geometry/memberBounds.ts';
import {
  along,
  type Box,
  clipPolygon,
  corners,
  crossing,
  distanceTo,
  gapBetween,
  grow,
  hull,
  inside,
  overlapArea,
  type Point,
  type Rect,
  rectCrossesSegment,
  rectsOverlap,
  type Segment,
  sideOf,
} from '../geometry/primitives.ts';

/**
 * Formats of an island's label, from widest to most compact: one line, two lines, without the dots, and with the text wrapped. All
 * say whether the island can commit, except 'brief', which has only the dots and is used when the text would overlap something.
 */
export type IslandLabelFormat = 'line' | 'stacked' | 'plain' | 'folded' | 'brief';

/** In order of preference. */
const FORMS: readonly [IslandLabelFormat, ...IslandLabelFormat[]] = ['line', 'stacked', 'plain', 'folded', 'brief'];

/** The area of an island and the position of its label. */
export interface IslandArea {
  readonly label: string;
  readonly polygon: readonly Point[];
  /** The area is bounded by walls; otherwise it is a hull around the members. */
  readonly walled: boolean;
  /** The space reserved for its label, clear of members. */
  readonly name: Rect;
  readonly form: IslandLabelFormat;
}

/** Size of an island's label: its letter, one dot per member of a quorum and its status. Smaller on a phone. */
function labelSize(form: IslandLabelFormat, { narrow, scale, charWidth }: StageLayout, { hasQuorum, needed }: Island): Box {
  const [head, dot, gap, line] = narrow ? [18, 14, 6, 20] : [20, 16, 10, 24];
  const textWidth = (narrow ? (hasQuorum ? 76 : 96) : hasQuorum ? 94 : 124) * charWidth;
  const longest = (narrow ? 50 : 66) * charWidth;
  const width = {
    line: head + needed * dot + gap + textWidth,
    stacked: Math.max(head + needed * dot, textWidth),
    plain: head + textWidth,
    folded: head + longest,
    brief: head + needed * dot,
  }[form];
  return { width: width * scale, height: (form === 'stacked' || form === 'folded' ? 2 * line : line) * scale };
}

/**
 * The area and label position of each island. The area is the stage clipped by every wall that clears all members and has the whole
 * island on one side. An island without such a wall gets the convex hull of its members.
 */
export function islandAreas(islands: readonly Island[], walls: readonly Segment[], layout: StageLayout): readonly IslandArea[] {
  const { box } = layout;
  const links = memberPairs(placedOrdinals(layout)).map(([a, b]) => linkSegment(layout, a, b));
  const stage = corners({ x: 8, y: 4, width: box.width - 16, height: box.height - 6 });
  const lines = walls.filter((wall) => layout.members.every((place) => Math.abs(sideOf(wall, place)) > layout.radius * 0.8));
  const areas = islands.map((island) => {
    const places = island.members.map((m) => positionOf(layout, m));
    const first = places[0];
    let polygon: readonly Point[] = stage;
    let walled = false;
    for (const line of lines) {
      if (first === undefined) break;
      const side = Math.sign(sideOf(line, first));
      if (!places.every((place) => Math.sign(sideOf(line, place)) === side)) continue;
      polygon = clipPolygon(polygon, line, first);
      walled = true;
    }
    const others = layout.members.filter((place) => !island.members.includes(place.ordinal));
    // An area that also contains other islands' members would mislead, so it falls back to the hull.
    if (
      walled &&
      others.some((place) => polygon.length > 2 && inside(polygon, place) && islands.some((o) => o.members.includes(place.ordinal)))
    ) {
      walled = false;
    }
    const footprints = places.flatMap((place) => footprint(layout, place));
    if (!walled) polygon = hull(footprints.flatMap((rect) => corners(grow(rect, 10))));
    return { island, polygon, walled, footprints };
  });
  const names = new Map<Island, LabelCandidate & { readonly form: IslandLabelFormat }>();
  // Small islands choose first, since they have the fewest positions for a label.
  for (const area of [...areas].sort((a, b) => a.island.members.length - b.island.members.length)) {
    const others = areas.filter((other) => other !== area);
    const obstacles = obstaclesOf(
      layout,
      [...names.values()].map(({ name }) => name),
    );
    const search = { ...area, others, captions: obstacles, links, layout };
    names.set(
      area.island,
      bestLabel((size) => findLabelPosition({ ...search, size }), layout, area.island),
    );
  }
  return areas.map(({ island, polygon, walled }) => {
    const { name, form } = names.get(island) ?? { name: { x: 0, y: 0, width: 0, height: 0 }, form: 'folded' };
    return { label: island.label, polygon, walled, name, form };
  });
}

interface Obstacles {
  /** Scores what a label at this rectangle would cover. */
  score(rect: Rect): { readonly cost: number; readonly isClear: boolean };
}

/** The obstacles for a new label: members, the positions of waiting requests and the labels already placed. */
function obstaclesOf(layout: StageLayout, names: readonly Rect[]): Obstacles {
  const { members, outer, glyph, callPaths, narrow } = layout;
  const half = glyph / 2;
  // A label where requests wait would have to move with every call.
  const requests = callPaths.map(({ to }) => ({ x: to.x - half, y: to.y - half, width: glyph, height: glyph }));
  const taken = [...members.flatMap((place) => tightFootprint(layout, place)), ...requests, ...names];
  // Space for a role name or a vote tally that may appear later has a lower cost.
  const soft = members.flatMap((place) => fullLabel(layout, place));
  return {
    score(rect) {
      const covers = taken.reduce((sum, other) => sum + overlapArea(rect, other), 0);
      // The rectangles that approximate a disc miss parts of its edge.
      const onRings = members.reduce((sum, place) => sum + Math.max(0, outer + 3 - distanceTo(rect, place)), 0);
      const near = soft.reduce((sum, other) => sum + overlapArea(rect, other), 0);
      return { cost: covers * 10 + onRings * 2_000 + near * (narrow ? 4 : 0.5), isClear: covers + onRings + near === 0 };
    },
  };
}

/** How much closer a label should be to its own island than to any other, px. */
const MIN_LEAD = 6;

/** The first label format that overlaps nothing, or else the one that overlaps least. */
function bestLabel(
  place: (size: Box) => LabelCandidate,
  layout: StageLayout,
  island: Island,
): LabelCandidate & { readonly form: IslandLabelFormat } {
  const [first, ...shorter] = FORMS;
  let best = { ...place(labelSize(first, layout, island)), form: first };
  for (const form of shorter) {
    if (best.isClear && (!best.isCrossed || form === 'brief')) break;
    const found = place(labelSize(form, layout, island));
    // A more compact format wins only if it removes an overlap or uncovers links.
    const isBetter = found.isClear === best.isClear ? found.cost + 20 < best.cost : found.isClear;
    if (isBetter) best = { ...found, form };
  }
  return best;
}

interface LabelCandidate {
  readonly name: Rect;
  readonly cost: number;
  readonly isClear: boolean;
  /** A link runs behind it. */
  readonly isCrossed: boolean;
}

interface Area {
  readonly island: Island;
  readonly polygon: readonly Point[];
  readonly walled: boolean;
  /** Bounding boxes of its members. */
  readonly footprints: readonly Rect[];
}

interface LabelSearch extends Area {
  readonly others: readonly Area[];
  readonly captions: Obstacles;
  readonly size: Box;
  readonly links: readonly Segment[];
  readonly layout: StageLayout;
}

/**
 * Grid search for the label position that covers the fewest members, labels and links: near a corner of a walled area, or beside a
 * hull. The label must be closer to its own island than to any other, or it would be misread.
 */
function findLabelPosition({
  polygon,
  walled,
  footprints,
  others,
  captions: obstacles,
  size,
  links,
  layout,
}: LabelSearch): LabelCandidate {
  const { box } = layout;
  const xs = polygon.map((p) => p.x);
  const ys = polygon.map((p) => p.y);
  // The label may lie outside a hull.
  const [padX, padY] = walled ? [-6, -8] : [size.width + 8, size.height + 8];
  const left = Math.max(4, Math.min(...xs) - padX);
  const right = Math.min(box.width - 4, Math.max(...xs) + padX);
  const top = Math.max(2, Math.min(...ys) - padY);
  const bottom = Math.min(box.height - 2, Math.max(...ys) + padY);
  const otherFootprints = others.flatMap((other) => other.footprints);
  const sunk = others.filter(({ island }) => !island.hasQuorum).map((other) => other.polygon);
  const gapTo = (rect: Rect, rects: readonly Rect[]) => Math.min(...rects.map((other) => gapBetween(rect, other)));
  const STEPS = 24;
  let best: Rect = { x: left, y: bottom - size.height, ...size };
  let isClear = false;
  let isCrossed = false;
  let bestCost = Number.POSITIVE_INFINITY;
  for (let row = 0; row <= STEPS; row++) {
    for (let column = 0; column <= STEPS; column++) {
      const x = Math.max(4, Math.min(left + ((right - left - size.width) * column) / STEPS, box.width - size.width - 4));
      const y = Math.max(2, Math.min(top + ((bottom - top - size.height) * row) / STEPS, box.height - size.height - 2));
      const rect = { x, y, width: size.width, height: size.height };
      // Prefers corners, the lower ones first.
      const corner = Math.min(column, STEPS - column) + Math.min(row + 3, STEPS - row);
      // Avoids the call path from the prompt to the top member.
      const inTheWay = x < box.width / 2 + 14 && x + size.width > box.width / 2 - 14 && y > box.height * 0.4 ? 90 : 0;
      const away = walled ? 0 : gapTo(rect, footprints);
      let cost = (walled ? corner * 6 : corner * 2 + away * 3) + inTheWay;
      // Most candidates are ruled out here, before the expensive checks.
      if (cost >= bestCost) continue;
      const outside = walled ? corners(grow(rect, 6)).filter((p) => !inside(polygon, p)).length : 0;
      // Behind a wall, the label cannot be mistaken for a neighbour's.
      const lead = walled ? MIN_LEAD : gapTo(rect, otherFootprints) - away;
      const isAmbiguous = lead <= 0 || (!walled && sunk.some((area) => corners(grow(rect, 2)).some((p) => inside(area, p))));
      cost += Math.max(0, MIN_LEAD - lead) * 40;
      cost += outside * 4_000 + Number(isAmbiguous) * 8_000;
      if (cost >= bestCost) continue;
      const { cost: covers, isClear: coversNothing } = obstacles.score(rect);
      cost += covers;
      if (cost >= bestCost) continue;
      const crossed = links.filter((link) => rectCrossesSegment(rect, link)).length;
      cost += crossed * 40;
      if (cost < bestCost) {
        bestCost = cost;
        best = rect;
        isClear = outside === 0 && coversNothing && !isAmbiguous;
        isCrossed = crossed > 0;
      }
    }
  }
  return { name: { ...best, x: Math.round(best.x), y: Math.round(best.y) }, cost: bestCost, isClear, isCrossed };
}

/** The islands on either side of a wall as `A | B`, in screen order; '' if it separates none. */
export function separatedIslands(
  wall: Segment,
  islands: readonly Pick<Island, 'label' | 'members'>[],
  layout: StageLayout,
): string {
  const sides = [1, -1].map((sign) => {
    const there = islands.flatMap(({ label, members }) =>
      members
        .map((member) => ({ label, place: positionOf(layout, member) }))
        .filter(({ place }) => sideOf(wall, place) > 0 === sign > 0),
    );
    const middle = (axis: 'x' | 'y') => there.reduce((sum, { place }) => sum + place[axis], 0) / there.length;
    return { letters: [...new Set(there.map(({ label }) => label))].sort().join(''), x: middle('x'), y: middle('y') };
  });
  const [one, other] = sides;
  if (one === undefined || other === undefined || one.letters === '' || other.letters === '' || one.letters === other.letters)
    return '';
  // Left before right; if they are stacked vertically, upper before lower.
  const isFirst = Math.abs(one.x - other.x) > layout.radius ? one.x < other.x : one.y < other.y;
  return isFirst ? `${one.letters} | ${other.letters}` : `${other.letters} | ${one.letters}`;
}

/** Size of a wall's label, including its ×. */
export function wallLabelSize(text: string, { scale, charWidth }: Pick<StageLayout, 'scale' | 'charWidth'>): Box {
  return { width: (estimateTextWidth(text) * 7.6 * charWidth + 44) * scale, height: 28 * scale };
}

/** Candidate offsets of a wall's label from the wall, as fractions of the label's width and height. */
const SHIFTS = [0, -0.2, 0.2, -0.4, 0.4].flatMap((across) => [0, -0.5, 0.5].map((down) => [across, down] as const));

/** The position on a wall, preferably near its upper end, where its label covers least. Clamped to the stage. */
export function wallLabelPosition(segment: Segment, { width, height }: Box, names: readonly Rect[], layout: StageLayout): Rect {
  const box = { x: 4, y: 4, width: layout.box.width - 8, height: layout.box.height - 8 };
  const obstacles = obstaclesOf(layout, names);
  const half = layout.glyph / 2;
  // Lost messages linger on both sides of the point where a link crosses the wall.
  const losses = memberPairs(placedOrdinals(layout)).flatMap(([a, b]) => {
    const link = linkSegment(layout, a, b);
    const at = crossing(link, segment);
    if (at === undefined) return [];
    const off = half / Math.max(1, Math.hypot(link.to.x - link.from.x, link.to.y - link.from.y)) + 0.01;
    const marks = [at - off, at, at + off].map((share) => along(link, share));
    return [marks.map(({ x, y }) => ({ x: x - half, y: y - half, width: layout.glyph, height: layout.glyph }))];
  });
  const down = segment.from.y <= segment.to.y ? segment : { from: segment.to, to: segment.from };
  let best = along(down, 0.08);
  let bestCost = Number.POSITIVE_INFINITY;
  for (let step = 2; step <= 48; step++) {
    const on = along(down, step / 50);
    for (const [across, down] of SHIFTS) {
      const x = Math.max(box.x + width / 2, Math.min(on.x + across * width, box.x + box.width - width / 2));
      const y = Math.max(box.y + height / 2, Math.min(on.y + down * height, box.y + box.height - height / 2));
      const rect = { x: x - width / 2, y: y - height / 2, width, height };
      const { cost: covers } = obstacles.score(rect);
      const inTheWay = losses.filter((marks) => marks.some((mark) => rectsOverlap(rect, mark))).length;
      const cost = covers + inTheWay * 40 + Math.hypot(x - on.x, y - on.y) * 2 + step;
      if (cost < bestCost) {
        bestCost = cost;
        best = { x, y };
      }
    }
  }
  return { x: best.x - width / 2, y: best.y - height / 2, width, height };
}
