/** Explains how many more failures a cluster with a leader can tolerate; the default when nothing else is happening. */

import { absentMembers, claimTolerance, hears, modelOf, toleranceOf } from '../availability/index.ts';
import { explainActiveFaults, waitsForSync } from '../facts/blockingFaults.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { namesOf } from '../frame/lookup.ts';
import { timingOf } from '../frame/machineSelectors.ts';
import { votersOf } from '../frame/membership.ts';
import { unplacedMembersOf } from '../frame/unplacedMembers.ts';
import type { Rationale } from './explanation.ts';
import { explainStalledVoter } from './machines.ts';

export function explainTolerance(frame: Frame, leader: MemberFrame): Rationale {
  const blocked = absentMembers(frame, 'blocked');
  if (blocked.length > 0) return waitsForSync(frame, blocked);
  const voters = votersOf(frame);
  const unplaced = unplacedMembersOf(frame);
  const members = voters.length + unplaced.voters;
  if (members === 1) return { type: 'singleMember' };
  const { heartbeat } = timingOf(frame, leader.ordinal);
  const tolerance = toleranceOf(modelOf(frame));
  // Nothing else on the page explains a stalled disk or a message rule, so they take precedence over a count.
  const named = explainStalledVoter(frame) ?? (frame.faults.rules.length > 0 ? explainActiveFaults(frame) : undefined);
  if (named !== undefined || !tolerance?.isServing) return named ?? explainActiveFaults(frame) ?? { type: 'heartbeats', heartbeat };
  const tolerated = tolerance.tolerated;
  const critical = namesOf(tolerance.critical);
  const running = tolerance.voters.length;
  const learners = frame.members.filter((member) => member.isLearner);
  const counts = { members, learners: learners.length + unplaced.learners, tolerated, critical, claims: claimTolerance(tolerance) };
  return tolerated > 0 && unplaced.voters === 0 && [...voters, ...learners].every((member) => hears(frame, member, leader))
    ? { type: 'idle', heartbeat, ...counts }
    : { type: 'faultTolerance', ...counts, running, needed: frame.quorum };
}
