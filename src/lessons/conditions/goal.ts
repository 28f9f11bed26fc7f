/** Evaluates the goal of a challenge on the page. */
import { MAX_MEMBERS } from '../../sim/index.ts';
import { CLUSTER_FUNCTIONS, factsOf, type RunMoment } from './clusterFunctions.ts';
import { holds } from './evaluate.ts';
import { compileCondition } from './typeCheck.ts';

/** Whether a goal holds at this moment. Call it on every frame, because some goals hold only briefly. */
export function isReached(goal: string, seen: RunMoment): boolean {
  const members = Array.from({ length: MAX_MEMBERS }, (_, i) => i + 1);
  const condition = compileCondition(goal, { functions: CLUSTER_FUNCTIONS, members, commands: [] });
  return condition.ok && holds(condition.value, factsOf(seen));
}
