/** Types for the member positions and sizes that `ring.ts` computes. */
import type { Box, Rect } from './primitives.ts';

export interface MemberPosition {
  readonly ordinal: number;
  /** Centre. */
  readonly x: number;
  readonly y: number;
  /** The space reserved for its label, relative to the centre. Undefined on a stage too small for any text outside the members. */
  readonly label: Rect | undefined;
}

/**
 * The detail levels of member labels. `full`: a role, a value, a client and a mini log. `role` has no mini log, and `narrow` is also
 * narrower. In `client`, a member with a client has its role in the row of its value. The other levels are for boxes smaller than a
 * phone's: `value` has no client, and is narrower still if the term is inside the member;
 * `term` has only the row of the role and term. `revision` is for members beside the Store
 * that are too small to have it inside. A candidate's votes take a line from the client, so that the label keeps its size.
 */
const LABEL_DETAILS = ['full', 'role', 'narrow', 'client', 'value', 'term', 'revision', 'none'] as const;
export type LabelDetail = (typeof LABEL_DETAILS)[number];

/** The levels below one that still have a value and a client, in descending order. */
export function lesserDetails(detail: LabelDetail): readonly LabelDetail[] {
  return LABEL_DETAILS.slice(LABEL_DETAILS.indexOf(detail) + 1, LABEL_DETAILS.indexOf('value'));
}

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
  /** Lines that a label reserves for clients, if its detail has any. 0 if the clients are listed below the members. */
  readonly clientLines: number;
  /** Of all labels. */
  readonly fontSize: number;
  /** Scale of labels: 1, or more in presentation mode. */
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
}
