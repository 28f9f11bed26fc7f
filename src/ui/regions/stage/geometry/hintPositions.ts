/** Positions the first-run hint on a link. */

import { type StageLayout, scissorsPosition } from './layout.ts';
import type { Point } from './primitives.ts';

/** Above the scissors of a link between two members. */
export function hintOnLink(layout: StageLayout, a: number, b: number): Point {
  const { x, y } = scissorsPosition(layout, a, b);
  return { x, y: y - 18 };
}
