/** The headline of an unsafe run states a breach of safety, and cites no rule that is off. Its predictions are left to the model. */
import type { UnsafeSwitch } from '../../sim/index.ts';
import { activeLeaders, isCommitStuck } from '../availability/index.ts';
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

/** The same for the Figure 2 switches, which the page does not name, because a student may be asked to find them. */
const OMITTED_REASONS: typeof INVALID_REASONS = {
  'never-step-down': ['stepsDown'],
  'count-stale-votes': ['stepsDown'],
  'match-from-log-length': ['counting', 'onMajority'],
};

export function withUnsafeSwitches(frame: Frame, explanation: Explanation): Explanation {
  const { leaderStatus, why } = explanation;
  const breach = safetyBreachOf(frame);
  if (breach !== undefined && ('leaders' in breach || leaderStatus.type === 'leads' || leaderStatus.type === 'twoLeaders'))
    return { leaderStatus: { type: 'breach', breach }, activity: undefined, why: { type: 'breach', breach } };
  const [leader] = activeLeaders(frame);
  if (leader !== undefined) {
    const isStuck = (why.type === 'firstEntry' || why.type === 'counting') && isCommitStuck({ frame }, leader);
    if (isStuck || frame.unsafe.some((each) => OMITTED_REASONS[each]?.includes(why.type)))
      return {
        ...explanation,
        why: { type: isStuck ? 'commitStuck' : 'commitIndex', leader: leader.name, index: leader.commitIndex },
      };
  }
  const name = frame.unsafe.find((each) => INVALID_REASONS[each]?.includes(why.type));
  return name === undefined ? explanation : { ...explanation, why: { type: 'unsafe', name } };
}
