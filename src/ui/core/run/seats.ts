/** The seats on the ring that let a straight line separate the two sides of a wall. Pure. */
import { type Frame, presentOrdinals, type Sides, sidesOfWall, type WallFrame } from '../../../view/index.ts';

type Walls = readonly Pick<WallFrame, 'links'>[];

/** The sides between which a member can be moved. With several walls there is no single other side. */
export function movableSides(frame: Frame): Sides | undefined {
  const [wall, another] = frame.walls;
  return wall === undefined || another !== undefined ? undefined : sidesOfWall(presentOrdinals(frame), wall);
}

/** Moving such a member would end the partition. */
export function isAlone(sides: Sides, member: number): boolean {
  return sides.some((side) => side.length === 1 && side[0] === member);
}

interface Seating {
  /** The ordinals, clockwise from the top. */
  readonly seats: readonly number[];
  /** One side of the partition, whose members are neighbours. Empty without a partition in two. */
  readonly side: readonly number[];
}

/**
 * The oldest partition in two decides, so that a line drawn across it moves nobody. One of its sides takes the adjacent seats on
 * which most of its members already are, and its other members swap with the occupants. No seating moves fewer members.
 *
 * @param ordinals ascending
 */
export function seatingOf(ordinals: readonly number[], walls: Walls): Seating {
  const [side = []] = walls.map((wall) => sidesOfWall(ordinals, wall)).find((sides) => sides !== undefined) ?? [];
  const arcs = ordinals.map((_, first) => [...ordinals, ...ordinals].slice(first, first + side.length));
  const strangersIn = (arc: readonly number[]) => arc.filter((member) => !side.includes(member));
  const [arc = []] = arcs.toSorted((a, b) => strangersIn(a).length - strangersIn(b).length);
  const movers = [...strangersIn(arc), ...side.filter((member) => !arc.includes(member))];
  return { seats: ordinals.map((member) => movers.toReversed()[movers.indexOf(member)] ?? member), side };
}

/** Whether one group sits further right than another, on average. */
export function sitsRightOf(seats: readonly number[], one: readonly number[], other: readonly number[]): boolean {
  // Two members are side by side.
  const xOf = (seat: number) => (seats.length < 3 ? seat : Math.sin((2 * Math.PI * seat) / seats.length));
  const middleOf = (group: readonly number[]) => group.reduce((sum, member) => sum + xOf(seats.indexOf(member)), 0) / group.length;
  return middleOf(one) > middleOf(other) + 1e-6;
}
