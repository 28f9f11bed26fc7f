/** Decides when a challenge shows its clock. The limit applies whether or not it is shown. */
import type { ChallengeRules } from '../../runs/index.ts';
import { SECOND, type SimTime } from '../../sim/index.ts';
import type { CLUSTER_FUNCTIONS } from '../conditions/clusterFunctions.ts';
import { parseCondition, type Syntax } from '../conditions/parse.ts';

/** The functions whose value grows while nothing happens. `answered` is a time too, but measures one request. */
const CLOCKS: readonly string[] = ['now', 'since', 'parted', 'sinceAlarm'] satisfies (keyof typeof CLUSTER_FUNCTIONS)[];

/** Whether a condition that decides the verdict reads a clock. */
export function timeMatters({
  goal,
  always,
  impossibleAfter,
}: Pick<ChallengeRules, 'goal' | 'always' | 'impossibleAfter'>): boolean {
  return [goal, always, impossibleAfter].some((text) => {
    const syntax = parseCondition(text ?? '');
    return syntax.ok && readsClock(syntax.value);
  });
}

/** True for the last fifth of the limit, and at least for its last 30 seconds. */
export function isLittleLeft(left: SimTime, limit: SimTime): boolean {
  return left <= Math.max(30 * SECOND, limit / 5);
}

function readsClock(node: Syntax): boolean {
  if (node.type === 'call') return CLOCKS.includes(node.name) || node.args.some(readsClock);
  if (node.type === 'binary') return readsClock(node.left) || readsClock(node.right);
  if (node.type === 'lambda') return readsClock(node.body);
  return node.type === 'not' && readsClock(node.operand);
}
