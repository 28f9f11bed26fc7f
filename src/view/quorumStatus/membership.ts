/** Quorum status during catch-up and leadership transfer. */

import { catchesUp, claimCatchUp, memberFaultsOf, modelOf } from '../availability/index.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { matchingIndex } from '../frame/lookup.ts';
import { transferOf } from '../frame/membership.ts';
import { laggingMembers, snapshotNeedOf } from '../selectors/catchUp.ts';
import type { QuorumStatusData } from './types.ts';

/** Of the reachable members that lack committed entries, describes the one that is furthest behind. */
export function catchUpStatus(frame: Frame, leader: MemberFrame): QuorumStatusData | undefined {
  const lagging = laggingMembers(frame, leader);
  const slowest = lagging[0];
  const progress = slowest === undefined ? undefined : leader.progress[slowest.ordinal - 1];
  if (slowest === undefined || progress === undefined) return undefined;
  return {
    type: 'catchUp',
    leader: leader.name,
    member: slowest.name,
    matchIndex: matchingIndex(frame, slowest, leader),
    target: leader.commitIndex,
    isProbing: progress.state === 'probe',
    others: lagging.length - 1,
    isLearner: slowest.isLearner,
    snapshot: snapshotNeedOf(frame, leader, slowest),
    claims: claimCatchUp(modelOf(frame), leader, slowest),
    faults: memberFaultsOf(modelOf(frame), (model) => catchesUp(model, leader, slowest)),
  };
}

/** A leadership transfer, while its MsgTimeoutNow is in flight. */
export function transferStatus(frame: Frame): QuorumStatusData | undefined {
  const pending = transferOf(frame);
  const leader = pending === undefined ? undefined : frame.members[pending.from - 1];
  const to = pending === undefined ? undefined : frame.members[pending.to - 1];
  return leader === undefined || to === undefined ? undefined : { type: 'transfer', leader: leader.name, to: to.name };
}
