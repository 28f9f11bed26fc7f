/**
 * Places the labels of walls, islands and faults. Callers pass them in order of priority, and each gets its first free position.
 */
import type { RingLayout } from './layoutTypes.ts';
import { coversMember, crownAndTextRect } from './memberBounds.ts';
import { centreOf, crossing, grow, type Point, type Rect, rectCrossesSegment, rectsOverlap, type Segment } from './primitives.ts';

export interface Obstacles {
  readonly ring: RingLayout;
  readonly links: readonly Segment[];
  readonly walls: readonly Segment[];
  readonly labels: readonly Rect[];
}

export interface Label<Position extends Rect> {
  /** In order of preference. They may differ in size, for shorter forms of the label. */
  readonly candidates: Iterable<Position>;
  /** No wall may run between the label and this point. */
  readonly owner?: Point | undefined;
  /** It has a background, so it may lie on links. */
  readonly isOpaque?: boolean;
}

/** Minimum distances of a label from the edges of the box and from other labels, px. */
export const EDGE = { x: 8, y: 2 } as const;
const SPACING = 3;
/** The same from the middle of a wall, at scale 1. */
export const WALL_CLEARANCE = 5;

/** Returns a function that places a label, which is an obstacle from then on. It returns undefined if the label must be dropped. */
export function createPlacer({ ring, links, walls, labels }: Obstacles) {
  const placed = [...labels, ...ring.members.map((member) => crownAndTextRect(ring, member))];
  const { glyph, scale } = ring;
  const isFree = (rect: Rect, { owner, isOpaque = false }: Label<Rect>) => {
    const withMessages = grow(rect, glyph * 0.4);
    return (
      isClear(ring, placed, rect) &&
      !walls.some((wall) => isObstructed(rect, owner, wall, WALL_CLEARANCE * scale)) &&
      (isOpaque || !links.some((link) => rectCrossesSegment(withMessages, link)))
    );
  };
  return <Position extends Rect>(label: Label<Position>): Position | undefined => {
    for (const candidate of label.candidates) {
      if (!isFree(candidate, label)) continue;
      placed.push(candidate);
      return candidate;
    }
    return undefined;
  };
}

/** Whether a label lies within the box, and clear of the members and of other labels. */
export function isClear(ring: RingLayout, labels: readonly Rect[], rect: Rect): boolean {
  const { box, members } = ring;
  if (Math.min(rect.x, box.width - rect.x - rect.width) < EDGE.x) return false;
  if (Math.min(rect.y, box.height - rect.y - rect.height) < EDGE.y) return false;
  const spaced = grow(rect, SPACING);
  return !labels.some((other) => rectsOverlap(spaced, other)) && !members.some((member) => coversMember(ring, member, rect));
}

/** Whether a wall comes within `clearance` px of a label, or runs between it and its owner. */
export function isObstructed(rect: Rect, owner: Point | undefined, wall: Segment, clearance: number): boolean {
  return (
    rectCrossesSegment(grow(rect, clearance), wall) ||
    (owner !== undefined && crossing({ from: owner, to: centreOf(rect) }, wall) !== undefined)
  );
}

/** The corner of the button that maximizes the stage. */
export function maximizeButtonRect({ box }: RingLayout): Rect {
  return { x: box.width - 36, y: 0, width: 36, height: 36 };
}
