/** Collects what the checkers find: a bounded list of violations, excused damage, and the number of checks over time. */
import type { SimTime } from '../run/scenario.ts';
import type { Excuse, Fact } from './facts.ts';
import { type CheckedInvariant, INVARIANTS, type Invariant, invariantOf, type Violation } from './violation.ts';

/** One broken rule usually fails every later check too, so only its first violations are kept. */
const MAX_VIOLATIONS_PER_RULE = 4;
export const MAX_LISTED_WRITES = 10;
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

/** The damage of one kind that one excuse has caused. */
export interface ExcusedDamage extends Excuse {
  /** The rule that failed. `lostEntry`: committed entries were lost, and none is known to be an acknowledged write. */
  readonly kind: CheckedInvariant | 'lostEntry';
  readonly invariant: Invariant;
  /** When it first happened. */
  readonly time: SimTime;
  /** Lost writes, lost entries, or failed checks. */
  readonly count: number;
  /** The first few lost writes, or the two facts of the first failed check. */
  readonly facts: readonly Fact[];
}

interface DamageRecord extends Omit<ExcusedDamage, 'count' | 'facts'> {
  readonly series: CountSeries;
  readonly facts: Fact[];
}

export interface Findings {
  /** In time order. Replaced when one is added, so that a change shows in its identity. */
  violations: readonly Violation[];
  /** In the order of their first occurrence. */
  readonly excused: DamageRecord[];
  readonly checks: Readonly<Record<Invariant, CountSeries>>;
  /** Checks that could not be decided either way. */
  readonly undecided: Readonly<Record<Invariant, CountSeries>>;
}

export function createFindings(): Findings {
  // The object has a key for every invariant.
  const create = () =>
    Object.fromEntries(INVARIANTS.map((name): [Invariant, CountSeries] => [name, createSeries()])) as Findings['checks'];
  return { violations: [], excused: [], checks: create(), undecided: create() };
}

function createSeries(): CountSeries {
  return { total: 0, times: [], totals: [], spacing: 1 };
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
  if (times.length > MAX_POINTS) downsample(series, Math.ceil((2 * time) / MAX_POINTS));
}

/** Keeps the last point of each interval of `spacing` µs. */
function downsample(series: CountSeries, spacing: SimTime): void {
  const { times, totals } = series;
  const intervalAt = (i: number) => Math.floor((times[i] ?? Number.POSITIVE_INFINITY) / spacing);
  const isKept = (_: number, i: number) => intervalAt(i) !== intervalAt(i + 1);
  Object.assign(series, { spacing, times: times.filter(isKept), totals: totals.filter(isKept) });
}

/** The total just before `time`. */
export function countBefore({ times, totals }: CountSeries, time: SimTime): number {
  return totals[times.findLastIndex((each) => each < time)] ?? 0;
}

/** Records damage that is no violation. Each of `facts` is a lost write for the kind `lostWrite`. */
export function addExcused(
  { excused }: Findings,
  kind: ExcusedDamage['kind'],
  { cause, member }: Excuse,
  time: SimTime,
  facts: readonly Fact[],
  amount = 1,
): void {
  let record = excused.find((each) => each.kind === kind && each.cause === cause && each.member === member);
  if (record === undefined) {
    const invariant = (kind === 'lostEntry' ? undefined : invariantOf(kind)) ?? 'durability';
    record = { kind, invariant, cause, member, time, series: createSeries(), facts: [] };
    excused.push(record);
  }
  if (kind === 'lostWrite' || record.series.total === 0)
    record.facts.push(...facts.slice(0, MAX_LISTED_WRITES - record.facts.length));
  count(record.series, time, amount);
}

/** The excused damage before `time`, lost writes first. */
export function excusedBefore({ excused }: Findings, time: SimTime): ExcusedDamage[] {
  return excused
    .filter((record) => record.time < time)
    .map(({ series, facts, ...record }) => {
      const total = Math.max(1, countBefore(series, time));
      return { ...record, count: total, facts: facts.slice(0, record.kind === 'lostWrite' ? total : undefined) };
    })
    .sort((a, b) => Number(b.kind === 'lostWrite') - Number(a.kind === 'lostWrite'));
}

/** When damage was first excused, and when a check was first undecided; Infinity = never. */
export interface FirstExceptions {
  readonly excusedAt: SimTime;
  readonly undecidedAt: SimTime;
}

export function firstExceptions({ excused, undecided }: Findings): FirstExceptions {
  return {
    excusedAt: Math.min(...excused.map(({ time }) => time)),
    undecidedAt: Math.min(...Object.values(undecided).flatMap(({ times }) => times.slice(0, 1))),
  };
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
  const violatingFact = violation.facts?.[1];
  if (known.some(({ facts }) => facts?.[1].member === violatingFact?.member && facts?.[1].client === violatingFact?.client)) return;
  findings.violations = [...findings.violations, violation].sort((a, b) => a.time - b.time);
}
