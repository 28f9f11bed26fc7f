/** Selectors for members that lag behind the leader. */
import { catchesUp, isInFlight, modelOf, reaches } from '../availability/index.ts';
import { leaderWithQuorum } from '../facts/leader.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { matchingIndex } from '../frame/lookup.ts';
import { snapshotInFlight } from '../frame/membership.ts';
import { isRoutineTraffic } from '../frame/workload.ts';

/** A member counts as catching up from this many entries behind; fewer are normally in flight. */
const CATCH_UP_LAG = 4;

/**
 * How a lagging member catches up. Undefined if it is up to date, or if it is not certain that it does and no snapshot is on its
 * way.
 */
export function catchUp(frame: Frame, member: MemberFrame): 'snapshot' | 'log' | undefined {
  const leader = leaderWithQuorum(frame);
  if (leader === undefined || leader === member || !reaches(frame, leader, member)) return undefined;
  if (isSnapshotArriving(frame, leader, member)) return 'snapshot';
  const isFar = leader.commitIndex - matchingIndex(frame, member, leader) >= CATCH_UP_LAG;
  const method = snapshotNeedOf(frame, leader, member) ? 'snapshot' : isFar ? 'log' : undefined;
  return method !== undefined && catchesUp(modelOf(frame), leader, member) === 'yes' ? method : undefined;
}

/** Whether a snapshot is in flight, and is neither lost nor held. */
export function isSnapshotArriving(frame: Frame, leader: MemberFrame, member: MemberFrame): boolean {
  return isInFlight(modelOf(frame), 'snapshot', leader, member);
}

/** The leader's log is compacted up to `compacted`. `index` is that of the snapshot, once it is in flight. Raft §7. */
export interface SnapshotNeed {
  readonly leader: string;
  readonly member: string;
  readonly compacted: number;
  readonly index: number | undefined;
}

/** Returns undefined unless the leader has compacted the entries that the member lacks, or a snapshot is in flight. */
export function snapshotNeedOf(frame: Frame, leader: MemberFrame, member: MemberFrame): SnapshotNeed | undefined {
  const compacted = leader.firstIndex - 1;
  const index = snapshotInFlight(frame, leader, member);
  const isNeeded = matchingIndex(frame, member, leader) < compacted || index !== undefined;
  return isNeeded ? { leader: leader.name, member: member.name, compacted, index } : undefined;
}

/** The reachable members that lack committed entries, the furthest behind first. */
export function laggingMembers(frame: Frame, leader: MemberFrame): readonly MemberFrame[] {
  const matchOf = (member: MemberFrame) => matchingIndex(frame, member, leader);
  return frame.members
    .filter((member) => (member.isVoter || member.isLearner) && member !== leader && reaches(frame, leader, member))
    .filter(
      (member) => matchOf(member) < leader.commitIndex && !isRoutineTraffic(frame, leader, matchOf(member) + 1, leader.commitIndex),
    )
    .sort((a, b) => matchOf(a) - matchOf(b));
}
