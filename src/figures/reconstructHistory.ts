/** Turns the elections that the search found into a history, by choosing each member's log from the last term back to the first. */
import { assert } from '../base/index.ts';
import type { Log, LogSet } from './logTree.ts';
import type { TermStep } from './types.ts';

/** One term of the search. Members are positions in the search's state. */
export interface Election {
  readonly term: number;
  readonly leader: number;
  /** Without the leader. */
  readonly voters: readonly { readonly member: number }[];
  /** The leader's log at the election, and at the end of the term. */
  readonly elected: Log;
  readonly appended: Log;
  /** The logs that each follower may have had at the election. */
  readonly before: readonly LogSet[];
  readonly previous: Election | undefined;
}

/** Bipartite matching: for each set, the position of a log in it, or -1. Undefined unless every log gets a set of its own. */
export function matchMembers(logs: readonly Log[], sets: readonly LogSet[]): readonly number[] | undefined {
  const matched = sets.map(() => -1);
  const place = (position: number, tried: Set<number>): boolean =>
    sets.some((set, i) => {
      if (tried.has(i) || (set.mask & (logs[position]?.bit ?? 0n)) === 0n) return false;
      tried.add(i);
      const occupant = matched[i] ?? -1;
      if (occupant >= 0 && !place(occupant, tried)) return false;
      matched[i] = position;
      return true;
    });
  return logs.every((_, position) => place(position, new Set())) ? matched : undefined;
}

/**
 * Extends a matching of the known logs to the whole figure: each set that is left over gives its least up-to-date log to an unknown
 * row.
 * @returns the last two arguments of {@link stepsOf}
 */
export function withUnknownLogs(
  figure: readonly (Log | undefined)[],
  matched: readonly number[],
  sets: readonly LogSet[],
): [rows: readonly number[], goal: readonly Log[]] {
  const known = [...figure.keys()].filter((row) => figure[row] !== undefined);
  const unknown = [...figure.keys()].filter((row) => figure[row] === undefined);
  const rows = matched.map((position) => known[position] ?? unknown.shift() ?? 0);
  return [rows, figure.flatMap((log, row) => log ?? sets[rows.indexOf(row)]?.logs.slice(-1) ?? [])];
}

/** @param rows for each member of the search, its position in `goal` */
export function stepsOf(last: Election | undefined, rows: readonly number[], goal: readonly Log[]): TermStep[] {
  const steps: TermStep[] = [];
  const numberOf = (member: number) => (rows[member] ?? 0) + 1;
  let logs = goal;
  for (let election = last; election !== undefined; election = election.previous) {
    const { term, elected, appended, before } = election;
    const leader = numberOf(election.leader);
    const earlier = logs.map((log, row) => (row + 1 === leader ? elected : logBefore(log, before[rows.indexOf(row)])));
    steps.unshift({
      term,
      leader,
      voters: [leader, ...election.voters.map(({ member }) => numberOf(member))].sort((a, b) => a - b),
      appended: appended.terms.length - elected.terms.length,
      replicated: logs.flatMap((log, row) =>
        row + 1 === leader || log === earlier[row] ? [] : [{ member: row + 1, upTo: log.terms.length }],
      ),
      logs: logs.map((log) => log.terms),
    });
    logs = earlier;
  }
  return steps;
}

/** A follower's log before the term: the same if possible, else its longest prefix, else one that the leader overwrites. */
function logBefore(after: Log, options: LogSet | undefined): Log {
  const log =
    options?.logs.find(({ bit }) => (after.prefixes & bit) !== 0n) ??
    options?.logs.find(({ prefixes }) => (prefixes & after.bit) === 0n);
  assert(log !== undefined, 'a log of a set follows from the set before');
  return log;
}
