/** Formats excused damage and undecided checks for the output of `etcdscope sim`. */
import { memberName } from '../../base/index.ts';
import { ENGLISH } from '../../i18n/index.ts';
import type { ExcusedDamage, Invariant, InvariantReport } from '../../sim/index.ts';
import { factLines } from './describeViolation.ts';

/** The exceptions to "the invariants hold". Both are fields of the JSON output. */
export interface Exceptions {
  readonly excused: readonly ExcusedDamage[];
  /** Has only the invariants with undecided checks. */
  readonly undecided: readonly { readonly invariant: Invariant; readonly count: number }[];
}

export function exceptionsIn({ excused, invariants }: InvariantReport): Exceptions {
  const undecided = invariants.flatMap(({ invariant, undecided: count }) => (count > 0 ? { invariant, count } : []));
  return { excused, undecided };
}

/** The exceptions of one or more runs in one line; '' if there are none. */
export function describeExceptions(runs: readonly Exceptions[]): string {
  const { names } = ENGLISH.panels.invariants;
  const undecided = new Map<Invariant, number>();
  for (const { invariant, count } of runs.flatMap((run) => run.undecided))
    undecided.set(invariant, (undecided.get(invariant) ?? 0) + count);
  return [
    ...new Set(runs.flatMap(({ excused }) => excused.map(describeDamage))),
    ...[...undecided].map(([invariant, count]) => ENGLISH.invariants.undecidedChecks(count, names[invariant])),
  ].join('; ');
}

/** The damage's line, and below it its facts in the page's words. */
export function excusedLines(damage: ExcusedDamage): readonly string[] {
  return [`  EXCUSED ${describeDamage(damage)} (${damage.kind})`, ...factLines(damage.facts)];
}

function describeDamage(damage: ExcusedDamage): string {
  return ENGLISH.invariants.damage(damage, memberName(damage.member), ENGLISH.panels.invariants.names[damage.invariant]);
}
