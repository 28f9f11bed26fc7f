/** Selects the quorum status of a frame: a decision in progress, or else the most serious condition. */

import { explainAbsent } from '../explain/members.ts';
import { electionObstacleOf } from '../facts/electionObstacle.ts';
import { leaderWithQuorum, oldClusterLeader } from '../facts/leader.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { safetyBreachOf } from '../selectors/safetyBreach.ts';
import { healthyStatus, propagationStatus } from './commitPropagation.ts';
import { conditionStatus, jointStatus, noQuorumStatus } from './conditions.ts';
import { electionStatus, splitVoteStatus } from './election.ts';
import { logConflictStatus } from './logConflict.ts';
import { catchUpStatus, transferStatus } from './membership.ts';
import { nextCommitStatus } from './nextCommit.ts';
import { requestStatuses } from './requests.ts';
import type { QuorumStatusData } from './types.ts';

export function quorumStatusOf(frame: Frame): QuorumStatusData {
  if (oldClusterLeader(frame) !== undefined) return conditionStatus(frame);
  const leader = leaderWithQuorum(frame);
  return (
    openElection(frame) ??
    (safetyBreachOf(frame) && conditionStatus(frame)) ??
    transferStatus(frame) ??
    logConflictStatus(frame, true) ??
    (leader && nextCommitStatus(frame, leader)) ??
    waitingStatus(frame) ??
    (leader ? statusUnder(frame, leader) : conditionStatus(frame))
  );
}

function openElection(frame: Frame): QuorumStatusData | undefined {
  return electionObstacleOf(frame)?.claims.length ? undefined : (splitVoteStatus(frame) ?? electionStatus(frame));
}

function waitingStatus(frame: Frame): QuorumStatusData | undefined {
  const requests = requestStatuses(frame);
  return (
    requests.find(({ isLost }) => isLost) ??
    noQuorumStatus(frame, requests) ??
    requests.find(({ diagnosis }) => diagnosis !== undefined) ??
    requests.find(({ state }) => state.type === 'readIndex' && leaderWithQuorum(frame) !== undefined)
  );
}

function statusUnder(frame: Frame, leader: MemberFrame): QuorumStatusData {
  const blocked = explainAbsent(frame, 'blocked');
  return (
    jointStatus(frame, leader) ??
    catchUpStatus(frame, leader) ??
    propagationStatus(frame, leader) ??
    logConflictStatus(frame, false) ??
    (blocked ? conditionStatus(frame, blocked.activity) : healthyStatus(frame, leader))
  );
}
