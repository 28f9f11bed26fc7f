/** Positions the first-run hints on a link or a wall. */

import { type StageLayout, scissorsPosition } from './layout.ts';
import { coveredMembers } from './memberBounds.ts';
import { along, type Point, type Segment } from './primitives.ts';

/** Above the scissors of a link between two members. */
export function hintOnLink(layout: StageLayout, a: number, b: number): Point {
  const { x, y } = scissorsPosition(layout, a, b);
  return { x, y: y - 18 };
}

/** The point on a line above which a hint covers the least. */
export function hintOnLine(line: Segment, layout: StageLayout): Point {
  let best = along(line, 0.5);
  let bestCost = Number.POSITIVE_INFINITY;
  for (let step = 4; step <= 16; step++) {
    const at = along(line, step / 20);
    const rect = { x: at.x - 60, y: at.y - 38, width: 120, height: 44 };
    const cost = coveredMembers(layout, rect) * 10 + Math.abs(step - 6) + (rect.y < 0 ? 20 : 0);
    if (cost < bestCost) {
      bestCost = cost;
      best = at;
    }
  }
  return { x: best.x, y: best.y - 4 };
}
