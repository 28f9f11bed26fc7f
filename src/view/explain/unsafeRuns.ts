/**
 * The headline of an unsafe run states a breach of safety, and cites no rule that is off. Its predictions are left to the model.
 */
import { needsPaperCluster, type UnsafeSwitch } from '../../sim/index.ts';
import { isCommitStuck } from '../availability/index.ts';
import { activeLeaders } from '../facts/leader.ts';
import type { Frame } from '../frame/frame.ts';
import { SWITCH_EFFECTS } from '../frame/switchEffects.ts';
import { safetyBreachOf } from '../selectors/safetyBreach.ts';
import type { Explanation, Rationale } from './explanation.ts';

function invalidReasons(name: UnsafeSwitch): readonly Rationale['type'][] {
  return SWITCH_EFFECTS[name].reasons;
}

export function withUnsafeSwitches(frame: Frame, explanation: Explanation): Explanation {
  const { leaderStatus, why } = explanation;
  const breach = safetyBreachOf(frame);
  if (breach !== undefined && ('leaders' in breach || leaderStatus.type === 'leads' || leaderStatus.type === 'twoLeaders'))
    return { leaderStatus: { type: 'breach', breach }, why: { type: 'breach', breach } };
  const invalidating = frame.unsafe.filter((each) => invalidReasons(each).includes(why.type));
  const [leader] = activeLeaders(frame);
  if (leader !== undefined) {
    const isStuck = (why.type === 'firstEntry' || why.type === 'counting') && isCommitStuck({ frame }, leader);
    if (isStuck || needsPaperCluster(invalidating))
      return {
        ...explanation,
        why: { type: isStuck ? 'commitStuck' : 'commitIndex', leader: leader.name, index: leader.commitIndex },
      };
  }
  // A switch on the paper's cluster is not named, because a student may be asked to find it.
  const name = invalidating.find((each) => !needsPaperCluster([each]));
  return name === undefined ? explanation : { ...explanation, why: { type: 'unsafe', name } };
}
