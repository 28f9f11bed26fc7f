/** Types for the member positions and sizes that `layout.ts` computes. */
import type { Box, Point } from './primitives.ts';

export interface MemberPosition {
  readonly ordinal: number;
  /** Centre. */
  readonly x: number;
  readonly y: number;
  /** The side on which its label or caption lies. */
  readonly side: 'below' | 'right' | 'left' | 'above';
  /** For text at the side: vertically centred on the member, rather than raised clear of the links that leave downward. */
  readonly isLevel: boolean;
}

/** The stage's layout without the call paths. Lengths are px. */
export interface BaseLayout {
  readonly box: Box;
  /** Radius of every member's disc or ring. */
  readonly radius: number;
  /** Radius of the outer ring: the election timer, or a leader's arcs. */
  readonly outer: number;
  /** Distance from a member's centre to the start of its links. */
  readonly gap: number;
  /** Labels do not fit: a member shows only its name, hue, ring, crown and a caption with role and term. */
  readonly small: boolean;
  /** Scale of labels: 1, or more in presentation mode. */
  readonly scale: number;
  /** Character width of the page's font relative to Inter, for which all widths here are given. */
  readonly charWidth: number;
  /** Side length of a message glyph. */
  readonly glyph: number;
  /** Ascending by ordinal; excludes removed members. */
  readonly members: readonly MemberPosition[];
  /** Where client requests start: the middle of the bottom edge. */
  readonly prompt: Point;
  readonly narrow: boolean;
}
