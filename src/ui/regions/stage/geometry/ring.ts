/**
 * Fits the members into a box, on a regular polygon that may be stretched to a mild ellipse, with their labels outside it. If they
 * do not fit, members shrink, and their labels lose rows. Only a wall that has no room between them changes the shape.
 */
import { EDGE } from './labelPlacer.ts';
import type { LabelDetail, MemberPosition, MemberSizes, RingLayout } from './layoutTypes.ts';
import { labelSize, leaderMarkRect, MIN_TERM_RADIUS, memberSizes, reachOf } from './memberBounds.ts';
import { memberLabeller } from './memberLabels.ts';
import { type Box, distanceToSegment, type Point, polar } from './primitives.ts';

/** Limits of the ellipse's width divided by its height. */
const MIN_ASPECT = 0.75;
const MAX_ASPECT = 1.5;
/** The heights that a ring tries in a tall box, relative to the box's width. */
const TALL_BOX_HEIGHTS = [1, 0.8, 0.65];
/** Spread any further, the members no longer look like one cluster. In units of the base radius. */
const MAX_RING_RADIUS = 5.5;
/** Minimum visible length of a link, in member radii. */
const MIN_LINK_LENGTH = 1.3;
/** For each detail of labels, the largest and the smallest member radius at scale 1, px. */
const RADII: readonly (readonly [LabelDetail, number, number])[] = [
  ['full', Number.POSITIVE_INFINITY, 32],
  ['role', 34, 20],
  ['narrow', 30, 13],
  ['client', 20, 10],
  ['value', 20, 10],
  ['term', 20, 10],
  ['none', 34, 19],
];
const RADII_WITHOUT_MINI_LOGS: typeof RADII = RADII.map(([detail, ...radii]) => [detail === 'full' ? 'role' : detail, ...radii]);
/** A tall box has room for cards away from the labels, so these lose their clients and some width before the members get small. */
const RADII_IN_TALL_BOX: typeof RADII = [
  ['role', Number.POSITIVE_INFINITY, MIN_TERM_RADIUS],
  ['narrow', 30, MIN_TERM_RADIUS],
  ['value', 34, MIN_TERM_RADIUS],
  ...RADII.slice(2),
];
/**
 * Beside the Store, labels are dropped first, so that a member stays large enough to hold its revision. If it must be smaller still,
 * it gets a label with only the revision.
 */
const RADII_WITH_REVISIONS: typeof RADII = [
  ['role', Number.POSITIVE_INFINITY, 26],
  ['client', 26, MIN_TERM_RADIUS],
  ['none', 34, MIN_TERM_RADIUS],
  ['revision', 20, 9],
];
const MIN_RADIUS = 9;
/** Up to five members lose their labels rather than get smaller than this. */
const MIN_LABELLED_RADIUS = 13;

/** The corners of a regular polygon on the unit circle, clockwise from the top. One member is centred, and two are side by side. */
export function ringPoints(count: number): readonly Point[] {
  return Array.from({ length: count }, (_, i) => {
    if (count < 3) return { x: i - (count - 1) / 2, y: 0 };
    const [x, y] = polar(1, (i * 360) / count);
    return { x, y };
  });
}

/** The gap on either side of members that sit apart, relative to that between other neighbours. */
const WALL_GAP = 1.5;

/** The same with two wider gaps. Each side stays centred where it was. */
function pointsAround(ordinals: readonly number[], apart: readonly number[]): readonly Point[] {
  const count = ordinals.length;
  const first = ordinals.findIndex((member, i) => apart.includes(member) && !apart.includes(ordinals.at(i - 1) ?? 0));
  if (first < 0) return ringPoints(count);
  const half = (apart.length - 1) / 2;
  return ordinals.map((member, i) => {
    const steps = ((i - first + count) % count) - half + (apart.includes(member) ? 0 : WALL_GAP - 1);
    const [x, y] = polar(1, 360 * ((first + half) / count + steps / (count + 2 * (WALL_GAP - 1))));
    return { x, y };
  });
}

/** See `layoutStage`. Presentation mode has no mini logs, which cannot be read from a distance. */
export function fitRing(
  ordinals: readonly number[],
  box: Box,
  base: number,
  hasMiniLogs: boolean,
  hasRevisions = false,
  clientLines?: number,
  apart: readonly number[] = [],
): RingLayout {
  const scale = base > 64 ? base / 56 : 1;
  const preferred = preferredRadius(ordinals.length, box, base);
  const radii = hasRevisions
    ? RADII_WITH_REVISIONS
    : hasMiniLogs && scale === 1
      ? RADII
      : isTall(box)
        ? RADII_IN_TALL_BOX
        : RADII_WITHOUT_MINI_LOGS;
  const least = ordinals.length <= 5 && !hasRevisions ? MIN_LABELLED_RADIUS : 0;
  for (const [detail, largest, smallest] of radii) {
    const from = Math.min(preferred, largest * scale);
    for (const radius of descending(from, Math.min(from, Math.max(least, smallest * scale)), 3 * scale)) {
      const ring = placeWithLabels({ ordinals, apart, box, base, sizes: memberSizes(radius, scale, detail, clientLines) });
      if (ring !== undefined) return { ...ring, apart };
    }
  }
  for (let radius = Math.min(preferred, 18); ; radius--) {
    const sizes = memberSizes(radius, scale, 'none');
    const margins = { top: EDGE.y - leaderMarkRect(sizes, ORIGIN).y, bottom: sizes.gap };
    const members = placeOnEllipse({ ordinals, apart, box, base, sizes }, box.width / 2 - sizes.gap, margins);
    const isClear = linksAreClear(members, sizes) && (apart.length === 0 || wallsFit(members, sizes, apart));
    if (radius <= MIN_RADIUS || isClear) return { ...sizes, box, members, apart };
  }
}

const ORIGIN: Point = { x: 0, y: 0 };

function isTall({ width, height }: Box): boolean {
  return height > 1.75 * width;
}

function preferredRadius(count: number, box: Box, base: number): number {
  if (count <= 5) return Math.round(Math.min(Math.max(box.height / 7.5, base * 0.82), base * 1.07));
  return Math.round((Math.max(base, 56) * (count === 6 ? 42 : count === 7 ? 34 : 26)) / 56);
}

/** `from`, then smaller values in steps, and last `to`. */
function descending(from: number, to: number, step: number): readonly number[] {
  const length = Math.ceil((from - to) / step) + 1;
  return Array.from({ length }, (_, i) => Math.max(to, from - i * step));
}

interface RingParams {
  readonly ordinals: readonly number[];
  readonly apart: readonly number[];
  readonly box: Box;
  readonly base: number;
  readonly sizes: MemberSizes;
}

/** The tallest ring of members of this size around which all labels fit, preferably beside it; undefined if there is none. */
function placeWithLabels(params: RingParams): RingLayout | undefined {
  const { box, sizes, apart } = params;
  const widest = box.width / 2 - reachOf(sizes) - EDGE.x - 2;
  for (const share of sizes.detail === 'none' ? [0] : [1, 0.75, 0.5, 0.25, 0]) {
    for (const margins of marginChoices(params).filter(({ top, bottom }) => top + bottom <= box.height)) {
      const members = placeOnEllipse(params, widest - share * labelSize(sizes).width, margins);
      const ring =
        linksAreClear(members, sizes) && wallsFit(members, sizes, apart)
          ? memberLabeller({ ...sizes, box, members })([])
          : undefined;
      if (ring !== undefined) return ring;
    }
  }
  return undefined;
}

/** Distances from the edges of the box to the highest and lowest member centres, px. */
interface Margins {
  readonly top: number;
  readonly bottom: number;
}

/**
 * From the smallest: room for labels beside the lowest members, and then below them. The top member has its label above it, where
 * it is clear of walls on either side, unless the box is too low.
 */
function marginChoices({ ordinals, box, sizes }: RingParams): readonly Margins[] {
  const height = labelSize(sizes).height + EDGE.y + 2;
  const reach = reachOf(sizes);
  const above = Math.max(reach, -leaderMarkRect(sizes, ORIGIN).y) + height;
  const [beside, below] = [Math.max(reach + EDGE.y, height * 0.65), reach + height];
  // In a tall box the width limits the ring, and a flatter one leaves room above its leftmost and rightmost members.
  if (isTall(box))
    return TALL_BOX_HEIGHTS.map((share) => (box.height - share * box.width) / 2).map((margin) => ({ top: margin, bottom: margin }));
  return [
    ...(ordinals.length < 3 ? [{ top: reach, bottom: reach }] : []),
    ...(ordinals.length % 2 === 0 ? [] : [{ top: above, bottom: beside }]),
    { top: above, bottom: below },
    {
      top: Math.max(above - height + EDGE.y, height + sizes.glyph / 2),
      bottom: ordinals.length % 2 === 0 ? Math.max(sizes.gap, height + sizes.glyph / 2) : beside,
    },
  ];
}

/** The largest ellipse whose member centres lie within `halfWidth` of the middle and between the margins, centred there. */
function placeOnEllipse(
  { ordinals, apart, box, base }: RingParams,
  halfWidth: number,
  margins: Margins,
): readonly MemberPosition[] {
  const points = pointsAround(ordinals, apart);
  const right = Math.max(...points.map(({ x }) => Math.abs(x)));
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
    return isLong && (from === to || distanceToSegment({ from, to }, place) >= gap + (members.length > 7 ? 2 : 7));
  });
}

/** Whether a straight wall can cut off the members that sit apart; or else the largest minority, or any single one of up to five. */
function wallsFit(members: readonly MemberPosition[], sizes: MemberSizes, apart: readonly number[]): boolean {
  if (apart.length > 0) return hasRoomForWall({ ...sizes, members }, apart);
  const count = members.length;
  const size = count <= 5 ? 1 : Math.ceil(count / 2) - 1;
  return members.every((_, first) => canCutOff(members, sizes, first, size));
}

/** Whether a straight wall fits between these neighbours and the other members. */
export function hasRoomForWall(ring: MemberSizes & Pick<RingLayout, 'members'>, side: readonly number[]): boolean {
  const { members } = ring;
  const isSmaller = ({ ordinal }: MemberPosition) => side.includes(ordinal) === 2 * side.length <= members.length;
  const first = members.findIndex((place, i) => isSmaller(place) && !isSmaller(members.at(i - 1) ?? place));
  return first < 0 || canCutOff(members, ring, first, members.filter(isSmaller).length);
}

function canCutOff(members: readonly Point[], { outer }: MemberSizes, first: number, size: number): boolean {
  const at = (i: number) => members[(i + members.length) % members.length] ?? ORIGIN;
  const chord = { from: at(first - 1), to: at(first + size) };
  return members.length < 3 || [first, first + size - 1].every((end) => distanceToSegment(chord, at(end)) >= 2 * outer + 11);
}
