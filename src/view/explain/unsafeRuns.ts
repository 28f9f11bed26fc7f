/** The headline of an unsafe run states a breach of safety, and cites no rule that is off. Its predictions are left to the model. */
import type { UnsafeSwitch } from '../../sim/index.ts';
import type { Frame } from '../frame/frame.ts';
import { safetyBreachOf } from '../selectors/safetyBreach.ts';
import type { Explanation, Rationale } from './explanation.ts';

/** The reasons that a switch makes untrue. */
const INVALID_REASONS: Partial<Record<UnsafeSwitch, readonly Rationale['type'][]>> = {
  'count-only-own-vote': ['preVote', 'votes', 'splitVotes', 'stepsDown', 'tooFew'],
  'half-is-quorum': ['counting', 'onMajority', 'readChecks', 'stepsDown', 'hearsNoQuorum'],
  'no-joint-consensus': ['stepsDown'],
  'no-fsync': ['counting', 'onMajority'],
  'answer-before-commit': ['readChecks'],
  'applied-index-without-data': ['readChecks'],
  'local-read': ['readChecks'],
  'lease-read': ['readChecks'],
  'read-before-first-commit': ['readChecks'],
};

export function withUnsafeSwitches(frame: Frame, explanation: Explanation): Explanation {
  const { leaderStatus, why } = explanation;
  const breach = safetyBreachOf(frame);
  if (breach !== undefined && ('leaders' in breach || leaderStatus.type === 'leads' || leaderStatus.type === 'twoLeaders'))
    return { leaderStatus: { type: 'breach', breach }, activity: undefined, why: { type: 'breach', breach } };
  const name = frame.unsafe.find((each) => INVALID_REASONS[each]?.includes(why.type));
  return name === undefined ? explanation : { ...explanation, why: { type: 'unsafe', name } };
}
