/** Finds a free position for the label of a client call by scoring candidates along the call's path. */

import { linkSegment, memberPairs, placedOrdinals, type StageLayout } from '../geometry/layout.ts';
import { coveredMembers } from '../geometry/memberBounds.ts';
import {
  distanceTo,
  grow,
  onCurve,
  type Point,
  type Rect,
  rectCrossesSegment,
  rectsOverlap,
  type Segment,
} from '../geometry/primitives.ts';
import { callPath } from './paint.ts';

interface Obstacles {
  /** Other labels, which it must not overlap. */
  readonly captions: readonly Rect[];
  /** Walls, which must not cross it. */
  readonly walls: readonly { readonly segment: Segment }[];
  /** Ordinals of the other members that have calls. */
  readonly others: readonly number[];
}

/** Top left corner of the label, where it covers no member and no other label. Undefined if there is no such position. */
export function callLabelPosition(
  layout: StageLayout,
  member: number,
  width: number,
  { captions, walls, others }: Obstacles,
): Point | undefined {
  const path = callPath(layout, member);
  const height = 36 * layout.scale;
  // Keeps clear of the request's glyph anywhere on the path.
  const sideOffset = Math.max(16, layout.glyph / 2 + 5);
  const otherPathPoints = others.flatMap((other) => {
    const path = callPath(layout, other);
    return SAMPLES.map((t) => onCurve(path, t));
  });
  const links = memberPairs(placedOrdinals(layout)).map(([a, b]) => linkSegment(layout, a, b));
  const isFree = (rect: Rect) =>
    rect.x >= 4 &&
    rect.y >= 2 &&
    rect.x + width <= layout.box.width - 4 &&
    rect.y + height <= layout.box.height - 2 &&
    coveredMembers(layout, rect) === 0 &&
    !captions.some((other) => rectsOverlap(rect, other)) &&
    !walls.some(({ segment }) => rectCrossesSegment(grow(rect, 5), segment));
  let best: Point | undefined;
  let bestCost = Number.POSITIVE_INFINITY;
  for (let step = 2; step <= 19; step += 0.25) {
    for (const side of [1, -1, 0]) {
      const pathPoint = onCurve(path, step / 20);
      const x = side === 0 ? pathPoint.x - width / 2 : side > 0 ? pathPoint.x + sideOffset : pathPoint.x - sideOffset - width;
      const rect: Rect = { x, y: pathPoint.y - height / 2, width, height };
      if (!isFree(rect)) continue;
      // Prefers the right of the path, then the left, then the path itself; and positions near the prompt.
      const crossed = otherPathPoints.some((point) => contains(rect, point));
      const cost =
        (side < 0 ? 8 : side === 0 ? 200 : 0) +
        Math.abs(step - 6) +
        (crossed ? 20 : 0) +
        4 * links.filter((link) => rectCrossesSegment(rect, link)).length;
      if (cost < bestCost) {
        bestCost = cost;
        best = { x: Math.round(rect.x), y: Math.round(rect.y) };
      }
    }
  }
  if (best !== undefined) return best;
  // A small ring has no room along the path, so the label takes the free position nearest to the request.
  return Array.from({ length: GRID * GRID }, (_, i): Rect => {
    const x = Math.round(4 + ((layout.box.width - 9 - width) * (i % GRID)) / (GRID - 1));
    const y = Math.round(2 + ((layout.box.height - 5 - height) * Math.floor(i / GRID)) / (GRID - 1));
    return { x, y, width, height };
  })
    .sort((a, b) => distanceTo(a, path.to) - distanceTo(b, path.to))
    .find(isFree);
}

/** Candidate positions away from the path, per axis. */
const GRID = 17;

const SAMPLES = Array.from({ length: 40 }, (_, i) => (i + 1) / 41);

function contains(rect: Rect, point: Point): boolean {
  return point.x > rect.x - 4 && point.x < rect.x + rect.width + 4 && point.y > rect.y - 4 && point.y < rect.y + rect.height + 4;
}
