/**
 * Lays out the stage: positions of members and labels, and the paths of client calls. Units are px, with the origin at the top
 * left. The layout depends only on the membership and the box, so members do not move when the leader changes.
 */

import { CAPTION_PLACEMENTS, captionRect, captionSize, chooseLabelSides, hiddenLinks, LABEL_PLACEMENTS } from './captionSides.ts';
import type { BaseLayout, MemberPosition } from './layoutTypes.ts';
import { type Arrangement, arrangements, ellipseArrangement, smallArrangements } from './memberArrangements.ts';
import {
  BELOW_LABEL,
  BESIDE_LABEL,
  footprint,
  labelRect,
  MIN_TERM_TEXT_RADIUS,
  MINI_LOG,
  ROLE_LINE,
  tallyRect,
  VALUE_LINE,
} from './memberBounds.ts';
import {
  type Box,
  type Curve,
  distanceTo,
  nearestOn,
  onCurve,
  type Point,
  type Rect,
  rectsOverlap,
  type Segment,
} from './primitives.ts';

export type { BaseLayout, MemberPosition } from './layoutTypes.ts';

export interface StageLayout extends BaseLayout {
  /** The path of client calls to each of `members`. */
  readonly callPaths: readonly Curve[];
}

/** The smallest radius at which members have labels; px at scale 1. */
const MIN_LABEL_RADIUS = 26;
/** The largest radius of a member that has only a caption; px at scale 1. */
const MAX_CAPTION_RADIUS = 30;
const MIN_RADIUS = 11;

/**
 * Fits the members into the box: at the preferred size if possible, smaller if labels would overlap neighbours, and with captions
 * instead of labels as a last resort.
 *
 * @param who 1 … 9 ordinals, ascending; a number n means 1 … n
 * @param base member radius in a cluster of three to five: the token `--member`, 56 px on a desktop, 42 on a phone, 84 in
 * presentation mode
 * @param charWidth see {@link BaseLayout}
 */
export function layoutStage(who: number | readonly number[], box: Box, base = 56, charWidth = 1): StageLayout {
  const ordinals = ordinalsOf(who);
  const count = ordinals.length;
  const narrow = box.width < 520;
  const scale = base > 64 ? base / 56 : 1;
  const preferredRadius = memberRadius(count, box, base, narrow);
  const params = { box, base, scale, charWidth, narrow };
  const minRadius = MIN_LABEL_RADIUS * scale;
  const layoutWithLabelsBelow = (mayHide: boolean) => {
    for (let radius = preferredRadius; radius >= minRadius; radius -= 2) {
      for (const units of arrangements(count, narrow)) {
        const layout = placeMembers({ ...params, messages: 'hanging' }, ordinals, units, radius);
        if (isClear(layout) && (mayHide || hiddenLinks(layout) === 0)) return layout;
      }
    }
    return undefined;
  };
  const below = layoutWithLabelsBelow(false);
  // On a short stage, members can be larger with their labels at the side.
  const beside =
    below !== undefined && below.radius > preferredRadius * 0.75
      ? undefined
      : layoutWithSideLabels(params, ordinals, preferredRadius, MIN_TERM_TEXT_RADIUS * scale);
  const best = beside === undefined || (below !== undefined && below.radius >= beside.radius) ? below : beside;
  return withCallPaths(
    best ??
      layoutWithLabelsBelow(true) ??
      layoutWithCaptions(params, ordinals, preferredRadius) ??
      placeMembers({ ...params, messages: 'caption beside' }, ordinals, ellipseArrangement(count), MIN_RADIUS),
  );
}

/** A layout with labels at the side, for a stage too short for labels below. Undefined if the stage is also too narrow. */
function layoutWithSideLabels(
  params: LayoutParams,
  ordinals: readonly number[],
  preferredRadius: number,
  minRadius: number,
): BaseLayout | undefined {
  const rectsOf = (layout: BaseLayout, place: MemberPosition) => [labelRect(layout, place), tallyRect(layout, place)] as const;
  return uprightOrRotated(ordinals.length, params.narrow, (units, above) => {
    for (let radius = preferredRadius; radius >= Math.max(minRadius, above); radius -= 2) {
      for (const unit of units) {
        const found = chooseLabelSides(
          placeMembers({ ...params, messages: 'beside' }, ordinals, unit, radius),
          LABEL_PLACEMENTS,
          rectsOf,
          0,
        );
        if (found.faults === 0) return found;
      }
    }
    return undefined;
  })?.layout;
}

/** A layout with captions: the largest one without overlaps or hidden links, or else the one with the fewest. */
function layoutWithCaptions(params: LayoutParams, ordinals: readonly number[], preferredRadius: number): BaseLayout | undefined {
  const rectsOf = (layout: BaseLayout, place: MemberPosition) => [captionRect(layout, place)] as const;
  return uprightOrRotated(ordinals.length, params.narrow, (units, above) => {
    let best: Candidate | undefined;
    for (
      let radius = Math.min(preferredRadius, MAX_CAPTION_RADIUS * params.scale);
      radius >= Math.max(MIN_RADIUS, above);
      radius--
    ) {
      for (const messages of ['caption beside', 'caption below', 'caption anywhere'] as const) {
        for (const unit of units) {
          const maxFaults = best === undefined ? Number.POSITIVE_INFINITY : best.faults - 1;
          const found = chooseLabelSides(
            placeMembers({ ...params, messages }, ordinals, unit, radius),
            CAPTION_PLACEMENTS,
            rectsOf,
            maxFaults,
          );
          if (found.faults === 0) return found;
          if (best === undefined || found.faults < best.faults) best = found;
        }
      }
    }
    return best;
  })?.layout;
}

type Candidate = ReturnType<typeof chooseLabelSides>;

/**
 * Rotating the polygon so that an edge is on top suits a short stage but moves every member, so it is chosen only for a large gain.
 */
function uprightOrRotated(
  count: number,
  narrow: boolean,
  find: (units: readonly Arrangement[], above: number) => Candidate | undefined,
): Candidate | undefined {
  const upright = find(smallArrangements(count, narrow), 0);
  const rotated = find([ellipseArrangement(count, 0.5)], upright?.faults === 0 ? upright.layout.radius * 1.3 : 0);
  if (upright === undefined || rotated === undefined) return upright ?? rotated;
  const isBetter =
    rotated.faults === upright.faults ? rotated.layout.radius > upright.layout.radius * 1.3 : rotated.faults < upright.faults;
  return isBetter ? rotated : upright;
}

type LayoutParams = Pick<BaseLayout, 'box' | 'scale' | 'charWidth' | 'narrow'> & { readonly base: number };

/** The kind and position of the members' text, which decides the stage's margins. */
type TextPlacement = 'hanging' | 'beside' | 'caption beside' | 'caption below' | 'caption anywhere';

/** Distances from the edges of the stage to the outermost member centres, px. */
function margins(messages: TextPlacement, { scale, charWidth, narrow }: LayoutParams, radius: number, outer: number) {
  const caption = captionSize({ scale, charWidth });
  const rising = Math.max(radius * 1.48 + 8, BESIDE_LABEL * scale - radius * 0.2 + 4);
  switch (messages) {
    case 'hanging':
      return {
        side: Math.max(outer + 6, (MINI_LOG.total / 2) * scale + 6) + (narrow ? 0 : 22),
        top: rising,
        bottom: radius + (BELOW_LABEL + ROLE_LINE + MINI_LOG.height + VALUE_LINE + 13) * scale,
      };
    case 'beside':
      // A candidate's vote tally is below its ring.
      return { side: outer + (MINI_LOG.total + 22) * scale, top: rising, bottom: radius + 26 * scale };
    case 'caption beside':
      return { side: outer + caption.width + 6, top: radius + 18, bottom: radius + 10 };
    case 'caption anywhere':
      return { side: outer + 6, top: radius + 18, bottom: radius + 10 };
    case 'caption below':
      return { side: Math.max(outer + 6, caption.width / 2 + 3), top: radius + 18, bottom: outer + caption.height + 2 };
  }
}

function placeMembers(
  { messages, ...params }: LayoutParams & { readonly messages: TextPlacement },
  ordinals: readonly number[],
  units: Arrangement,
  radius: number,
): BaseLayout {
  const { box, base, scale, charWidth, narrow } = params;
  const small = messages.startsWith('caption');
  const outer = radius + Math.max(5, radius * 0.15);
  const gap = outer + Math.max(5, radius * 0.16);
  const { side, top, bottom } = margins(messages, params, radius, outer);
  // Spread any further, the members no longer look like one cluster, so large stages get margins instead.
  const freeWidth = Math.min(Math.max(1, box.width - 2 * side), base * 18);
  const freeHeight = Math.min(Math.max(1, box.height - top - bottom), base * 11);
  const left = (box.width - freeWidth) / 2;
  const upper = top + (box.height - top - bottom - freeHeight) * 0.4;
  const prompt = { x: Math.round(box.width / 2), y: box.height };
  const glyph = Math.max(18, Math.min(32 * scale, Math.round(radius * 0.57)));
  const members = units.map(
    ([x, y], i): MemberPosition => ({
      ordinal: ordinals[i] ?? i + 1,
      x: Math.round(left + x * freeWidth),
      y: Math.round(upper + y * freeHeight),
      side: i === 0 && ordinals.length !== 2 ? 'right' : 'below',
      isLevel: false,
    }),
  );
  return { box, radius, outer, gap, small, scale, charWidth, glyph, members, prompt, narrow };
}

/** Minimum visible length of a link, in member radii. */
const MIN_LINK_LENGTH = 0.7;

/** Whether every member is inside the box and no label overlaps another member's ring or label. */
function isClear(layout: BaseLayout): boolean {
  const { members, radius, outer, box, narrow } = layout;
  // On a phone a role name may touch the timer ring, which is better than losing the mini logs.
  const clear = narrow ? radius : outer;
  const labels = members.map((place) => footprint(layout, place).slice(1));
  const isInside = ({ x, y, width, height }: Rect) => x >= 0 && y >= 0 && x + width <= box.width && y + height <= box.height;
  return members.every((place, i) => {
    const own = labels[i] ?? [];
    if (!footprint(layout, place).every(isInside)) return false;
    return members.every((other, j) => {
      if (other === place) return true;
      const theirs = labels[j] ?? [];
      return (
        Math.hypot(place.x - other.x, place.y - other.y) > 2 * outer + MIN_LINK_LENGTH * radius &&
        own.every((label) => distanceTo(label, other) >= clear && !theirs.some((rect) => rectsOverlap(label, rect)))
      );
    });
  });
}

function withCallPaths(layout: BaseLayout): StageLayout {
  const { members, prompt, gap, outer, glyph } = layout;
  const labels = members.flatMap((place) => footprint(layout, place).slice(1));
  const callPaths = members.map((place) =>
    avoidLabels(callCurve(place, members, prompt, gap + glyph * 0.5, outer + glyph * 0.75), place, labels, layout),
  );
  return { ...layout, callPaths };
}

/** Moves the end of a call path around the member, by the smallest angle at which a waiting request covers no label. */
function avoidLabels(
  curve: Curve,
  place: MemberPosition,
  labels: readonly Rect[],
  { members, outer, glyph, box }: BaseLayout,
): Curve {
  const stop = Math.hypot(curve.to.x - place.x, curve.to.y - place.y);
  const ahead = Math.atan2(curve.to.y - place.y, curve.to.x - place.x);
  for (let turn = 0; turn <= 24; turn++) {
    for (const side of turn === 0 ? [0] : [1, -1]) {
      const angle = ahead + (side * turn * Math.PI) / 24;
      const to = { x: place.x + stop * Math.cos(angle), y: place.y + stop * Math.sin(angle) };
      const request = { x: to.x - glyph / 2, y: to.y - glyph / 2, width: glyph, height: glyph };
      const isInside = request.x >= 0 && request.y >= 0 && to.x + glyph / 2 <= box.width && to.y + glyph / 2 <= box.height;
      const isFree = members.every((other) => other === place || distanceTo(request, other) >= outer);
      if (isInside && isFree && !labels.some((label) => rectsOverlap(label, request))) return { ...curve, to };
    }
  }
  return curve;
}

/**
 * Interpolates between the layouts before and after a membership change; `share` is 0 … 1. New members start at their final
 * position.
 */
export function interpolateLayout(from: StageLayout, to: StageLayout, share: number): StageLayout {
  const mix = (a: number, b: number) => a + (b - a) * share;
  return withCallPaths({
    ...to,
    radius: mix(from.radius, to.radius),
    outer: mix(from.outer, to.outer),
    gap: mix(from.gap, to.gap),
    glyph: Math.round(mix(from.glyph, to.glyph)),
    members: to.members.map((place) => {
      const before = from.members.find((other) => other.ordinal === place.ordinal);
      return before === undefined ? place : { ...place, x: mix(before.x, place.x), y: mix(before.y, place.y) };
    }),
  });
}

function ordinalsOf(who: number | readonly number[]): readonly number[] {
  return typeof who === 'number' ? Array.from({ length: who }, (_, i) => i + 1) : who;
}

/**
 * The path of client calls to a member: straight if possible, otherwise the flattest curve that stays `clear` px from every other
 * centre.
 *
 * @param stop distance from the member's centre at which the path ends, px
 */
function callCurve(place: MemberPosition, members: readonly MemberPosition[], prompt: Point, stop: number, clear: number): Curve {
  const from = { x: prompt.x, y: prompt.y - 2 };
  const middle = { x: (from.x + place.x) / 2, y: (from.y + place.y) / 2 };
  const length = Math.max(1, Math.hypot(place.x - from.x, place.y - from.y));
  const nx = (place.y - from.y) / length;
  const ny = -(place.x - from.x) / length;
  let best: { readonly curve: Curve; readonly room: number } | undefined;
  for (let bend = 0; bend <= 12; bend++) {
    for (const side of bend === 0 ? [0] : [1, -1]) {
      const by = side * bend * 0.07 * length;
      const control = { x: middle.x + nx * by, y: middle.y + ny * by };
      const end = Math.max(1, Math.hypot(place.x - control.x, place.y - control.y));
      const to = { x: place.x + ((control.x - place.x) / end) * stop, y: place.y + ((control.y - place.y) / end) * stop };
      const curve = { from, control, to };
      let clearance = Number.POSITIVE_INFINITY;
      for (let step = 1; step < 20; step++) {
        const at = onCurve(curve, step / 20);
        // Staying inside the stage has priority.
        if (at.y > prompt.y || at.x < 0 || at.x > 2 * prompt.x) clearance = -1;
        for (const other of members) {
          if (other !== place) clearance = Math.min(clearance, Math.hypot(at.x - other.x, at.y - other.y));
        }
      }
      if (clearance >= clear) return curve;
      if (best === undefined || clearance > best.room) best = { curve, room: clearance };
    }
  }
  return best?.curve ?? { from, control: middle, to: middle };
}

function memberRadius(count: number, box: Box, base: number, narrow: boolean): number {
  if (narrow) {
    const phone = Math.min(base, 42);
    return count <= 5 ? phone : count <= 7 ? Math.round(phone * 0.7) : Math.round(phone * 0.36);
  }
  if (count > 7) return Math.round((base * 26) / 56);
  if (count > 6) return Math.round((base * 34) / 56);
  if (count > 5) return Math.round((base * 42) / 56);
  return Math.round(Math.min(Math.max(box.height / 7.5, base * 0.82), base * 1.07));
}

/** The position of a member. Throws for an ordinal that is not in the layout. */
export function positionOf(layout: StageLayout, ordinal: number): MemberPosition {
  const place = layout.members.find((each) => each.ordinal === ordinal);
  if (place === undefined) throw new Error(`no member ${ordinal} on a stage of ${layout.members.length}`);
  return place;
}

export function isPlaced(layout: StageLayout, ordinal: number): boolean {
  return layout.members.some((each) => each.ordinal === ordinal);
}

/** The line between two members, from ring to ring. */
export function linkSegment(layout: StageLayout, a: number, b: number): Segment {
  const p = positionOf(layout, a);
  const q = positionOf(layout, b);
  const length = Math.max(1, Math.hypot(q.x - p.x, q.y - p.y));
  const gap = Math.min(layout.gap, length / 2 - 1);
  const ux = (q.x - p.x) / length;
  const uy = (q.y - p.y) / length;
  return { from: { x: p.x + ux * gap, y: p.y + uy * gap }, to: { x: q.x - ux * gap, y: q.y - uy * gap } };
}

/** The link nearest to a point. Resolves clicks where the hit areas of several links overlap. */
export function nearestLink(layout: StageLayout, point: Point): readonly [number, number] | undefined {
  let best: readonly [number, number] | undefined;
  let bestDistance = Number.POSITIVE_INFINITY;
  for (const [a, b] of memberPairs(placedOrdinals(layout))) {
    const on = nearestOn(linkSegment(layout, a, b), point);
    const distance = Math.hypot(on.x - point.x, on.y - point.y);
    if (distance >= bestDistance) continue;
    best = [a, b];
    bestDistance = distance;
  }
  return best;
}

/** Every unordered pair of members, lower ordinal first. @param who see {@link layoutStage} */
export function memberPairs(who: number | readonly number[]): readonly (readonly [number, number])[] {
  const ordinals = ordinalsOf(who);
  return ordinals.flatMap((a, i) => ordinals.slice(i + 1).map((b): readonly [number, number] => [a, b]));
}

/** Ordinals of the members in the layout, ascending. */
export function placedOrdinals(layout: StageLayout): readonly number[] {
  return layout.members.map((place) => place.ordinal);
}
