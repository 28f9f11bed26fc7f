/**
 * Compares two runs of the same actions under different settings. Such runs differ in detail from the first message on, so this
 * compares what each action leads to: the result of its request, and what changes in the cluster until the next action.
 */
import type { ActionOutcome, RunOutcomes } from '../../../view/index.ts';

export interface OutcomeDifference {
  /** The kind of difference; a duration is reported only if no action differs in anything else. */
  readonly field: (typeof RESULTS)[number] | (typeof DURATIONS)[number];
  readonly outcomes: readonly [ActionOutcome, ActionOutcome];
}

const RESULTS = ['result', 'terms', 'leaders', 'exits', 'snapshots', 'compacts', 'workloadFails'] as const;
const DURATIONS = ['requestTime', 'electionTime', 'workloadTime'] as const;
/** Jitter alone changes a duration by less than this factor. */
const NOTABLE_RATIO = 1.5;

/** Actions that only one of the runs has are not compared. Undefined: all others have the same outcome. */
export function firstOutcomeDifference(left: RunOutcomes, right: RunOutcomes): OutcomeDifference | undefined {
  const byTime = new Map<number, ActionOutcome[]>();
  for (const outcome of right.actions) byTime.set(outcome.at, [...(byTime.get(outcome.at) ?? []), outcome]);
  const pairs = left.actions.flatMap((own) => {
    const others = byTime.get(own.at) ?? [];
    const at = others.findIndex(({ action }) => action.type === own.action.type);
    return at < 0 ? [] : others.splice(at, 1).map((other) => [own, other] as const);
  });
  for (const outcomes of pairs) {
    const field = RESULTS.find((each) => outcomes[0][each] !== outcomes[1][each]);
    if (field !== undefined) return { field, outcomes };
  }
  for (const outcomes of pairs) {
    const field = DURATIONS.find((each) => isNotable(outcomes[0][each], outcomes[1][each]));
    if (field !== undefined) return { field, outcomes };
  }
  return undefined;
}

function isNotable(a: number | undefined, b: number | undefined): boolean {
  return a !== undefined && b !== undefined && Math.max(a, b) > NOTABLE_RATIO * Math.min(a, b);
}
