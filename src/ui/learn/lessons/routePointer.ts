/** Routes the right-angled pointer line from a lesson's text to its target, around obstacles. Pure. */
import type { Point, Rect } from '../../regions/stage/geometry/primitives.ts';

/** px between the end of the line and its target. */
const GAP = 5;
/** From a text's left edge to the middle of the bar beside it, px. */
const BAR = 10.5;
/** px at the right edge that are always free of obstacles. */
const GUTTER = 8;

interface PointerGeometry {
  /** The text. */
  readonly from: Rect;
  /** The target. */
  readonly to: Rect;
  /** Right edge of the text's region, px. */
  readonly right: number;
  /** Top edge of the text's region, px. With it, a line to the right may pass above the members. */
  readonly top?: number;
  readonly obstacles: readonly Rect[];
}

/** The corners, from the text on, of the first route with the least overlap with obstacles. */
export function routePointer(geometry: PointerGeometry): readonly Point[] {
  const routes = routesOf(geometry);
  const costs = routes.map((route) => totalOverlap(route, geometry.obstacles));
  return routes[costs.indexOf(Math.min(...costs))] ?? [];
}

function routesOf({ from, to, right, top }: PointerGeometry): readonly (readonly Point[])[] {
  const bottom = from.y + from.height;
  const middle = { x: to.x + to.width / 2, y: to.y + Math.min(to.height / 2, Math.max(20, from.y + from.height / 2 - to.y)) };
  // A target to the right of the text's region is level with the text or lower.
  if (to.x >= right) {
    const start = { x: from.x + from.width + GAP, y: from.y + from.height / 2 };
    const turn = right - GUTTER;
    const end = { x: to.x - GAP + GUTTER, y: middle.y };
    const direct = [start, { x: turn, y: start.y }, { x: turn, y: middle.y }, end];
    if (top === undefined) return [direct];
    const [x, y] = [to.x - GUTTER, top + GUTTER / 2];
    return [direct, [start, { x: turn, y: start.y }, { x: turn, y }, { x, y }, { x, y: middle.y }, end]];
  }
  const level = to.y + to.height / 2;
  const routes: (readonly Point[])[] = [
    // Down the left side, continuing the bar beside the text.
    [
      { x: from.x - BAR, y: bottom },
      { x: from.x - BAR, y: level },
      { x: to.x - GAP, y: level },
    ],
    // Along the right edge.
    [
      { x: from.x + from.width + GAP, y: from.y + from.height / 2 },
      { x: right - GUTTER, y: from.y + from.height / 2 },
      { x: right - GUTTER, y: level },
      { x: to.x + to.width + GAP, y: level },
    ],
  ];
  const isBelow = middle.x > from.x && middle.x < from.x + from.width;
  if (isBelow)
    routes.push([
      { x: middle.x, y: bottom + 2 },
      { x: middle.x, y: to.y - GAP },
    ]);
  return routes;
}

function totalOverlap(route: readonly Point[], obstacles: readonly Rect[]): number {
  return route
    .slice(1)
    .flatMap((to, i) => obstacles.map((rect) => segmentOverlap(route[i] ?? to, to, rect)))
    .reduce((sum, length) => sum + length, 0);
}

/** Length in px of the part of a horizontal or vertical segment that is inside a rectangle. */
function segmentOverlap(a: Point, b: Point, { x, y, width, height }: Rect): number {
  const [left, right] = [Math.max(Math.min(a.x, b.x), x), Math.min(Math.max(a.x, b.x), x + width)];
  const [top, bottom] = [Math.max(Math.min(a.y, b.y), y), Math.min(Math.max(a.y, b.y), y + height)];
  return right < left || bottom < top ? 0 : Math.max(1, right - left + bottom - top);
}
