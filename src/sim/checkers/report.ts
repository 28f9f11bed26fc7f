/** Reports what the monitor knew at any past time. */
import type { InlineRun } from '../driver/inlineDriver.ts';
import { type Availability, availabilityAt, oldestWaitingRequest, type WaitingRequest } from './availability.ts';
import type { Baseline } from './facts.ts';
import { countBefore, type ExcusedDamage, excusedBefore } from './findings.ts';
import type { MemberPanic, Monitor } from './monitor.ts';
import { INVARIANTS, type Invariant, invariantOf, type Violation } from './violation.ts';

export interface InvariantStatus {
  readonly invariant: Invariant;
  /** How often it was checked. For a past time in a long run, this may be a little too low. */
  readonly checks: number;
  /** Checks that could not be decided because the evidence is incomplete. They are not violations. */
  readonly undecided: number;
  /** The first few of each of its rules, in time order; empty if it holds. */
  readonly violations: readonly Violation[];
}

export interface InvariantReport {
  /** In the order of {@link INVARIANTS}. */
  readonly invariants: readonly InvariantStatus[];
  readonly availability: Availability & { readonly oldestWaiting: WaitingRequest | undefined };
  /** Damage that a wipe, a forced cluster, a restore or a fast clock has caused. It is no violation. */
  readonly excused: readonly ExcusedDamage[];
  readonly baselines: readonly Baseline[];
  readonly panics: readonly MemberPanic[];
}

/** @param run the monitored run, or a copy of it at an earlier time; the report covers everything before its time */
export function invariantReport({ findings, cluster, leaderless, panics }: Monitor, run: InlineRun): InvariantReport {
  const { now } = run.kernel;
  const isPast = ({ time }: { readonly time: number }) => time < now;
  return {
    invariants: INVARIANTS.map((invariant) => ({
      invariant,
      checks: countBefore(findings.checks[invariant], now),
      undecided: countBefore(findings.undecided[invariant], now),
      violations: findings.violations.filter((violation) => invariantOf(violation.rule) === invariant && isPast(violation)),
    })),
    availability: { ...availabilityAt(leaderless, now), oldestWaiting: oldestWaitingRequest(run) },
    excused: excusedBefore(findings, now),
    baselines: cluster.baselines.filter(isPast),
    panics: panics.filter(isPast),
  };
}
