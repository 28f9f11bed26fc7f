/** Selects the quorum status of a frame: a decision in progress, or else the most serious condition. */

import { electionObstacleOf, leaderWithQuorum } from '../availability/index.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { oldClusterLeader, safetyBreachOf } from '../selectors/safetyBreach.ts';
import { blockedCallStatus, leaderlessStatus, noQuorumStatus, oneWayLeaderStatus, overwrittenCallStatus } from './blocked.ts';
import { healthyStatus, propagationStatus } from './commitPropagation.ts';
import { electionStatus, splitVoteStatus } from './election.ts';
import { blockingSyncStatus, toleratedSyncStatus } from './fsync.ts';
import { logConflictStatus } from './logConflict.ts';
import { catchUpStatus, jointStatus, transferStatus } from './membership.ts';
import { nextCommitStatus } from './nextCommit.ts';
import { readIndexStatus } from './readIndex.ts';
import type { QuorumStatusData } from './types.ts';

export function quorumStatusOf(frame: Frame): QuorumStatusData {
  if (oldClusterLeader(frame) !== undefined) return { type: 'splitBrain' };
  const leader = leaderWithQuorum(frame);
  const status =
    openElection(frame) ??
    (safetyBreachOf(frame) && { type: 'breach' }) ??
    transferStatus(frame) ??
    logConflictStatus(frame, true) ??
    (leader && nextCommitStatus(frame, leader)) ??
    overwrittenCallStatus(frame) ??
    blockingSyncStatus(frame) ??
    noQuorumStatus(frame) ??
    blockedCallStatus(frame) ??
    (leader ? statusUnder(frame, leader) : (leaderlessStatus(frame) ?? oneWayLeaderStatus(frame)));
  return status ?? { type: 'starting' };
}

function statusUnder(frame: Frame, leader: MemberFrame): QuorumStatusData | undefined {
  return (
    readIndexStatus(frame, leader) ??
    jointStatus(frame, leader) ??
    catchUpStatus(frame, leader) ??
    propagationStatus(frame, leader) ??
    logConflictStatus(frame, false) ??
    toleratedSyncStatus(frame) ??
    healthyStatus(frame, leader)
  );
}

function openElection(frame: Frame): QuorumStatusData | undefined {
  return electionObstacleOf(frame)?.claims.length ? undefined : (splitVoteStatus(frame) ?? electionStatus(frame));
}
