/**
 * Selectors for a frame's links: which are cut, in which direction, and whether by a partition. Only `sim` knows the table's
 * layout.
 */
import {
  connectedComponents,
  hasLink,
  isCut as isCutIn,
  isLinked as isLinkedIn,
  type Links,
  linksAmong,
  linkTable,
} from '../../sim/index.ts';
import type { Frame, WallFrame } from './frame.ts';
import { presentOrdinals } from './membership.ts';

/** Whether messages from one member to another are lost. */
export function isCut(frame: Pick<Frame, 'cut'>, from: number, to: number): boolean {
  return isCutIn(frame.cut, from, to);
}

/** Messages between the two get through in both directions. */
export function isLinked(frame: Frame, a: number, b: number): boolean {
  return isLinkedIn(frame.cut, a, b);
}

export function cutLinksAmong(cut: Frame['cut'], members: readonly number[]): Links {
  return linksAmong(members).filter((link) => isCutIn(cut, ...link));
}

/** Of a link between a < b: messages from a to b are lost (`forward`), from b to a (`backward`), or both. */
export type CutState = 'none' | 'both' | 'forward' | 'backward';

export function cutState(frame: Pick<Frame, 'cut'>, a: number, b: number): CutState {
  const forward = isCut(frame, a, b);
  const backward = isCut(frame, b, a);
  if (forward) return backward ? 'both' : 'forward';
  return backward ? 'backward' : 'none';
}

/** Number of links between displayed members that are cut in at least one direction. */
export function cutPairs(frame: Frame): number {
  const present = presentOrdinals(frame);
  return present.reduce((sum, a) => sum + present.filter((b) => b > a && !isLinked(frame, a, b)).length, 0);
}

/** Whether a partition cuts the link. Its wall is drawn anyway, so the link needs no cut marker of its own. */
export function isWalled(frame: { readonly walls: readonly Pick<WallFrame, 'links'>[] }, a: number, b: number): boolean {
  return frame.walls.some(({ links }) => hasLink(links, a, b) || hasLink(links, b, a));
}

/** The groups that cutting these links would make of a whole network. */
export function groupsAcross(links: Links, members: readonly number[]): readonly (readonly number[])[] {
  const cut = linkTable((from, to) => hasLink(links, from, to) && hasLink(links, to, from));
  return connectedComponents(cut, members);
}

export type Sides = readonly [readonly number[], readonly number[]];

/** Undefined unless the members form two groups, and exactly the links between those are cut. */
export function cleanSides(cut: Frame['cut'], members: readonly number[]): Sides | undefined {
  const [one, other, third] = connectedComponents(cut, members);
  if (one === undefined || other === undefined || third !== undefined) return undefined;
  const isAcross = (a: number, b: number): boolean => one.includes(a) !== one.includes(b);
  const isClean = linksAmong(members).every((link) => isCutIn(cut, ...link) === isAcross(...link));
  return isClean ? [one, other] : undefined;
}

/** The two sides that a wall would make of a whole network. */
export function sidesOfWall(ordinals: readonly number[], wall: Pick<WallFrame, 'links'>): Sides | undefined {
  const cut = linkTable((from, to) => isWalled({ walls: [wall] }, from, to));
  return cleanSides(cut, ordinals);
}
