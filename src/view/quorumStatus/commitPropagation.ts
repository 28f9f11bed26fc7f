/** Quorum status after a commit: the commit index propagating to the followers, and finally a healthy idle cluster. */

import {
  absenceOf,
  canPersist,
  claimNoCommit,
  claimTolerance,
  isAvailable,
  memberFaultsOf,
  modelOf,
  reaches,
  toleranceOf,
} from '../availability/index.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { logTerm } from '../frame/lookup.ts';
import { isPresent, votersOf } from '../frame/membership.ts';
import { countUnplacedVoters } from '../frame/unplacedMembers.ts';
import { isRoutineTraffic } from '../frame/workload.ts';
import type { PropagationState, QuorumStatusData } from './types.ts';
import { nameEntry, sortVoters } from './voterLists.ts';

export function propagationStatus(frame: Frame, leader: MemberFrame): QuorumStatusData | undefined {
  const index = leader.commitIndex;
  if (index === 0) return undefined;
  const voters = frame.members.filter(isPresent).map((member) => ({
    member: member.ordinal,
    name: member.name,
    state: propagationState(frame, leader, member, index),
  }));
  const lagging = voters.filter(({ state }) => state === 'behind' || state === 'committed');
  const nextApplied = (member: number) => (frame.members[member - 1]?.appliedIndex ?? 0) + 1;
  if (lagging.every(({ member }) => isRoutineTraffic(frame, leader, nextApplied(member), index))) return undefined;
  return {
    type: 'commitPropagation',
    leader: leader.name,
    term: leader.term,
    entry: nameEntry(frame, logTerm(leader.log, index), index),
    voters: sortVoters(voters, ['applied', 'committed', 'behind']),
    needed: frame.quorum,
  };
}

function propagationState(frame: Frame, leader: MemberFrame, member: MemberFrame, index: number): PropagationState {
  const absence = absenceOf(frame, member);
  if (absence !== undefined) return absence;
  if (member.appliedIndex >= index) return 'applied';
  // With asynchronous storage writes it learns of the commit, but applies only what is on its disk.
  if (member.commitIndex >= index)
    return member.durableIndex < index && canPersist(modelOf(frame), member) === 'no' ? 'blocked' : 'committed';
  return reaches(frame, leader, member) ? 'behind' : 'unreachable';
}

export function healthyStatus(frame: Frame, leader: MemberFrame): QuorumStatusData {
  const voters = votersOf(frame);
  const model = modelOf(frame);
  const tolerance = toleranceOf(model);
  const claims = tolerance === undefined ? claimNoCommit(model, frame.members) : claimTolerance(tolerance);
  // The newest entries of a workload are still spreading. Naming the last that has spread keeps the count of members steady.
  const catchingUp = voters.filter(
    (member) => reaches(frame, leader, member) && isRoutineTraffic(frame, leader, member.appliedIndex + 1, leader.commitIndex),
  );
  const index = Math.min(leader.commitIndex, ...catchingUp.map((member) => member.appliedIndex));
  return {
    type: 'idle',
    leader: leader.name,
    term: leader.term,
    index,
    upToDate: voters.filter((member) => member.health !== 'stopped' && member.appliedIndex >= index).length,
    members: voters.length + countUnplacedVoters(frame.config),
    learners: frame.members.filter((member) => member.isLearner).length,
    tolerated: tolerance?.tolerated,
    critical: tolerance?.critical.map(({ name }) => name) ?? [],
    isBlocked: tolerance === undefined && claims.length > 0,
    faults: tolerance === undefined ? memberFaultsOf(model, isAvailable) : [],
    claims,
  };
}
