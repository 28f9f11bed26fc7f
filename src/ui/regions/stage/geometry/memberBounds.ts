/** Sizes and bounding boxes, in px, of a member's disc, crown and label. */
import type { LabelDetail, MemberPosition, MemberSizes } from './layoutTypes.ts';
import { type Box, corners, distanceTo, type Point, polar, type Rect, rectsOverlap } from './primitives.ts';

/** Six cells of 16 with gaps of 3. */
export const MINI_LOG = { cells: 6, width: 16, height: 12, gap: 3, total: 6 * 16 + 5 * 3 } as const;

/** Radii at scale 1 below which a member has its term in its label instead of inside it, and is `small`. */
export const MIN_TERM_RADIUS = 23;
const MIN_TIMER_RADIUS = 20;

/** Lines of a client's label: request and result, and above them its name if it has one and there is room. */
export const CLIENT_LINES = { plain: 2, named: 3 } as const;

export function memberSizes(
  radius: number,
  scale: number,
  detail: LabelDetail,
  clientLines: number = CLIENT_LINES.plain,
): MemberSizes {
  const small = radius < MIN_TIMER_RADIUS * scale;
  const outer = small ? radius + 1 : radius + Math.max(5, radius * 0.15);
  const glyph = Math.max(18, Math.min(32 * scale, Math.round(radius * 0.57)));
  const fontSize = scale === 1 && detail !== 'full' && detail !== 'role' ? 12 : 13 * scale;
  return { radius, outer, gap: outer + (small ? 3 : 6), small, detail, clientLines, fontSize, scale, glyph };
}

export function hasTermInside({ radius, scale }: MemberSizes): boolean {
  return radius >= MIN_TERM_RADIUS * scale;
}

type LabelRow = 'value' | 'log' | 'role' | 'votes' | 'client';

/** From the member outwards. */
const ROWS: Readonly<Record<LabelDetail, readonly LabelRow[]>> = {
  full: ['value', 'log', 'role', 'client'],
  role: ['value', 'role', 'client'],
  narrow: ['value', 'role', 'client'],
  client: ['value', 'client'],
  value: ['value', 'role'],
  term: ['role'],
  revision: ['role'],
  none: [],
};

export function lineHeight({ fontSize }: Pick<MemberSizes, 'fontSize'>): number {
  return Math.ceil(fontSize * 1.22);
}

/** Sets named clients apart from the member's own rows, in a label that is not short of room. */
export function clientGap({ clientLines, detail, fontSize }: MemberSizes): number {
  return clientLines > CLIENT_LINES.plain && detail === 'role' ? Math.round(fontSize * 0.7) : 0;
}

function heightOf(sizes: MemberSizes, rows: readonly LabelRow[]): number {
  const line = lineHeight(sizes);
  const heights: Partial<Record<LabelRow, number>> = {
    log: (MINI_LOG.height + 6) * sizes.scale,
    client: sizes.clientLines * (line + 1) + clientGap(sizes),
  };
  return rows.reduce((sum, row) => sum + (heights[row] ?? line), 0);
}

/** Wide enough for a key and a value of six characters each. */
export function labelSize(sizes: MemberSizes): Box {
  const { detail, fontSize } = sizes;
  const narrow = detail === 'revision' ? 3.4 : detail === 'value' && hasTermInside(sizes) ? 6 : 7.8;
  return {
    width: Math.round(fontSize * (detail === 'full' || detail === 'role' ? 9.4 : narrow)),
    height: heightOf(sizes, ROWS[detail]),
  };
}

/**
 * The top of each row within a label. `align` is the share of a row's unused width that lies to its left, which keeps it near the
 * member.
 *
 * @param label relative to the member's centre
 * @param content without a client, its two lines are free for a candidate's votes, and for a role that has no row of its own
 */
export function labelRows(
  sizes: MemberSizes,
  label: Rect,
  content: 'client' | 'votes' | 'plain',
): Partial<Record<LabelRow, number>> & { readonly align: number; readonly isBeside: boolean } {
  const reserved = ROWS[sizes.detail];
  const isFree = content !== 'client' && reserved.includes('client');
  const rows = isFree ? [...new Set<LabelRow>([...reserved, 'role'])].filter((row) => row !== 'client') : reserved;
  const share = -label.y / label.height;
  const isBeside = share > 0.2 && share <= 0.6;
  const beside = (['role', 'value', 'log', 'client'] as const).filter((row) => rows.includes(row));
  const order = (share > 0.6 ? rows.toReversed() : isBeside ? beside : rows).flatMap((row): readonly LabelRow[] =>
    row === 'role' && isFree && content === 'votes' ? [row, 'votes'] : [row],
  );
  const first = share > 0.6 ? label.height - heightOf(sizes, order) : 0;
  const tops = order.map((row, i) => [row, first + heightOf(sizes, order.slice(0, i))]);
  const across = -label.x / label.width;
  return { ...Object.fromEntries(tops), isBeside, align: across < 0.25 ? 0 : across > 0.75 ? 1 : 0.5 };
}

export function badgeRadius({ radius, fontSize }: MemberSizes): number {
  return Math.max(fontSize * 0.66, radius * 0.25);
}

/** The distance of a badge's centre from its member's, on each axis. Badges lie on the four diagonals. */
export function badgeOffset(sizes: MemberSizes): number {
  return (sizes.radius + badgeRadius(sizes) / 2) * Math.SQRT1_2;
}

/** The radius that a member needs with its rings and badges. */
export function reachOf(sizes: MemberSizes): number {
  return Math.max(sizes.outer + 3, sizes.radius + 1.5 * badgeRadius(sizes));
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
    distanceTo(rect, place) < reachOf(sizes) ||
    rectsOverlap(rect, leaderMarkRect(sizes, place)) ||
    labelRects(place).some((label) => rectsOverlap(rect, label))
  );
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
