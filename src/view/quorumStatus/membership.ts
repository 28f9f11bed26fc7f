/** Quorum status during catch-up, leadership transfer and joint consensus. */

import type { Frame, MemberFrame } from '../frame/frame.ts';
import { matchingIndex } from '../frame/lookup.ts';
import { absenceOf, catchUp, snapshotInFlight, transferOf } from '../frame/membership.ts';
import { reaches } from '../frame/reachability.ts';
import { isRoutineTraffic } from '../frame/workload.ts';
import type { QuorumStatusData, ReachState } from './types.ts';
import { halvesOf } from './voterLists.ts';

/** Of the reachable members that lack committed entries, describes the one that is furthest behind. */
export function catchUpStatus(frame: Frame, leader: MemberFrame): QuorumStatusData | undefined {
  const has = (member: MemberFrame) => matchingIndex(frame, member, leader);
  const lagging = frame.members
    .filter((member) => member !== leader && (member.isVoter || member.isLearner) && reaches(frame, leader, member))
    .filter((member) => has(member) < leader.commitIndex && !isRoutineTraffic(frame, leader, has(member) + 1, leader.commitIndex))
    .sort((a, b) => has(a) - has(b));
  const slowest = lagging[0];
  const progress = slowest === undefined ? undefined : leader.progress[slowest.ordinal - 1];
  if (slowest === undefined || progress === undefined) return undefined;
  return {
    type: 'catchUp',
    leader: leader.name,
    member: slowest.name,
    has: has(slowest),
    target: leader.commitIndex,
    state: catchUp(frame, slowest) === 'snapshot' ? 'snapshot' : progress.state === 'probe' ? 'probe' : 'replicate',
    others: lagging.length - 1,
    isLearner: slowest.isLearner,
    snapshot: snapshotInFlight(frame, leader, slowest),
    compacted: leader.firstIndex - 1,
  };
}

/** A leadership transfer, while its MsgTimeoutNow is in flight. */
export function transferStatus(frame: Frame): QuorumStatusData | undefined {
  const pending = transferOf(frame);
  const leader = pending === undefined ? undefined : frame.members[pending.from - 1];
  const to = pending === undefined ? undefined : frame.members[pending.to - 1];
  return leader === undefined || to === undefined
    ? undefined
    : { type: 'transfer', leader: leader.name, to: to.name, term: leader.term };
}

const REACH_ORDER: readonly ReachState[] = ['reached', 'unreachable', 'blocked', 'paused', 'stopped', 'joining'];

export function jointStatus(frame: Frame, leader: MemberFrame): QuorumStatusData | undefined {
  const reach = (member: MemberFrame): ReachState => {
    if (member.health !== 'up') return absenceOf(member);
    return reaches(frame, leader, member) ? 'reached' : 'unreachable';
  };
  const halves = halvesOf(frame, reach, (state) => state === 'reached', REACH_ORDER);
  return halves.length < 2 ? undefined : { type: 'joint', term: leader.term, joint: halves };
}
