/** Sizes and bounding boxes, in px, of a member's disc, crown and label. */
import type { MemberPosition, MemberSizes, RingLayout } from './layoutTypes.ts';
import { type Box, corners, distanceTo, type Point, polar, type Rect, rectsOverlap } from './primitives.ts';

/** Six cells of 16 with gaps of 3. */
export const MINI_LOG = { cells: 6, width: 16, height: 12, gap: 3, total: 6 * 16 + 5 * 3 } as const;
/** Heights of the role line and the value line of a label. */
export const ROLE_LINE = 21;
const VALUE_LINE = 20;
/** A label with a mini log. The width holds a value line of 15 characters. */
const LABEL: Box = { width: 117, height: ROLE_LINE + MINI_LOG.height + VALUE_LINE };
/** A caption has two lines, each wide enough for "candidate". */
export const CAPTION = { width: 64, line: 15, size: 13 } as const;

/** Radii at scale 1 below which a member shows its term as a bare number, has no mini log, and is `small`. */
export const MIN_TERM_TEXT_RADIUS = 32;
export const MIN_MINI_LOG_RADIUS = 26;
const MIN_TIMER_RADIUS = 20;

export function memberSizes(radius: number, scale: number, hasMiniLogs: boolean): MemberSizes {
  const small = radius < MIN_TIMER_RADIUS * scale;
  const outer = small ? radius + 1 : radius + Math.max(5, radius * 0.15);
  const glyph = Math.max(18, Math.min(32 * scale, Math.round(radius * 0.57)));
  return { radius, outer, gap: outer + (small ? 3 : 6), small, hasMiniLogs, scale, glyph };
}

export function labelSize({ hasMiniLogs, scale }: MemberSizes): Box {
  const { width, height } = hasMiniLogs ? LABEL : { width: CAPTION.width, height: 2 * CAPTION.line };
  return { width: width * scale, height: height * scale };
}

/**
 * Aligns the content of a label towards its member.
 *
 * @returns `x` and `y`: the share of the label's unused space that lies to the left of its content and above it
 */
export function labelAlignment({ x, y, width, height }: Rect): Point & { readonly anchor: 'start' | 'middle' | 'end' } {
  const middle = x + width / 2;
  const down = y > -1 ? 0 : y + height < 1 ? 1 : 0.5;
  if (Math.abs(middle) < 1) return { x: 0.5, y: down, anchor: 'middle' };
  return middle > 0 ? { x: 0, y: down, anchor: 'start' } : { x: 1, y: down, anchor: 'end' };
}

/** The space reserved for a member's label on the stage: one rectangle, or none. */
export function labelRects({ x, y, label }: MemberPosition): readonly Rect[] {
  return label === undefined ? [] : [{ ...label, x: x + label.x, y: y + label.y }];
}

export function leaderMarkWidth({ radius, small }: MemberSizes): number {
  return small ? Math.max(14, radius * 0.7) : radius * 0.86;
}

/** The space reserved for a member's crown, whether or not it is the leader now. */
export function leaderMarkRect(sizes: MemberSizes, { x, y }: Point): Rect {
  const width = leaderMarkWidth(sizes) + 4;
  const height = width * 0.62;
  return { x: x - width / 2, y: y - sizes.radius * 0.95 - height, width, height };
}

/** Whether a rectangle overlaps a member's disc, crown or label. */
export function coversMember(sizes: MemberSizes, place: MemberPosition, rect: Rect): boolean {
  return (
    distanceTo(rect, place) < sizes.outer + 3 ||
    rectsOverlap(rect, leaderMarkRect(sizes, place)) ||
    labelRects(place).some((label) => rectsOverlap(rect, label))
  );
}

/** The number of members whose disc, crown or label a rectangle overlaps. */
export function coveredMembers(layout: RingLayout, rect: Rect): number {
  return layout.members.filter((place) => coversMember(layout, place, rect)).length;
}

/** Points on a circle just outside a member's outer ring. */
export function discOutline({ outer }: MemberSizes, place: Point): readonly Point[] {
  return Array.from({ length: 16 }, (_, i) => {
    const [x, y] = polar(outer + 4, i * 22.5);
    return { x: place.x + x, y: place.y + y };
  });
}

/** Points whose convex hull contains a member with its crown and label. */
export function memberOutline(sizes: MemberSizes, place: MemberPosition): readonly Point[] {
  return [...discOutline(sizes, place), ...[leaderMarkRect(sizes, place), ...labelRects(place)].flatMap(corners)];
}
