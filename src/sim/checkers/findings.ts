/** Collects what the checkers find: a bounded list of violations, and the number of checks over time. */
import type { SimTime } from '../run/scenario.ts';
import { type CheckedInvariant, INVARIANTS, type Invariant, type Violation } from './violation.ts';

/** One broken rule usually fails every later check too, so only its first violations are kept. */
const MAX_VIOLATIONS_PER_RULE = 4;
/** A series with more points than this is thinned to half. */
const MAX_POINTS = 8_192;

/** A running total with its earlier values. It is exact until it has been thinned, and a lower bound for past times after that. */
export interface CountSeries {
  total: number;
  /** The total was `totals[i]` after the instant `times[i]`. */
  times: SimTime[];
  totals: number[];
  /** There is at most one point in each interval of this many µs. */
  spacing: SimTime;
}

export interface Findings {
  /** In time order. Replaced when one is added, so that a change shows in its identity. */
  violations: readonly Violation[];
  readonly checks: Readonly<Record<Invariant, CountSeries>>;
  /** Checks that could not be decided either way. */
  readonly undecided: Readonly<Record<Invariant, CountSeries>>;
}

export function createFindings(): Findings {
  const create = () =>
    Object.fromEntries(
      INVARIANTS.map((name): [Invariant, CountSeries] => [name, { total: 0, times: [], totals: [], spacing: 1 }]),
    ) as Findings['checks']; // it has every invariant
  return { violations: [], checks: create(), undecided: create() };
}

/** Adds to a series, as in `count(findings.checks.logMatching, time)`. A time before the last one counts as the last one. */
export function count(series: CountSeries, time: SimTime, amount = 1): void {
  if (amount <= 0) return;
  series.total += amount;
  const { times, totals, spacing } = series;
  const last = times.length - 1;
  const lastTime = last < 0 ? undefined : times[last];
  if (lastTime !== undefined && Math.floor(time / spacing) <= Math.floor(lastTime / spacing)) {
    times[last] = Math.max(time, lastTime);
    totals[last] = series.total;
    return;
  }
  times.push(time);
  totals.push(series.total);
  if (times.length > MAX_POINTS) thin(series, Math.ceil((2 * time) / MAX_POINTS));
}

/** Keeps the last point of each interval of `spacing` µs. */
function thin(series: CountSeries, spacing: SimTime): void {
  const { times, totals } = series;
  const intervalAt = (i: number) => Math.floor((times[i] ?? Number.POSITIVE_INFINITY) / spacing);
  const isKept = (_: number, i: number) => intervalAt(i) !== intervalAt(i + 1);
  Object.assign(series, { spacing, times: times.filter(isKept), totals: totals.filter(isKept) });
}

/** The total just before `time`. */
export function countBefore({ times, totals }: CountSeries, time: SimTime): number {
  return totals[times.findLastIndex((each) => each < time)] ?? 0;
}

/**
 * Records a violation, unless its rule has enough of them, or one by the same member or client.
 *
 * @param describe builds the violation; it is not called once the rule has enough
 */
export function addViolation(findings: Findings, rule: CheckedInvariant, describe: () => Violation): void {
  const known = findings.violations.filter((each) => each.rule === rule);
  if (known.length >= MAX_VIOLATIONS_PER_RULE) return;
  const violation = describe();
  const culpritFact = violation.facts?.[1];
  if (known.some(({ facts }) => facts?.[1].member === culpritFact?.member && facts?.[1].client === culpritFact?.client)) return;
  findings.violations = [...findings.violations, violation].sort((a, b) => a.time - b.time);
}
