/** Explains how many more failures a cluster with a leader can tolerate; the default when nothing else is happening. */

import type { Frame, MemberFrame } from '../frame/frame.ts';
import { timingOf } from '../frame/machineSelectors.ts';
import { votersOf } from '../frame/membership.ts';
import { hears, toleranceOf } from '../frame/reachability.ts';
import type { Rationale } from './explanation.ts';

export function explainTolerance(frame: Frame, leader: MemberFrame): Rationale {
  const voters = votersOf(frame);
  if (voters.length === 1) return { type: 'singleMember' };
  const { running, tolerated, critical } = toleranceOf(frame);
  const learners = frame.members.filter((member) => member.isLearner);
  const followers = [...voters, ...learners].filter((member) => member !== leader);
  const counts = { members: voters.length, learners: learners.length, tolerated };
  return tolerated > 0 && running === voters.length && followers.every((member) => hears(frame, member, leader))
    ? { type: 'idle', heartbeat: timingOf(frame, leader.ordinal).heartbeat, ...counts }
    : { type: 'faultTolerance', ...counts, running, needed: frame.quorum, critical };
}
