/** Positions the latency label of a slow link: beside its middle, towards the centre of the stage and clear of passing messages. */
import type { StageLayout } from './layout.ts';
import { along, type Point, type Rect, type Segment } from './primitives.ts';

/** Half the label's size, and how much further than a message a cut bar extends; px at scale 1. */
const HALF = { width: 21, height: 7 } as const;
const BAR = 5;

/** The centre of the label. @param isCut the link is cut in one direction, so the label must also clear a bar */
export function latencyLabelPosition(segment: Segment, layout: StageLayout, isCut: boolean): Point {
  const { box, scale, charWidth, glyph } = layout;
  const { x, y } = along(segment, 0.5);
  const length = Math.max(1, Math.hypot(segment.to.x - segment.from.x, segment.to.y - segment.from.y));
  const normal = { x: (segment.from.y - segment.to.y) / length, y: (segment.to.x - segment.from.x) / length };
  const inwardSign = (box.width / 2 - x) * normal.x + (box.height / 2 - y) * normal.y < 0 ? -1 : 1;
  const extent = (HALF.width * charWidth * Math.abs(normal.x) + HALF.height * Math.abs(normal.y) + (isCut ? BAR : 0)) * scale;
  const offset = inwardSign * (extent + glyph / 2 + 1);
  return { x: x + offset * normal.x, y: y + offset * normal.y };
}

/** The bounding box of the label. */
export function latencyLabelRect(segment: Segment, layout: StageLayout, isCut: boolean): Rect {
  const { x, y } = latencyLabelPosition(segment, layout, isCut);
  const [width, height] = [2 * (HALF.width + 3) * layout.charWidth * layout.scale, 2 * (HALF.height + 1) * layout.scale];
  return { x: x - width / 2, y: y - height / 2, width, height };
}
