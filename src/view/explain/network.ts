/**
 * Explains cut links in the headline. The large line states the network's shape. The small line says which members have lost
 * contact with the leader or with a majority, or else names the parts of that shape.
 */
import { quorumLossOf, reachesQuorum } from '../availability/index.ts';
import { activeLeaders } from '../facts/leader.ts';
import type { NetworkEffect, NetworkShape } from '../frame/networkTypes.ts';
import { complexNetworkOf, statedNetworkOf } from '../selectors/statedNetwork.ts';
import { explainElection } from './election.ts';
import type { ClusterActivity, Finding, Rationale } from './explanation.ts';
import { cutOffMembers, explainCutOff, explainLogConflict } from './members.ts';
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

/**
 * Explains that a majority can communicate again, but that only the members in `only` reach it. The small line describes their
 * election if one is under way, and otherwise the network's shape.
 */
export function explainPartialMajority(only: readonly string[], { frame }: Situation): Finding | undefined {
  const members = frame.members.filter(({ name }) => only.includes(name));
  if (!members.every((member) => reachesQuorum(frame, member))) return undefined;
  const shape = statedNetworkOf(frame);
  const network: Rationale = shape ? { type: 'condition', condition: { type: 'network', shape } } : { type: 'none' };
  return { activity: { type: 'majorityBack', only }, why: explainElection(frame, members)?.why ?? network };
}

function explainNetwork(shape: NetworkShape | undefined, situation: Situation): Finding | undefined {
  return shape && { activity: { type: 'network', shape }, why: { type: 'network', shape, effect: effectOf(situation) } };
}

function effectOf({ frame, leader, leadership: { leaderStatus } }: Situation): ClusterActivity | undefined {
  const { shortage } = frame.clusterFacts;
  if (shortage !== undefined) return shortage.cause === 'links' ? { type: 'majorityLost', ...shortage } : undefined;
  // While a message rule is active, that rule and not the network's shape may be the reason why a member is cut off.
  if (frame.faults.rules.length > 0) return undefined;
  const [current] = activeLeaders(frame);
  if (current !== undefined && leaderStatus.type === 'cutOffLeader')
    return { type: 'cutOff', members: [current.name], lost: quorumLossOf(frame, current) };
  if (leader === undefined) return undefined;
  // `explainCutOff` names only the members that have lost the same direction of their link to the leader. If it omits a member
  // that is cut off, the reader would think that this member has recovered, so no effect is stated.
  const effect = explainCutOff(frame, leader)?.activity;
  return effect?.type === 'cutOff' && effect.members.length === cutOffMembers(frame, leader).length ? effect : undefined;
}
