/** The two sides of a partition: which members the Partition button cuts off, and which member a console connects to on each. */
import {
  type Frame,
  hasQuorum,
  highestTermLeader,
  type Island,
  isPresent,
  type NetworkShape,
  networkOf,
  presentOrdinals,
} from '../../../view/index.ts';
import type { Site } from '../../../workers/index.ts';
import { partitionsOf, seatingOf, sitsRightOf } from './seats.ts';

/** Whom Partition cuts off: the leader's site, which may be the majority. Without a second site, the leader's minority. */
export function leaderSideOf(frame: Frame, sites: readonly Site[]): readonly number[] {
  const minority = minorityOf(frame);
  const siteOf = (ordinal = 1) => sites[ordinal - 1]?.number;
  const present = presentOrdinals(frame);
  const site = present.filter((ordinal) => siteOf(ordinal) === siteOf(minority[0]));
  return site.length < present.length ? site : minority;
}

/** The leader and its next neighbours on the ring: fewer than half of the members, and no more than the others can spare. */
export function minorityOf(frame: Frame): readonly number[] {
  const present = frame.members.filter(isPresent);
  const first = Math.max(
    0,
    present.findIndex(({ ordinal }) => ordinal === highestTermLeader(frame)?.ordinal),
  );
  const ring = [...present.slice(first), ...present.slice(0, first)];
  const runningAfter = (size: number) => ring.slice(size).filter(({ health }) => health === 'up');
  let size = 1;
  while (2 * (size + 1) < ring.length && hasQuorum(frame.config, runningAfter(size + 1))) size++;
  return ring.slice(0, size).map(({ ordinal }) => ordinal);
}

/** The islands that the page names by letters. A member whose links work one way is an island too, but the network is not split. */
export function namedIslands<Group>({ islands }: { readonly islands: readonly Group[] }, shape: NetworkShape): readonly Group[] {
  return islands.length < (shape.type === 'oneWay' ? 3 : 2) ? [] : islands;
}

/** The group of a running member. Undefined unless the cluster is partitioned. */
export function sideOf(frame: Frame, member: number): Island | undefined {
  return namedIslands(frame, networkOf(frame)).find(({ members }) => members.includes(member));
}

/** False unless the cluster is partitioned. */
export function isOnSameSide(frame: Frame, a: number, b: number): boolean {
  return sideOf(frame, a)?.members.includes(b) === true;
}

/** A group without a quorum, preferably a leader's, and another one, preferably with a quorum. Undefined: there is no partition. */
export function opposingSides(frame: Frame): readonly [Island, Island] | undefined {
  const islands = namedIslands(frame, networkOf(frame));
  const minorities = islands.filter(({ hasQuorum }) => !hasQuorum);
  const first = minorities.find(({ leader }) => leader !== 0) ?? minorities[0];
  const others = islands.filter((island) => island !== first);
  const second = others.find(({ hasQuorum }) => hasQuorum) ?? others[0];
  return first && second && [first, second];
}

/** Whether the first of the opposing sides is the right one on the stage. */
export function isFirstSideRight(frame: Frame): boolean {
  const sides = opposingSides(frame);
  return (
    sides !== undefined &&
    sitsRightOf(seatingOf(presentOrdinals(frame), partitionsOf(frame)).seats, sides[0].members, sides[1].members)
  );
}

/** The group's leader, or else its first member. */
export function endpointOn({ leader, members }: Island): number {
  return leader !== 0 ? leader : (members[0] ?? 1);
}

/** Whether the member's side has a quorum but has yet to give it a leader. A write that it forwards to the old one is lost. */
export function awaitsElection(frame: Frame, member: number): boolean {
  const side = sideOf(frame, member);
  return side?.hasQuorum === true && !side.members.includes(frame.members[member - 1]?.leader ?? 0);
}
