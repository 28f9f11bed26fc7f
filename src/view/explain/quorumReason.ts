/**
 * Fills the small line of a finding that has no reason of its own with the state of the quorum, if that is about the same subject.
 */
import type { ClusterActivity, Rationale } from './explanation.ts';
import { explainTolerance } from './faultTolerance.ts';
import type { Situation } from './situation.ts';

type Reasons = readonly Rationale['type'][];

/** These say what a fault or a repair has left of the majority. */
const TOLERANCE: Reasons = ['idle', 'faultTolerance', 'singleMember'];

const RELATED_REASONS: Readonly<Partial<Record<ClusterActivity['type'], Reasons>>> = {
  fault: TOLERANCE,
  stopped: TOLERANCE,
  paused: TOLERANCE,
  starting: TOLERANCE,
  follows: TOLERANCE,
  cutOff: [...TOLERANCE, 'faults'],
  missedHeartbeats: ['faults'],
  blocked: ['waitsForSync'],
  majorityLost: ['noElection', 'hearsNoQuorum', 'waitsForSync', 'noHeartbeats', 'faults'],
  majorityBack: [...TOLERANCE, 'firstTimer', 'preVote', 'votes'],
};

/** Without an activity, the large line says who leads, so the quorum is its subject. */
export function quorumReason(activity: ClusterActivity | undefined, { frame, leader, leadership }: Situation): Rationale {
  // A client's fault leaves the quorum as it was.
  if (activity?.type === 'fault' && activity.fault.is.endsWith('Client')) return { type: 'none' };
  const why = leader === undefined ? leadership.why : explainTolerance(frame, leader);
  return activity === undefined || RELATED_REASONS[activity.type]?.includes(why.type) ? why : { type: 'none' };
}
