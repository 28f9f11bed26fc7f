/**
 * Selects the quorum status of a frame by priority: an election, a log conflict, the next commit, a blocked call, a member catching
 * up, or a healthy cluster.
 */

import { electionObstacleOf, leaderWithQuorum } from '../availability/index.ts';
import type { Frame } from '../frame/frame.ts';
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

/** The most important status. Decisions in progress come first; a lasting fault is shown again once they are over. */
export function quorumStatusOf(frame: Frame): QuorumStatusData {
  if (oldClusterLeader(frame) !== undefined) return { type: 'splitBrain' };
  const leader = leaderWithQuorum(frame);
  const obstacle = electionObstacleOf(frame);
  return (
    (obstacle?.claims.length ? undefined : (splitVoteStatus(frame) ?? electionStatus(frame))) ??
    (safetyBreachOf(frame) && { type: 'breach' }) ??
    transferStatus(frame) ??
    logConflictStatus(frame, true) ??
    (leader === undefined ? undefined : nextCommitStatus(frame, leader)) ??
    blockingSyncStatus(frame) ??
    noQuorumStatus(frame, obstacle) ??
    blockedCallStatus(frame) ??
    overwrittenCallStatus(frame) ??
    leaderlessStatus(frame) ??
    oneWayLeaderStatus(frame) ??
    (leader === undefined
      ? undefined
      : (readIndexStatus(frame, leader) ??
        jointStatus(frame, leader) ??
        catchUpStatus(frame, leader) ??
        propagationStatus(frame, leader) ??
        logConflictStatus(frame, false) ??
        toleratedSyncStatus(frame) ??
        healthyStatus(frame, leader))) ?? {
      type: 'starting',
    }
  );
}
