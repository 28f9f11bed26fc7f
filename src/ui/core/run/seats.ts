/** The seats on the ring that let straight walls separate the groups of a partition. Pure. */
import { type Frame, type Groups, groupsAcross, networkOf, type Sides, type WallFrame } from '../../../view/index.ts';

export type Partitions = readonly Pick<WallFrame, 'links'>[];

/** The partitions that were each made by one action. Cutting or healing a single link is none, so it moves nobody. */
export function partitionsOf({ walls, faults }: Frame): Partitions {
  return [...walls, ...faults.cuts].flatMap(({ originalLinks }) => (originalLinks === undefined ? [] : { links: originalLinks }));
}

/** The sides between which a member can be moved. With more groups there is no single other side. */
export function movableSides(frame: Frame): Sides | undefined {
  const shape = networkOf(frame);
  const [one, other, third] = shape.type === 'groups' ? shape.groups : [];
  return third === undefined ? one && other && [one, other] : undefined;
}

/** Moving such a member would end the partition. */
export function isAlone(sides: Sides, member: number): boolean {
  return sides.some((side) => side.length === 1 && side[0] === member);
}

/** Up to this many members, a wall fits around any one of them. */
const MAX_ROOMY_RING = 5;

interface Seating {
  /** The ordinals, clockwise from the top. */
  readonly seats: readonly number[];
  /** The neighbours on one side of the first wall, which needs room between the members. Empty if the ring stays regular. */
  readonly side: readonly number[];
}

/**
 * Each partition moves members only if two groups would otherwise alternate or lack room, so a line drawn across the ring moves
 * nobody.
 *
 * @param ordinals ascending
 */
export function seatingOf(ordinals: readonly number[], partitions: Partitions): Seating {
  const steps = partitions.map((_, i) => {
    const links = partitions.slice(0, i + 1).flatMap((partition) => partition.links);
    return groupsAcross(links, ordinals);
  });
  // On a crowded ring, a member that sits within another group has no room for a wall. No drawn line makes three groups.
  const [first = []] = steps;
  const isCrowded = ordinals.length > MAX_ROOMY_RING && first.length > 2 && first.some((group) => countArcs(ordinals, group) > 1);
  const seats = steps.reduce(seatedApart, isCrowded ? first.flat() : ordinals);
  // Members that sit within another group have walls on several sides, and a wider gap for one wall would narrow the others.
  const isNested = steps.at(-1)?.some((group) => countArcs(seats, group) > 1);
  if (isNested && ordinals.length <= MAX_ROOMY_RING) return { seats, side: [] };
  const candidates = steps.flatMap((groups) => (groups.length > 2 ? groups.toSorted((a, b) => b.length - a.length) : groups));
  return { seats, side: candidates.find((group) => countArcs(seats, group) === 1) ?? [] };
}

function seatedApart(seats: readonly number[], groups: Groups): readonly number[] {
  const alternate = (one: readonly number[], other: readonly number[]): boolean => {
    const both = seats.filter((member) => one.includes(member) || other.includes(member));
    return countArcs(both, one) > 1;
  };
  if (!groups.some((one) => groups.some((other) => alternate(one, other)))) return seats;
  if (groups.length === 2) return withSideTogether(seats, groups[0] ?? []);
  return [...new Set(seats.flatMap((member) => groups.find((group) => group.includes(member)) ?? []))];
}

/** The number of runs of neighbours that a group has on the ring; 0 if it fills the ring. */
export function countArcs(seats: readonly number[], group: readonly number[]): number {
  return seats.filter((member, i) => group.includes(member) && !group.includes(seats.at(i - 1) ?? 0)).length;
}

/**
 * The side takes the adjacent seats on which most of its members already are, and the rest swap. No seating moves fewer members.
 */
function withSideTogether(ordinals: readonly number[], side: readonly number[]): readonly number[] {
  const arcs = ordinals.map((_, first) => [...ordinals, ...ordinals].slice(first, first + side.length));
  const strangersIn = (arc: readonly number[]) => arc.filter((member) => !side.includes(member));
  const [arc = []] = arcs.toSorted((a, b) => strangersIn(a).length - strangersIn(b).length);
  const movers = [...strangersIn(arc), ...side.filter((member) => !arc.includes(member))];
  return ordinals.map((member) => movers.toReversed()[movers.indexOf(member)] ?? member);
}

/** Whether one group sits further right than another, on average. */
export function sitsRightOf(seats: readonly number[], one: readonly number[], other: readonly number[]): boolean {
  // Two members are side by side.
  const xOf = (seat: number) => (seats.length < 3 ? seat : Math.sin((2 * Math.PI * seat) / seats.length));
  const middleOf = (group: readonly number[]) => group.reduce((sum, member) => sum + xOf(seats.indexOf(member)), 0) / group.length;
  return middleOf(one) > middleOf(other) + 1e-6;
}
