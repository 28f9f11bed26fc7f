/** Types for the member positions and sizes that `ring.ts` computes. */
import type { Box, Point, Rect } from './primitives.ts';

export interface MemberPosition {
  readonly ordinal: number;
  /** Centre. */
  readonly x: number;
  readonly y: number;
  /** The space reserved for its label, relative to the centre. Undefined on a stage too small for any text outside the members. */
  readonly label: Rect | undefined;
}

/** Sizes shared by all members. Lengths are px. */
export interface MemberSizes {
  /** Radius of every member's disc or ring. */
  readonly radius: number;
  /** Radius of the outer ring: the election timer, or a leader's arcs. */
  readonly outer: number;
  /** Distance from a member's centre to the start of its links, which is also the radius of its click target. */
  readonly gap: number;
  /** A member has no timer ring, and its term does not fit inside it. */
  readonly small: boolean;
  /** Labels have a role, a mini log and a value. Otherwise they are captions with the role only. */
  readonly hasMiniLogs: boolean;
  /** Scale of labels: 1, or more in presentation mode. */
  readonly scale: number;
  /** Side length of a message glyph. */
  readonly glyph: number;
}

export interface RingLayout extends MemberSizes {
  readonly box: Box;
  /** Ascending by ordinal, clockwise from the top; excludes removed members. */
  readonly members: readonly MemberPosition[];
  /** Where client requests start: the middle of the bottom edge. */
  readonly prompt: Point;
}
