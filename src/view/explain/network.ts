/** States the network's shape in the large line. The small line names its parts, and whom it costs the leader or a majority. */
import type { NetworkEffect } from '../frame/changeTypes.ts';
import type { NetworkShape } from '../frame/networkShape.ts';
import { complexNetworkOf, statedNetworkOf } from '../selectors/statedNetwork.ts';
import type { ClusterActivity, Finding } from './explanation.ts';
import { explainCutOff, explainLogConflict } from './members.ts';
import type { Situation } from './situation.ts';

export function explainNetworkAction({ change, shape }: NetworkEffect, situation: Situation): Finding | undefined {
  const { frame, leader, leadership } = situation;
  const { shortage } = frame.clusterFacts;
  const isStuckOtherwise = shortage ? shortage.cause !== 'links' : leadership.leaderStatus.type === 'noElection';
  if (shape !== undefined && !isStuckOtherwise) return explainNetwork(statedNetworkOf(frame), situation);
  if (leader === undefined) return undefined;
  const state = explainLogConflict(frame, leader) ?? explainNetwork(statedNetworkOf(frame), situation);
  if (state !== undefined || change.type !== 'links' || change.healed.length === 0) return state;
  return { activity: { type: 'fault', fault: { is: 'heal', members: [], text: '', links: change.healed }, isActive: false } };
}

/** Undefined unless the latest action has left a shape in which no member reaches a majority. */
export function explainShapeWithoutMajority(situation: Situation): Finding | undefined {
  const { frame } = situation;
  const action = frame.changeList.findLast((change) => change.type === 'action');
  if (action?.network === undefined || frame.clusterFacts.shortage?.cause !== 'links') return undefined;
  return explainNetwork(complexNetworkOf(frame), situation);
}

function explainNetwork(shape: NetworkShape | undefined, situation: Situation): Finding | undefined {
  return shape && { activity: { type: 'network', shape }, why: { type: 'network', shape, effect: effectOf(situation) } };
}

function effectOf({ frame, leader, leadership: { leaderStatus } }: Situation): ClusterActivity | undefined {
  const { shortage } = frame.clusterFacts;
  if (shortage !== undefined) return shortage.cause === 'links' ? { type: 'majorityLost', ...shortage } : undefined;
  // A message rule may be what cuts a member off.
  if (frame.faults.rules.length > 0) return undefined;
  if (leaderStatus.type === 'cutOffLeader') return { type: 'cutOff', members: [leaderStatus.leader], lost: 'majority' };
  return leader && explainCutOff(frame, leader)?.activity;
}
