/** Quorum status of a condition of the whole cluster. Most of them have the headline's sentences. */
import {
  absenceOf,
  canLead,
  claimNoCommit,
  isAvailable,
  memberFaultsOf,
  modelOf,
  ownConfig,
  reaches,
  remediesOf,
} from '../availability/index.ts';
import type { ClusterActivity } from '../explain/explanation.ts';
import { situationOf } from '../explain/leadership.ts';
import { quorumReason } from '../explain/quorumReason.ts';
import { withUnsafeSwitches } from '../explain/unsafeRuns.ts';
import { quorumObstacleOf } from '../facts/electionObstacle.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { ordinalsOf } from '../frame/lookup.ts';
import { votersOf } from '../frame/membership.ts';
import { tallyOf } from '../frame/quorum.ts';
import type { QuorumStatusData, RequestStatus } from './types.ts';
import { listVoters } from './voterLists.ts';

/** Without an activity, it says why no single leader can commit. */
export function conditionStatus(frame: Frame, activity?: ClusterActivity): QuorumStatusData {
  const situation = situationOf(frame, false);
  const { leadership } = situation;
  const explanation = activity ? { ...leadership, activity, why: quorumReason(activity, situation) } : leadership;
  return { type: 'condition', ...withUnsafeSwitches(frame, explanation) };
}

/** No member reaches a quorum, or none can be elected. */
export function noQuorumStatus(frame: Frame, requests: readonly RequestStatus[]): QuorumStatusData | undefined {
  const obstacle = quorumObstacleOf(frame);
  if (obstacle === undefined || votersOf(frame).length === 0) return undefined;
  if (obstacle.claims.length === 0 && frame.members.some((member) => canLead(frame, member))) return undefined;
  const model = modelOf(frame);
  const remedies = remediesOf(model);
  return {
    type: 'noQuorum',
    obstacle,
    remedies,
    faults: remedies.length === 0 ? memberFaultsOf(model, isAvailable) : [],
    claims: claimNoCommit(model, frame.members),
    request: requests.find(({ state, outcome }) => state.type !== 'notRunning' && outcome !== 'lost'),
  };
}

export function jointStatus(frame: Frame, leader: MemberFrame): QuorumStatusData | undefined {
  const config = ownConfig(frame, leader);
  if (config.votersOutgoing.length === 0) return undefined;
  const reached = frame.members.filter((member) => reaches(frame, leader, member));
  const stateOf = (member: MemberFrame) => absenceOf(frame, member) ?? (reached.includes(member) ? 'reached' : 'unreachable');
  return {
    type: 'joint',
    term: leader.term,
    ...listVoters(frame, leader, tallyOf(config, ordinalsOf(reached)), stateOf, ['reached']),
  };
}
