/**
 * Reachability between members, and what follows from it: which members can lead, and how many more may fail. All text about
 * reachability is based on this file. Only direct links count, because Raft does not relay messages.
 */
import { isCut, isLinked } from '../../sim/index.ts';
import type { Frame, MemberFrame } from './frame.ts';
import { hasNewerLog, topLeader } from './lookup.ts';
import { hasQuorum } from './quorum.ts';

/** The part of a frame that determines reachability. */
export type Topology = Pick<Frame, 'members' | 'cut' | 'config'>;

/** Both are running, and messages from `from` arrive at `member`. */
export function hears(topology: Topology, member: MemberFrame, from: MemberFrame): boolean {
  return member.health === 'up' && from.health === 'up' && !isCut(topology.cut, from.ordinal, member.ordinal);
}

/** Both are running and hear each other. A running member reaches itself. */
export function reaches(topology: Topology, one: MemberFrame, other: MemberFrame): boolean {
  return one.health === 'up' && other.health === 'up' && (one === other || isLinked(topology.cut, one.ordinal, other.ordinal));
}

/** Ordinals of the members that this one reaches, including itself and learners. */
export function reachOf(topology: Topology, member: MemberFrame): readonly number[] {
  return topology.members.filter((other) => reaches(topology, member, other)).map((other) => other.ordinal);
}

/** Number of voters that a member reaches, including itself if it is a voter. */
export function votersReached(topology: Topology, member: MemberFrame): number {
  return topology.members.filter((other) => other.isVoter && reaches(topology, member, other)).length;
}

/** Whether a member reaches enough voters to commit anything. */
export function reachesQuorum(topology: Topology, member: MemberFrame): boolean {
  return hasQuorum(topology.config, reachOf(topology, member));
}

/** Whether a member's messages arrive at a quorum, even if the responses do not. */
export function isHeardByQuorum(topology: Topology, member: MemberFrame): boolean {
  const hearing = topology.members.filter((other) => other === member || hears(topology, other, member));
  return hasQuorum(
    topology.config,
    hearing.map(({ ordinal }) => ordinal),
  );
}

/** Whether its links allow it to lead or be elected. A removed leader continues until the removal is committed. */
export function canLead(topology: Topology, member: MemberFrame): boolean {
  return (member.isVoter || member.role === 'leader') && reachesQuorum(topology, member);
}

/** The leader with the highest term, if it reaches a quorum and so can commit. */
export function leaderWithQuorum(topology: Topology): MemberFrame | undefined {
  const leader = topLeader(topology);
  return leader !== undefined && reachesQuorum(topology, leader) ? leader : undefined;
}

/** A cluster's remaining fault tolerance. */
export interface Tolerance {
  /** Number of running voters. */
  readonly running: number;
  /** Any this many of them may fail and one of the rest can still lead; -1 = none can lead even now. */
  readonly tolerated: number;
  /** If `tolerated` is 0, the names of the members whose loss would prevent any leader. */
  readonly critical: readonly string[];
}

export function toleranceOf(topology: Topology): Tolerance {
  const voters = topology.members.filter((member) => member.isVoter && member.health === 'up');
  const leader = topLeader(topology);
  // Each voter's possible supporters: all that it reaches if it is the leader, otherwise those without a newer log. Raft §5.4.1.
  const supporterSets = voters.map((member) =>
    voters
      .filter((other) => reaches(topology, member, other) && (member === leader || !hasNewerLog(other, member)))
      .map((other) => other.ordinal),
  );
  const survives = (lost: readonly number[]) =>
    supporterSets.some(
      (supporters, i) =>
        !lost.includes(voters[i]?.ordinal ?? 0) &&
        hasQuorum(
          topology.config,
          supporters.filter((ordinal) => !lost.includes(ordinal)),
        ),
    );
  const ordinals = voters.map((member) => member.ordinal);
  let tolerated = -1;
  while (tolerated < voters.length && subsets(ordinals, tolerated + 1).every(survives)) tolerated++;
  const critical = tolerated === 0 ? voters.filter((member) => !survives([member.ordinal])).map((member) => member.name) : [];
  return { running: voters.length, tolerated, critical };
}

/** All subsets of the given size; at most 126 for nine members. */
function subsets(of: readonly number[], size: number): readonly (readonly number[])[] {
  if (size === 0) return [[]];
  return of.flatMap((first, i) => subsets(of.slice(i + 1), size - 1).map((rest) => [first, ...rest]));
}
