/** Sizes and bounding boxes, in px, of a member's label or caption, its vote tally and the member as a whole. */
import { captionRect } from './captionSides.ts';
import type { BaseLayout, MemberPosition } from './layoutTypes.ts';
import type { Point, Rect } from './primitives.ts';

/** Six cells of 16 with gaps of 3. */
export const MINI_LOG = { cells: 6, width: 16, height: 12, gap: 3, total: 6 * 16 + 5 * 3 } as const;
/** Heights of the role line and the value line of a label. */
export const ROLE_LINE = 21;
export const VALUE_LINE = 20;
/** How far a candidate's vote tally pushes its label down. */
const TALLY_HEIGHT = 16;
/** Widths of the longest role name and of the vote tally after it. */
const ROLE_WIDTH = 107;
const TALLY_WIDTH = 61;
export const BELOW_LABEL = 20;
/** Height of a label with all its lines. */
export const BESIDE_LABEL = ROLE_LINE + MINI_LOG.height + VALUE_LINE;

/** Below this radius a member shows its term as a bare number; px at scale 1. */
export const MIN_TERM_TEXT_RADIUS = 32;

/** Top left corner of a member's label, relative to its centre. `pill`: a vote tally lies between the ring and the label. */
export function labelOrigin(
  { radius, outer, scale }: BaseLayout,
  { side, isLevel }: Pick<MemberPosition, 'side' | 'isLevel'>,
  pill: boolean,
): Point {
  if (side === 'below') return { x: (-MINI_LOG.total / 2) * scale, y: pill ? radius + 27 * scale : outer + 11 * scale };
  // Beside a small member the label moves up, clear of the links that leave to the right.
  const y = isLevel ? (-BESIDE_LABEL / 2) * scale : Math.min(-radius * 0.9, radius * 0.2 - BESIDE_LABEL * scale);
  return { x: side === 'left' ? -outer - 12 - MINI_LOG.total * scale : outer + 12, y };
}

/** The space reserved for a member's label, including the role and value lines. */
export function labelRect(layout: BaseLayout, place: MemberPosition): Rect {
  const { scale } = layout;
  const at = labelOrigin(layout, place, false);
  return { x: place.x + at.x - 4, y: place.y + at.y, width: MINI_LOG.total * scale + 8, height: BESIDE_LABEL * scale };
}

/** The space reserved for a candidate's vote tally below its ring, when the label is at the side. */
export function tallyRect({ radius, scale }: BaseLayout, { x, y }: MemberPosition): Rect {
  return { x: x - 33 * scale, y: y + radius + 4 * scale, width: 66 * scale, height: 18 * scale };
}

/** Two bounding boxes: the member's disc with timer ring and crown, and its full label or caption. */
export function footprint(layout: BaseLayout, place: MemberPosition): readonly Rect[] {
  const { outer, radius, small } = layout;
  const crown = small ? 10 : radius * 0.42;
  const disc = { x: place.x - outer, y: place.y - outer - crown, width: 2 * outer, height: 2 * outer + crown };
  return [disc, small ? captionRect(layout, place) : labelRect(layout, place)];
}

/** A tighter outline than `footprint`, for placing other labels: four rectangles around the disc, the crown and the label. */
export function tightFootprint(layout: BaseLayout, place: MemberPosition): Rect[] {
  const { outer, radius } = layout;
  const bands = [
    [1, 0.38],
    [0.92, 0.71],
    [0.71, 0.92],
    [0.38, 1],
  ] as const;
  return [
    ...bands.map(([w, h]) => ({ x: place.x - w * outer, y: place.y - h * outer, width: 2 * w * outer, height: 2 * h * outer })),
    { x: place.x - radius * 0.45, y: place.y - radius * 1.5, width: radius * 0.9, height: radius },
    ...labelWithoutRole(layout, place),
  ];
}

/** The label of a candidate, including its vote tally below the ring or after the role name. */
export function fullLabel(layout: BaseLayout, place: MemberPosition): readonly Rect[] {
  const { scale, charWidth, small } = layout;
  const label = small ? captionRect(layout, place) : labelRect(layout, place);
  if (small) return [label];
  if (place.isLevel) return [label, tallyRect(layout, place)];
  return place.side === 'right'
    ? [{ ...label, width: Math.max(label.width, (ROLE_WIDTH * charWidth + TALLY_WIDTH) * scale) }]
    : [{ ...label, height: label.height + TALLY_HEIGHT * scale }];
}

/** The label without the role line, which followers do not have. */
export function labelWithoutRole(layout: BaseLayout, place: MemberPosition): readonly Rect[] {
  const word = ROLE_LINE * layout.scale;
  return footprint(layout, place)
    .slice(1)
    .map((label) => (place.side !== 'below' || layout.small ? label : { ...label, height: label.height - word }));
}
