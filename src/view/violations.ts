/** Selects the violations at which playback stops, and the violations and exceptions that the timeline and the indicator show. */
import { type FirstExceptions, type Invariant, invariantOf, isSupportingRule, type Violation } from '../sim/index.ts';

export interface FirstViolation {
  readonly invariant: Invariant;
  /** Only a rule that supports the invariant is broken, so there need be no damage yet. */
  readonly isRisk: boolean;
  readonly violation: Violation;
}

/** The first violation of each invariant, preceded by the first one of its supporting rules if that came earlier. In time order. */
export function firstViolations(violations: readonly Violation[]): readonly FirstViolation[] {
  const firsts: FirstViolation[] = [];
  for (const violation of violations) {
    const invariant = invariantOf(violation.rule);
    const isRisk = isSupportingRule(violation.rule);
    if (invariant !== undefined && !firsts.some((first) => first.invariant === invariant && (isRisk || !first.isRisk)))
      firsts.push({ invariant, isRisk, violation });
  }
  return firsts;
}

/**
 * The latest of the {@link firstViolations} up to `time`; a risk only if there is no damage. At one instant, a lost write goes
 * first.
 */
export function latestViolation(violations: readonly Violation[], time: number): FirstViolation | undefined {
  const past = firstViolations(violations).filter(({ violation }) => violation.time <= time);
  const breaches = past.filter(({ isRisk }) => !isRisk);
  const latest = breaches.filter(({ violation }) => violation.time === breaches.at(-1)?.violation.time);
  return latest.find(({ invariant }) => invariant === 'durability') ?? latest[0] ?? past.at(-1);
}

/** The exception to "the invariants hold" up to `time`. Damage goes first. */
export function invariantCaveatAt(exceptions: FirstExceptions | undefined, time: number): 'excused' | 'undecided' | undefined {
  if (exceptions === undefined) return undefined;
  if (exceptions.excusedAt <= time) return 'excused';
  return exceptions.undecidedAt <= time ? 'undecided' : undefined;
}

/** When each invariant was first violated, ascending. Risks do not count: some switches cause one before any fault. */
export function violationTimes(violations: readonly Violation[]): readonly number[] {
  return firstViolations(violations).flatMap(({ isRisk, violation }) => (isRisk ? [] : violation.time));
}
