/** Decides whether the members have work left, such as an election or a commit. A workload's entries count once they are late. */

import { absenceOf, canLead, canPersist, lacksOwnEntry, modelOf, ownConfig, reaches } from '../availability/index.ts';
import { electionObstacleOf } from '../facts/electionObstacle.ts';
import { leaderWithQuorum, oldClusterLeader } from '../facts/leader.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { logEnd } from '../frame/lookup.ts';
import { isPresent, transferOf } from '../frame/membership.ts';
import { isRoutineTraffic } from '../frame/workload.ts';
import { laggingMembers } from './catchUp.ts';
import { hasFailedEarlier, isCampaigning, splitVote } from './election.ts';
import { logConflictOf } from './logConflict.ts';
import { safetyBreachOf } from './safetyBreach.ts';

/** Whether one leader has a quorum, nothing is amiss, and every member that the leader reaches has applied its whole log. */
export function isSettled(frame: Frame): boolean {
  const leader = leaderWithQuorum(frame);
  if (leader === undefined || isAmiss(frame) || isChangingLeader(frame)) return false;
  if (ownConfig(frame, leader).votersOutgoing.length > 0) return false;
  if (awaitsCommit(frame, leader) || laggingMembers(frame, leader).length > 0) return false;
  return !frame.members.some((member) => awaitsApply(frame, leader, member));
}

/** Whether an election that can have an effect, or a leadership transfer, is under way. */
export function isChangingLeader(frame: Frame): boolean {
  if (transferOf(frame) !== undefined) return true;
  if (electionObstacleOf(frame)?.claims.length) return false;
  return splitVote(frame) !== undefined || viableCandidates(frame).length > 0;
}

/** The others campaign for ever without effect, because they reach no quorum or oppose a leader that can commit. */
export function viableCandidates(frame: Frame): readonly MemberFrame[] {
  const leaderTerm = leaderWithQuorum(frame)?.term ?? -1;
  const campaigning = frame.members.filter((member) => isCampaigning(frame, member) && !hasFailedEarlier(frame, member));
  return campaigning.filter((member) => canLead(frame, member) && member.term > leaderTerm);
}

/** Whether the leader has entries that it has yet to commit. */
export function awaitsCommit(frame: Frame, leader: MemberFrame): boolean {
  const end = logEnd(leader.log);
  if (end <= leader.commitIndex || lacksOwnEntry({ frame }, leader)) return false;
  return !isRoutineTraffic(frame, leader, leader.commitIndex + 1, end);
}

function isAmiss(frame: Frame): boolean {
  if (frame.members.some((member) => absenceOf(frame, member) === 'blocked')) return true;
  return (oldClusterLeader(frame) ?? safetyBreachOf(frame) ?? logConflictOf(frame)) !== undefined;
}

/** Whether the member has yet to apply a committed entry, and is able to. */
function awaitsApply(frame: Frame, leader: MemberFrame, member: MemberFrame): boolean {
  const index = leader.commitIndex;
  if (member.appliedIndex >= index || !isPresent(member) || absenceOf(frame, member) !== undefined) return false;
  if (isRoutineTraffic(frame, leader, member.appliedIndex + 1, index)) return false;
  if (member.commitIndex < index) return reaches(frame, leader, member);
  // With asynchronous storage writes a member learns of the commit, but applies only what is on its disk.
  return member.durableIndex >= index || canPersist(modelOf(frame), member) !== 'no';
}
