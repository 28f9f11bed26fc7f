/** Interned logs and sets of logs, for the search. Logs form a tree by their prefixes, and a set is a bit mask over its nodes. */
import { compareLogs } from './elections.ts';
import type { Terms } from './types.ts';

export interface Log {
  readonly terms: Terms;
  readonly parent: Log | undefined;
  readonly bit: bigint;
  /** The bits of all its prefixes, with its own. */
  readonly prefixes: bigint;
  /** The bits of the prefixes that end in a lost entry: one that is in no log of the figure. */
  readonly lostPrefixes: bigint;
  readonly children: Map<number, Log>;
}

/** The logs that a member may have at one moment. */
export interface LogSet {
  readonly id: number;
  readonly mask: bigint;
  /** The most up to date comes first. */
  readonly logs: readonly Log[];
  /** The prefixes of all its logs, and of at least one. */
  readonly inAll: bigint;
  readonly inAny: bigint;
  readonly afterVote: Map<Log, LogSet>;
  readonly afterReplication: Map<Log, LogSet>;
}

export class LogTree {
  readonly empty: Log = { terms: [], parent: undefined, bit: 1n, prefixes: 1n, lostPrefixes: 0n, children: new Map() };
  /** A measure of the time spent on building sets. */
  work = 0;
  private readonly logs: Log[] = [this.empty];
  private readonly sets = new Map<string, LogSet>();
  private readonly canResendLost: boolean;

  /** @param canResendLost whether a log can be truncated to a lost entry that it already has */
  constructor(canResendLost: boolean) {
    this.canResendLost = canResendLost;
  }

  /** A log of the figure, or a prefix of one. All of them must be added before any lost entry. */
  logOf(terms: Terms): Log {
    return terms.reduce((log, term) => this.append(log, term, false), this.empty);
  }

  append(parent: Log, term: number, isLost: boolean): Log {
    const known = parent.children.get(term);
    if (known !== undefined) return known;
    const bit = 1n << BigInt(this.logs.length);
    const lostPrefixes = isLost ? parent.lostPrefixes | bit : 0n;
    const log = { terms: [...parent.terms, term], parent, bit, prefixes: parent.prefixes | bit, lostPrefixes, children: new Map() };
    parent.children.set(term, log);
    this.logs.push(log);
    return log;
  }

  setOf(logs: readonly Log[]): LogSet {
    this.work += 4 + logs.length;
    const mask = logs.reduce((bits, log) => bits | log.bit, 0n);
    const key = mask.toString(32);
    const known = this.sets.get(key);
    if (known !== undefined) return known;
    const set: LogSet = {
      id: this.sets.size,
      mask,
      logs: [...logs].sort((a, b) => compareLogs(b.terms, a.terms)),
      inAll: logs.reduce((bits, log) => bits & log.prefixes, -1n),
      inAny: logs.reduce((bits, log) => bits | log.prefixes, 0n),
      afterVote: new Map(),
      afterReplication: new Map(),
    };
    this.sets.set(key, set);
    return set;
  }

  /** The logs of the set with which a member can vote for this candidate. */
  vote(set: LogSet, candidate: Log): LogSet {
    const known = set.afterVote.get(candidate);
    if (known !== undefined) return known;
    const result = this.setOf(set.logs.filter((log) => compareLogs(candidate.terms, log.terms) >= 0));
    set.afterVote.set(candidate, result);
    return result;
  }

  /** Adds what a leader can make of the set's logs: any prefix of its own that the follower does not have yet. */
  replicate(set: LogSet, leader: Log): LogSet {
    const known = set.afterReplication.get(leader);
    if (known !== undefined) return known;
    const added = ((leader.prefixes & ~set.inAll) | (this.canResendLost ? leader.lostPrefixes : 0n)) & ~set.mask;
    const logs = [...set.logs];
    for (let log: Log | undefined = leader; log !== undefined; log = log.parent) if ((added & log.bit) !== 0n) logs.push(log);
    const result = added === 0n ? set : this.setOf(logs);
    set.afterReplication.set(leader, result);
    return result;
  }
}
