/** Places the mark for the members without a machine: a row of small circles above a caption. No member moves for it. */
import { textWidth } from '../../../core/format/textWidth.ts';
import { createPlacer } from '../geometry/labelPlacer.ts';
import { linkSegments, type StageLayout } from '../geometry/layout.ts';
import { lineHeight } from '../geometry/memberBounds.ts';
import { centreOf, gridOver, meanOf, type Rect, type Segment } from '../geometry/primitives.ts';

/** The distance between the circles' centres, in units of the font size. */
export const CIRCLE_PITCH = 2;

/** `caption` is empty where only the circles have room. */
export type UnplacedMark = Rect & { readonly caption: string };

export function placeUnplacedMembers(
  count: number,
  captions: readonly string[],
  layout: StageLayout,
  walls: readonly Segment[],
  labels: readonly Rect[],
): UnplacedMark | undefined {
  if (count === 0) return undefined;
  const pitch = CIRCLE_PITCH * layout.fontSize;
  // The places next to the members belong to the cards, so it prefers the top left, at some distance from the ring.
  const targetX = meanOf(layout.members).x - layout.box.height;
  const candidates = [...captions, ''].flatMap((text) => {
    const size = { width: Math.max(count * pitch, textWidth(text, layout)), height: pitch + (text ? lineHeight(layout) : 0) };
    const rects = gridOver(layout.box, size, (rect) => Math.hypot(centreOf(rect).x - targetX, rect.y));
    return rects.map((rect) => ({ ...rect, caption: text }));
  });
  const place = createPlacer({ ring: layout, links: linkSegments(layout), walls, labels });
  return place({ candidates }) ?? place({ candidates, isOpaque: true });
}
