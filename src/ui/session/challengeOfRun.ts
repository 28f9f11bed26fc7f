/** The challenge that a run on the page holds. */
import { deepEqual } from '../../base/index.ts';
import { type Challenge, challengeOf } from '../../lessons/index.ts';
import type { Run } from '../../workers/index.ts';

const RULES = ['goal', 'always', 'impossibleAfter', 'allowed', 'limit'] as const;

/** Whether the run's challenge has the same scenario, start and rules. Its task may be worded differently. */
export function matchesChallenge(run: Run, challenge: Challenge): boolean {
  const annotated = run.state().annotations.challenge;
  if (annotated?.at !== challenge.run.end) return false;
  if (!hasSameTask(run, challenge) && !deepEqual(annotated.setup, challenge.run.journal)) return false;
  return RULES.every((name) => deepEqual(annotated[name], challenge[name])) && deepEqual(run.scenario, challenge.run.scenario);
}

export function hasSameTask(run: Run, challenge: Challenge | undefined): boolean {
  return deepEqual(run.state().annotations.challenge?.text, challenge?.text);
}

/**
 * For sharing and editing: without the attempt and the consoles, which could give the solution away. Undefined if the run has no
 * challenge, or is a branch that begins before its start.
 */
export function challengeOfRun(run: Run): Challenge | undefined {
  const challenge = challengeOf({ ...run.state().annotations, scenario: run.scenario });
  if (challenge === undefined) return undefined;
  const { journal: setup, end } = challenge.run;
  const before = run.journal().filter(({ at }) => at < end);
  const hasStart = run.live() >= end && before.length === setup.length && before.every(({ at }, i) => at === setup[i]?.at);
  return hasStart ? challenge : undefined;
}
