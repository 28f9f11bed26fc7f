/**
 * Fits the members into a box, on a regular polygon that may be stretched to a mild ellipse, with their labels outside it. If they
 * do not fit, members shrink, then lose their mini logs, then their captions. The shape never changes.
 */
import type { MemberPosition, MemberSizes, RingLayout } from './layoutTypes.ts';
import { coversMember, labelRects, labelSize, leaderMarkRect, MIN_MINI_LOG_RADIUS, memberSizes } from './memberBounds.ts';
import {
  type Box,
  corners,
  distanceToSegment,
  grow,
  type Point,
  polar,
  type Rect,
  rectCrossesSegment,
  rectsOverlap,
} from './primitives.ts';

/** Limits of the ellipse's width divided by its height. */
const MIN_ASPECT = 0.75;
const MAX_ASPECT = 1.5;
/** Spread any further, the members no longer look like one cluster. In units of the base radius. */
const MAX_RING_RADIUS = 5.5;
/** Minimum visible length of a link, in member radii. */
const MIN_LINK_LENGTH = 1.3;
/** Member radii, px: the largest with a caption (at scale 1), the smallest with one, and the smallest of all. */
const MAX_CAPTION_RADIUS = 34;
const MIN_CAPTION_RADIUS = 12;
const MIN_RADIUS = 9;
/** Minimum distance from the edges of the box, px. */
const EDGE = 2;

/** The corners of a regular polygon on the unit circle, clockwise from the top. One member is centred, and two are side by side. */
export function ringPoints(count: number): readonly Point[] {
  return Array.from({ length: count }, (_, i) => {
    if (count < 3) return { x: i - (count - 1) / 2, y: 0 };
    const [x, y] = polar(1, (i * 360) / count);
    return { x, y };
  });
}

/** @param base see `layoutStage` */
export function fitRing(ordinals: readonly number[], box: Box, base: number): RingLayout {
  const scale = base > 64 ? base / 56 : 1;
  const preferred = preferredRadius(ordinals.length, box, base);
  const prompt = { x: Math.round(box.width / 2), y: box.height };
  const attempts = [
    ...descending(preferred, MIN_MINI_LOG_RADIUS * scale, 2).map((radius) => memberSizes(radius, scale, true)),
    ...descending(Math.min(preferred, MAX_CAPTION_RADIUS * scale), MIN_CAPTION_RADIUS * scale, 2).map((radius) =>
      memberSizes(radius, scale, false),
    ),
  ];
  for (const sizes of attempts) {
    const members = placeWithLabels({ ordinals, box, base, sizes });
    if (members !== undefined) return { ...sizes, box, members, prompt };
  }
  for (let radius = Math.min(preferred, 18); ; radius--) {
    const sizes = memberSizes(radius, scale, false);
    const margins = { top: EDGE - leaderMarkRect(sizes, ORIGIN).y, bottom: sizes.gap };
    const members = placeOnEllipse({ ordinals, box, base, sizes }, box.width / 2 - sizes.gap, margins);
    if (radius <= MIN_RADIUS || linksAreClear(members, sizes)) return { ...sizes, box, members, prompt };
  }
}

const ORIGIN: Point = { x: 0, y: 0 };

function preferredRadius(count: number, box: Box, base: number): number {
  if (count <= 5) return Math.round(Math.min(Math.max(box.height / 7.5, base * 0.82), base * 1.07));
  return Math.round((Math.max(base, 56) * (count === 6 ? 42 : count === 7 ? 34 : 26)) / 56);
}

/** `from`, then smaller values in steps, and last `to`. Empty if `from` is below `to`. */
function descending(from: number, to: number, step: number): readonly number[] {
  const length = from < to ? 0 : Math.ceil((from - to) / step) + 1;
  return Array.from({ length }, (_, i) => Math.max(to, from - i * step));
}

interface RingParams {
  readonly ordinals: readonly number[];
  readonly box: Box;
  readonly base: number;
  readonly sizes: MemberSizes;
}

/** The tallest and then widest ring of members of this size around which all labels fit; undefined if there is none. */
function placeWithLabels(params: RingParams): readonly MemberPosition[] | undefined {
  const { box, sizes } = params;
  for (const margins of marginChoices(params)) {
    const widest = Math.min(box.width / 2 - sizes.gap - EDGE, (box.height - margins.top - margins.bottom) * 0.67 * MAX_ASPECT);
    for (let halfWidth = widest; halfWidth > 0; halfWidth -= 5 * sizes.scale) {
      const members = placeOnEllipse(params, halfWidth, margins);
      if (!linksAreClear(members, sizes)) break; // a narrower ring would be tighter still
      const labelled = placeLabels(members, sizes, box);
      if (labelled !== undefined) return labelled;
    }
  }
  return undefined;
}

/** Distances from the edges of the box to the highest and lowest member centres, px. */
interface Margins {
  readonly top: number;
  readonly bottom: number;
}

/** From the smallest: room for labels beside the highest and lowest members, below the lowest, and also above the highest. */
function marginChoices({ ordinals, box, sizes }: RingParams): readonly Margins[] {
  const height = labelSize(sizes).height + 2 * EDGE;
  const markHeight = -leaderMarkRect(sizes, ORIGIN).y;
  // The label of a member at the very top or bottom moves outwards to clear the link to its neighbour, more so if that is flat.
  const sideLabelMargin = height + (ordinals.length > 7 || sizes.small ? (sizes.gap + 2) / 2 : 0);
  const top = Math.max(sideLabelMargin, markHeight + 2 * EDGE);
  const bottom = Math.max(ordinals.length % 2 === 0 ? sideLabelMargin : 0, sizes.gap + Math.max(EDGE, (box.height - 300) / 12));
  const bottomLabelMargin = sizes.gap + height + 1;
  return [
    { top, bottom },
    { top, bottom: bottomLabelMargin },
    { top: markHeight + height, bottom: bottomLabelMargin },
  ];
}

/** The largest ellipse whose member centres lie within `halfWidth` of the middle and between the margins, centred there. */
function placeOnEllipse({ ordinals, box, base }: RingParams, halfWidth: number, margins: Margins): readonly MemberPosition[] {
  const points = ringPoints(ordinals.length);
  const right = Math.max(...points.map(({ x }) => x));
  const [high, low] = [Math.min(...points.map(({ y }) => y)), Math.max(...points.map(({ y }) => y))];
  const height = Math.max(1, box.height - margins.top - margins.bottom);
  const maxX = Math.max(1, halfWidth) / right;
  const radiusY = Math.min(height / (low - high), maxX / MIN_ASPECT, base * MAX_RING_RADIUS);
  const radiusX = Math.min(maxX, radiusY * MAX_ASPECT);
  const middle = margins.top + height / 2 - ((high + low) / 2) * radiusY;
  return points.map(({ x, y }, i) => ({
    ordinal: ordinals[i] ?? i + 1,
    x: Math.round(box.width / 2) + Math.round(x * radiusX),
    y: Math.round(middle + y * radiusY),
    label: undefined,
  }));
}

/** Whether the links between neighbours are long enough to click, and the links that skip a member pass outside it. */
function linksAreClear(members: readonly Point[], { gap, radius }: MemberSizes): boolean {
  return members.every((place, i) => {
    const [from = place, to = place] = [members.at(i - 1), members[(i + 1) % members.length]];
    const isLong = to === place || Math.hypot(to.x - place.x, to.y - place.y) >= 2 * gap + MIN_LINK_LENGTH * radius;
    return isLong && (from === to || distanceToSegment({ from, to }, place) >= gap + 2);
  });
}

/**
 * Gives each member the first label position that is inside the box, overlaps no disc, crown or other label, and is clear of the
 * messages on the ring's outer links. Undefined if a member has none.
 *
 * @param leftward members on the vertical axis whose label goes to the left rather than to the right
 */
export function placeLabels(
  places: readonly MemberPosition[],
  sizes: MemberSizes,
  box: Box,
  leftward: readonly MemberPosition[] = [],
): readonly MemberPosition[] | undefined {
  const members = places.map((place): MemberPosition => ({ ...place, label: undefined }));
  const placed = [...members];
  const outerLinks = members.map((from, i) => ({ from, to: members[(i + 1) % members.length] ?? from }));
  const clearance = sizes.glyph * 0.55;
  const middleY = members.reduce((sum, { y }) => sum + y, 0) / members.length;
  const isFree = (place: MemberPosition, rect: Rect) =>
    rect.x >= EDGE &&
    rect.y >= EDGE &&
    rect.x + rect.width <= box.width - EDGE &&
    rect.y + rect.height <= box.height - EDGE &&
    !rectsOverlap(rect, leaderMarkRect(sizes, place)) &&
    // A label keeps further from other members than from its own, so that its owner is obvious.
    !placed.some((other) => other !== place && coversMember(sizes, other, grow(rect, 8))) &&
    outerLinks.every(
      (link) => corners(rect).every((corner) => distanceToSegment(link, corner) >= clearance) && !rectCrossesSegment(rect, link),
    );
  // From top to bottom, so that the two halves of the ring mirror each other.
  for (const place of members.toSorted((a, b) => a.y - b.y)) {
    const isLeft = place.x < box.width / 2 - 1 || leftward.some(({ ordinal }) => ordinal === place.ordinal);
    const candidates = labelCandidates(sizes, isLeft, place.y < middleY - 1);
    // A member on the vertical axis prefers a centred label, which leaves its neighbours more room.
    const centred = Math.abs(place.x - box.width / 2) <= 1 ? candidates.slice(-1) : [];
    const label = [...centred, ...candidates].find((candidate) =>
      labelRects({ ...place, label: candidate }).every((rect) => isFree(place, rect)),
    );
    if (label === undefined) return undefined;
    placed[members.indexOf(place)] = { ...place, label };
  }
  return placed;
}

/** Label positions around the quarter of a member that faces away from the ring: from beside it to above or below it. */
function labelCandidates(sizes: MemberSizes, isLeft: boolean, isUpper: boolean): readonly Rect[] {
  const { width, height } = labelSize(sizes);
  const distance = sizes.gap + 2;
  const vertical = isUpper ? Math.max(distance, 1 - leaderMarkRect(sizes, ORIGIN).y) : distance;
  // Top left corners for the lower right quarter, which the other quarters mirror.
  const origins = [
    ...[0.5, 0.25].map((fraction) => [distance, -fraction * height] as const),
    ...[90, 105, 120, 135, 150, 165].map((degrees) => polar(distance, degrees)),
    ...[0, 0.125, 0.25, 0.375, 0.5].map((fraction) => [-fraction * width, vertical] as const),
  ];
  return origins.map(([x, y]) => ({ x: isLeft ? -x - width : x, y: isUpper ? -y - height : y, width, height }));
}
