/**
 * Fits the members into a box, on a regular polygon that may be stretched to a mild ellipse, with room for clients around it. If
 * they do not fit, members shrink, and lose their values and then their roles. Only a wall that has no room between them changes
 * the shape.
 */
import { clamp } from '../../../../base/index.ts';
import type { Tokens } from '../../../core/theme/cssTokens.ts';
import { EDGE } from './labelPlacer.ts';
import type { LabelDetail, MemberSizes, MiniLogForm, RingLayout } from './layoutTypes.ts';
import {
  coversMember,
  crownAndTextRect,
  hasOneRoleLine,
  hasTermInside,
  labelRects,
  lineHeight,
  MIN_TERM_RADIUS,
  memberSizes,
  reachOf,
} from './memberBounds.ts';
import { type Box, distanceToSegment, type Point, polar } from './primitives.ts';

/** Limits of the ellipse's width divided by its height. */
const MIN_ASPECT = 0.75;
const MAX_ASPECT = 1.5;
/** Spread any further, the members no longer look like one cluster. In units of the base radius. */
const MAX_RING_RADIUS = 5.5;
/** Minimum visible length of a link, in member radii. */
const MIN_LINK_LENGTH = 1.3;
/**
 * The sizes that a ring tries, in order: a detail, the largest and the smallest radius at scale 1, and whether it leaves room for
 * cards.
 */
type Step = readonly [detail: LabelDetail, largest: number, smallest: number, hasCardRoom?: true];
const STEPS: readonly Step[] = [
  ['value', Number.POSITIVE_INFINITY, 28, true],
  ['narrow', 34, MIN_TERM_RADIUS, true],
  ['value', 40, 26],
  ['narrow', 30, MIN_TERM_RADIUS],
  ['tight', 30, MIN_TERM_RADIUS],
  ['narrow', 20, 13],
  ['tight', 20, 10],
  ['tiny', 16, 10],
  ['role', 30, 10],
  ['none', 34, 19],
];
/** Beside the Store, the value is dropped first, so that a member stays large enough to hold its revision. */
const STEPS_WITH_REVISIONS: readonly Step[] = [
  ...STEPS.slice(0, 5),
  ['role', 34, MIN_TERM_RADIUS],
  ['none', 34, MIN_TERM_RADIUS],
  ['role', 20, 9],
];
/** Without values and cards, a member holds its term, or else has room for it beside its role. */
const STEPS_WITH_ROLES_ONLY: readonly Step[] = [
  ['wideRole', Number.POSITIVE_INFINITY, MIN_TERM_RADIUS],
  ['wideRole', 22, 10],
  ['role', 30, 10],
  ['none', 34, 19],
];
const MIN_RADIUS = 9;
/** Up to five members lose their labels rather than get smaller than this. */
const MIN_LABELLED_RADIUS = 13;
/** The width of a usual card with its line, em. */
const CARD_ROOM = 10.5;
/** Its height, in lines. */
const CARD_LINES = 3.6;
/** Three members are at least this much wider than a regular triangle. */
const TRIANGLE_ASPECT = 1.15;

/** The corners of a regular polygon on the unit circle, clockwise from the top. One member is centred, and two are side by side. */
export function ringPoints(count: number): readonly Point[] {
  return Array.from({ length: count }, (_, i) => {
    if (count < 3) return { x: i - (count - 1) / 2, y: 0 };
    const [x, y] = polar(1, (i * 360) / count);
    return { x, y };
  });
}

/** The gaps that are tried on either side of members that sit apart, relative to that between other neighbours. */
const WALL_GAPS = [1.3, 1.6, 2, 2.5];

/** The same with two wider gaps. Each side stays centred where it was. */
function pointsAround(ordinals: readonly number[], apart: readonly number[], gap: number): readonly Point[] {
  const count = ordinals.length;
  const first = ordinals.findIndex((member, i) => apart.includes(member) && !apart.includes(ordinals.at(i - 1) ?? 0));
  if (first < 0) return ringPoints(count);
  const half = (apart.length - 1) / 2;
  return ordinals.map((member, i) => {
    const steps = ((i - first + count) % count) - half + (apart.includes(member) ? 0 : gap - 1);
    const [x, y] = polar(1, 360 * ((first + half) / count + steps / (count + 2 * (gap - 1))));
    return { x, y };
  });
}

/** The base radius on a desktop. A larger one, as in presentation mode or an enlarged picture, scales the labels too; px. */
const DESKTOP_BASE = 56;
/** The smallest text with that base, and with a larger one; px. */
const MIN_FONT_SIZES = { desktop: 12, larger: 16 };

/** The radius of a member in a cluster of three to five, in px at scale 1. */
export function baseRadiusOf(tokens: Tokens): number {
  return Number(tokens.text('--member-radius')) || DESKTOP_BASE;
}

export interface RingOptions {
  /** Multiplies the base radius and every size that follows from it. */
  readonly pageScale?: number;
  /** Members have a mini log of this form wherever they have a value. Take it from `chooseMiniLog`. */
  readonly miniLog?: MiniLogForm | undefined;
  /** Every member needs room for its revision. */
  readonly hasRevisions?: boolean;
  /** Members need room only for their roles and terms. */
  readonly hasRolesOnly?: boolean;
  /** The clients are listed elsewhere. */
  readonly hasClientList?: boolean;
  /** Neighbours that get a wider gap to the others, and the test that it is wide enough. */
  readonly apart?: { readonly members: readonly number[]; isEnough(ring: RingLayout): boolean };
}

/** See `layoutStage`. */
export function fitRing(ordinals: readonly number[], box: Box, base: number, options: RingOptions = {}): RingLayout {
  const { miniLog, hasRevisions, hasClientList, apart, pageScale = 1 } = options;
  const scale = pageScale * Math.max(1, base / DESKTOP_BASE);
  const minFontSize = Math.round(pageScale * MIN_FONT_SIZES[base > DESKTOP_BASE ? 'larger' : 'desktop']);
  const type = { scale, minFontSize };
  const preferred = Math.round(pageScale * preferredRadius(ordinals.length, box.height / pageScale, base));
  const steps = stepsFor(options);
  const least = ordinals.length <= 5 && !hasRevisions ? MIN_LABELLED_RADIUS * pageScale : 0;
  const shapes = apart ? WALL_GAPS.map((gap) => pointsAround(ordinals, apart.members, gap)) : [ringPoints(ordinals.length)];
  const ringsOf = (sizes: MemberSizes, hasCardRoom: boolean) =>
    shapes.map((points): RingLayout => {
      const places = placeOnEllipse(points, box, base * pageScale, sizes, hasCardRoom);
      const members = places.map((at, i) => ({ ...at, ordinal: ordinals[i] ?? 0 }));
      return { ...sizes, box, members, apart: apart?.members ?? [] };
    });
  const isGood = (ring: RingLayout) => linksAreClear(ring) && labelsAreClear(ring) && (apart?.isEnough ?? wallsFit)(ring);
  for (const [detail, largest, smallest, hasCardRoom = false] of steps) {
    const from = Math.min(preferred, largest * scale);
    for (const radius of descending(from, Math.min(from, Math.max(least, smallest * scale)), 3 * scale)) {
      const ring = ringsOf(memberSizes(radius, type, detail, miniLog), hasCardRoom && !hasClientList).find(isGood);
      if (ring !== undefined) return ring;
    }
  }
  for (let radius = Math.min(preferred, 18 * pageScale); ; radius--) {
    const rings = ringsOf(memberSizes(radius, type, 'none'), false);
    const ring = rings.find((each) => radius <= MIN_RADIUS || (linksAreClear(each) && (apart?.isEnough(each) ?? true)));
    if (ring !== undefined) return ring;
  }
}

function stepsFor({ hasRevisions, hasRolesOnly }: RingOptions): readonly Step[] {
  if (hasRolesOnly) return STEPS_WITH_ROLES_ONLY;
  return hasRevisions ? STEPS_WITH_REVISIONS : STEPS;
}

/** Members keep at least this share of their radius when they get mini logs. */
const MIN_SHARE_WITH_MINI_LOGS = 5 / 6;
/** And at least this share of what is left, when those get a row of indexes. */
const MIN_SHARE_WITH_INDEX_ROWS = 0.9;

/** The fullest form that fits, if any. It looks at the plain ring, so that no wall, card or view changes the mini logs. */
export function chooseMiniLog(ordinals: readonly number[], box: Box, base: number, pageScale = 1): MiniLogForm | undefined {
  const ringWith = (miniLog?: MiniLogForm) => fitRing(ordinals, box, base, { pageScale, miniLog });
  const minRadius = MIN_SHARE_WITH_MINI_LOGS * ringWith().radius;
  const fits = (ring: RingLayout) =>
    ring.miniLog !== undefined && !hasOneRoleLine(ring) && hasTermInside(ring) && ring.radius >= minRadius;
  const low = ringWith('lastIndex');
  if (!fits(low)) return undefined;
  const high = ringWith('indexRow');
  return fits(high) && high.radius >= MIN_SHARE_WITH_INDEX_ROWS * low.radius ? 'indexRow' : 'lastIndex';
}

const ORIGIN: Point = { x: 0, y: 0 };

function preferredRadius(count: number, height: number, base: number): number {
  if (count <= 3) return clamp(height / 9, base * 0.82, base * 1.07);
  if (count <= 5) return clamp(height / 10, base * 0.66, base * 1.07);
  return (Math.max(base, DESKTOP_BASE) * (count === 6 ? 38 : count === 7 ? 34 : 27)) / DESKTOP_BASE;
}

/** `from`, then smaller values in steps, and last `to`. */
function descending(from: number, to: number, step: number): readonly number[] {
  const length = Math.ceil((from - to) / step) + 1;
  return Array.from({ length }, (_, i) => Math.max(to, from - i * step));
}

/** The largest ellipse on which the members fit the box, centred there. Cards get room at its sides, or else below it. */
function placeOnEllipse(
  points: readonly Point[],
  box: Box,
  base: number,
  sizes: MemberSizes,
  hasCardRoom: boolean,
): readonly Point[] {
  const labels = labelRects(sizes, ORIGIN);
  const reach = sizes.detail === 'none' ? sizes.gap : reachOf(sizes);
  const side = sizes.detail === 'none' ? reach : Math.max(reach, ...labels.map(({ width }) => width / 2)) + EDGE.x / 2;
  const top = Math.max(reach, hasOneRoleLine(sizes) ? -crownAndTextRect(sizes, ORIGIN).y : 0, ...labels.map(({ y }) => -y));
  const bottom = Math.max(reach, ...labels.map(({ y, height }) => y + height));
  const right = Math.max(...points.map(({ x }) => Math.abs(x)));
  const high = Math.min(...points.map(({ y }) => y));
  const low = Math.max(...points.map(({ y }) => y));
  const maxX = Math.max(1, box.width / 2 - side) / right;
  const radiusIn = (height: number) => Math.min(Math.max(1, height) / (low - high), maxX / MIN_ASPECT, base * MAX_RING_RADIUS);
  // The members at the sides have the corners above them, so the lowest ones decide.
  const lowest = Math.max(...points.flatMap(({ x, y }) => (y > 0.7 ? Math.abs(x) : 0.6 * Math.abs(x))));
  const besideCards = (ems: number, fontSize: number) => (box.width / 2 - reach - EDGE.x - ems * fontSize) / lowest;
  const margin = hasCardRoom ? EDGE.x : EDGE.y;
  const free = box.height - top - bottom - 2 * margin;
  const isNarrow = besideCards(0.9 * CARD_ROOM, sizes.smallFontSize) < Math.min(maxX, 0.9 * radiusIn(free));
  const height =
    free - (hasCardRoom && isNarrow && points.length > 3 ? CARD_LINES * lineHeight({ fontSize: sizes.smallFontSize }) : 0);
  const radiusY = Math.min(radiusIn(height), hasCardRoom && isNarrow ? maxX : Number.POSITIVE_INFINITY);
  const wanted =
    hasCardRoom && !isNarrow
      ? Math.max((points.length > 3 ? 1 : TRIANGLE_ASPECT) * radiusY, besideCards(CARD_ROOM, sizes.fontSize))
      : maxX;
  const radiusX = Math.min(maxX, wanted, radiusY * MAX_ASPECT);
  const middle = margin + top + height / 2 - ((high + low) / 2) * radiusY;
  return points.map(({ x, y }) => ({
    x: Math.round(box.width / 2) + Math.round(x * radiusX),
    y: Math.round(middle + y * radiusY),
  }));
}

/** Whether every role and value lies in the box, and clear of the other members. */
function labelsAreClear(ring: RingLayout): boolean {
  const { members, box, glyph } = ring;
  return members.every((place) => {
    const others = members.filter((other) => other !== place);
    return labelRects(ring, place).every((label) => {
      // A link between two members that are one above the other must stay visible.
      const spaced = { ...label, y: label.y - glyph / 4, height: label.height + glyph / 2 };
      const isInBox = label.x >= 0 && label.y >= 0 && label.y + label.height <= box.height;
      return isInBox && !others.some((other) => coversMember(ring, other, spaced));
    });
  });
}

/** Whether the links between neighbours are long enough to click, and the links that skip a member pass outside it. */
function linksAreClear({ members, gap, radius }: RingLayout): boolean {
  return members.every((place, i) => {
    const from = members.at(i - 1) ?? place;
    const to = members[(i + 1) % members.length] ?? place;
    const isLong = to === place || Math.hypot(to.x - place.x, to.y - place.y) >= 2 * gap + MIN_LINK_LENGTH * radius;
    return isLong && (from === to || distanceToSegment({ from, to }, place) >= gap + (members.length > 7 ? 2 : 7));
  });
}

/** Whether a line that the user draws can cut off the largest minority, or any single one of up to five. */
function wallsFit(ring: RingLayout): boolean {
  const count = ring.members.length;
  const size = count <= 5 ? 1 : Math.ceil(count / 2) - 1;
  return ring.members.every((_, first) => canCutOff(ring, first, size));
}

function canCutOff({ members, outer }: RingLayout, first: number, size: number): boolean {
  const at = (i: number) => members[(i + members.length) % members.length] ?? ORIGIN;
  const chord = { from: at(first - 1), to: at(first + size) };
  return members.length < 3 || [first, first + size - 1].every((end) => distanceToSegment(chord, at(end)) >= 2 * outer + 11);
}
