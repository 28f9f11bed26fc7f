/** Compiles the conditions of a challenge. The user's commands have no names, and the user may add any member. */
import type { Result } from '../../base/index.ts';
import { MAX_MEMBERS } from '../../sim/index.ts';
import { CLUSTER_FUNCTIONS } from './clusterFunctions.ts';
import type { ConditionError } from './errors.ts';
import type { Expression } from './evaluate.ts';
import { compileCondition } from './typeCheck.ts';

const MEMBERS = Array.from({ length: MAX_MEMBERS }, (_, i) => i + 1);

export function compileGoal(text: string): Result<Expression, ConditionError> {
  return compileCondition(text, { functions: CLUSTER_FUNCTIONS, members: MEMBERS, commands: [] });
}
