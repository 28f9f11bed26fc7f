/** Types for the member positions and sizes that `ring.ts` computes. */
import type { Box } from './primitives.ts';

export interface MemberPosition {
  readonly ordinal: number;
  /** Centre. */
  readonly x: number;
  readonly y: number;
}

/**
 * The places around a member: its role on top, and its value below. `narrow` is narrower and has smaller type, `tight` is narrower
 * still and has a single line for the role, `tiny` shortens both, `role` has no value, `wideRole` is the same with room for a term
 * beside the role, and `none` has only the crown.
 */
export type LabelDetail = 'value' | 'narrow' | 'tight' | 'tiny' | 'wideRole' | 'role' | 'none';

/** `indexRow` has an index above each cell. `lastIndex` has only that of the member's last entry, beside the cells. */
export type MiniLogForm = 'indexRow' | 'lastIndex';

/** Sizes shared by all members. Lengths are px. */
export interface MemberSizes {
  /** Radius of every member's disc or ring. */
  readonly radius: number;
  /** Radius of the outer ring: the election timer, or a leader's arcs. */
  readonly outer: number;
  /** Distance from a member's centre to the start of its links, which is also the radius of its click target. */
  readonly gap: number;
  /** A member has no timer ring. */
  readonly small: boolean;
  readonly detail: LabelDetail;
  /** The end of its log, which stands between a member and its value; undefined if it has none. */
  readonly miniLog: MiniLogForm | undefined;
  /** Of values, cards and the labels of links and walls. */
  readonly fontSize: number;
  /** Of roles, and of cards that are short of room. */
  readonly smallFontSize: number;
  /** No text is smaller. */
  readonly minFontSize: number;
  /** Scale of labels: that of the page, or more in presentation mode and in an enlarged picture. */
  readonly scale: number;
  /** Side length of a message glyph. */
  readonly glyph: number;
}

export interface RingLayout extends MemberSizes {
  readonly box: Box;
  /** Clockwise from the top; excludes removed members. */
  readonly members: readonly MemberPosition[];
  /** The members that have a wider gap to the others, to make room for a wall. */
  readonly apart?: readonly number[];
  /** Whether values are drawn, and the members that are down. Lines end at their labels, but no member moves for them. */
  readonly hasValues?: boolean;
  readonly down?: readonly number[];
}
