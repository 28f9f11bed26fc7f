/** The states from which a built-in challenge's goal cannot be reached, although no rule is broken. They never affect a verdict. */
import { assert } from '../../base/index.ts';
import type { Frame } from '../../view/index.ts';
import { environmentOf } from '../conditions/clusterFunctions.ts';
import { holds } from '../conditions/evaluate.ts';
import { compileGoal } from '../conditions/goal.ts';

/** By the id of the lesson or drill. None of them allows a wipe, and so none a restore. */
const DEAD_ENDS: Readonly<Record<string, string>> = {
  // An applied entry is never removed.
  L10: 'applied(n3) >= 3',
  // A term has only one leader, who is elected once.
  L12: 'role(n1) != leader || any(n => term(n) > 1)',
  // Revisions never go back, and a version does only with a new create_revision.
  L17: 'rev(n1) >= 10 && (create(n1, k) != 10 || ver(n1, k) > 3) || rev(n1) == 9 && ver(n1, k) > 0',
  noSpace: "any(n => rev(n) > 26 && (create(n, '/config/db') != 2 || mod(n, '/report') != 26))",
  oneWayPartition: "any(n => rev(n) > 2 && create(n, '/config/db') != 2)",
};

/** The test for a dead end. Undefined if that challenge has none. */
export function deadEndOf(id: string): ((frame: Frame) => boolean) | undefined {
  const condition = DEAD_ENDS[id];
  if (condition === undefined) return undefined;
  const compiled = compileGoal(condition);
  assert(compiled.ok, 'a dead end is a valid condition', { id });
  return (frame) => holds(compiled.value, environmentOf({ frame, journal: [] }));
}
