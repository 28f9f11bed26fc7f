/** Comparisons of logs, and the election restriction (section 5.4.1 of the paper). */
import type { Ballot, Candidacy, Terms } from './types.ts';

export function majorityOf(memberCount: number): number {
  return Math.floor(memberCount / 2) + 1;
}

export function lastTerm(log: Terms): number {
  return log.at(-1) ?? 0;
}

/** Positive if `a` is more up to date than `b`. */
export function compareLogs(a: Terms, b: Terms): number {
  return lastTerm(a) - lastTerm(b) || a.length - b.length;
}

export function commonLength(a: Terms, b: Terms): number {
  const differing = a.findIndex((term, i) => term !== b[i]);
  return differing < 0 ? a.length : differing;
}

/** The length of the longest prefix that `count` of the logs share. */
export function longestPrefixOn(logs: readonly Terms[], count: number): number {
  return Math.max(...logs.map((log) => logs.map((other) => commonLength(log, other)).sort((a, b) => b - a)[count - 1] ?? 0));
}

export function startsWith(log: Terms, prefix: Terms): boolean {
  return commonLength(prefix, log) === prefix.length;
}

/** For each member, the votes that it would get in a new term. */
export function candidaciesOf(logs: readonly Terms[]): readonly Candidacy[] {
  return logs.map((candidate, i) => {
    const ballots = logs.map(
      (log, j): Ballot => ({
        voter: j + 1,
        reason: i === j ? 'self' : reasonOf(candidate, log),
        isGranted: compareLogs(candidate, log) >= 0,
      }),
    );
    return { member: i + 1, ballots, canWin: ballots.filter((ballot) => ballot.isGranted).length >= majorityOf(logs.length) };
  });
}

function reasonOf(candidate: Terms, voter: Terms): Ballot['reason'] {
  if (lastTerm(candidate) !== lastTerm(voter)) return lastTerm(candidate) > lastTerm(voter) ? 'higherLastTerm' : 'lowerLastTerm';
  return candidate.length >= voter.length ? 'notShorter' : 'shorter';
}
