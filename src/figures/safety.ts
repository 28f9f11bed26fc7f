/**
 * Finds the entries that every future leader has, without a search (see the README for the argument). A leader that sends only a
 * prefix can truncate a follower and lower its last term, so a member that cannot win now may win later.
 */
import { assert } from '../base/index.ts';
import { commonLength, compareLogs, majorityOf, startsWith } from './elections.ts';
import type { Safety, TermStep, Terms } from './types.ts';

/** Two electable members whose logs diverge. `prefix` ends with the first entry that `holder` has and `rival` lacks. */
interface Fork {
  readonly holder: number;
  readonly rival: number;
  readonly prefix: Terms;
}

/** @param term the last term that has begun */
export function safetyOf(logs: readonly Terms[], term: number): Safety {
  const losses: Safety['losses'][number][] = [];
  let prefix: Terms = [];
  for (let index = 1; prefix.length === index - 1; index++) {
    const before = prefix;
    for (const next of new Set(logs.flatMap((log) => (startsWith(log, before) ? log.slice(index - 1, index) : [])))) {
      const future = new Future(logs, term).lose([...before, next]);
      if (future === undefined) prefix = [...before, next];
      else losses.push({ index, term: next, future });
    }
  }
  return { prefix, losses };
}

/** Builds a future term by term. Members are positions in `logs`. */
class Future {
  private readonly steps: TermStep[] = [];
  private readonly members: readonly number[];
  private logs: readonly Terms[];
  private term: number;

  constructor(logs: readonly Terms[], term: number) {
    this.logs = logs;
    this.term = term;
    this.members = logs.map((_, member) => member);
  }

  /** A future after which no log has the last entry of `entry`; undefined if there is none. */
  lose(entry: Terms): readonly TermStep[] | undefined {
    const lacksEntry = (member: number) => !startsWith(this.log(member), entry);
    for (;;) {
      const electable = this.members.filter((member) => this.canWin(member));
      const winner = electable.find(lacksEntry);
      if (winner !== undefined) {
        const appended = startsWith(entry, this.log(winner)) ? 1 : 0;
        const holders = this.members.filter((member) => !lacksEntry(member));
        this.lead(winner, appended, holders, this.log(winner).length + appended);
        return this.steps;
      }
      const fork = this.lowestFork(electable);
      if (fork === undefined) return undefined;
      const reachable = this.members.filter((member) => compareLogs(this.log(member), fork.prefix) >= 0);
      const lower = this.lowestFork(reachable);
      const hasLowerFork = lower !== undefined && compareLogs(lower.prefix, fork.prefix) < 0;
      const next = reachable.find(lacksEntry) ?? (hasLowerFork ? this.memberOutside(fork, lower) : undefined);
      if (next === undefined) return undefined;
      this.makeElectable(next, fork);
    }
  }

  /** The member of the lower fork that branches off the path to the higher one. */
  private memberOutside(higher: Fork, lower: Fork): number {
    return startsWith(higher.prefix, lower.prefix) ? lower.rival : lower.holder;
  }

  /** The fork of these members whose prefix is the least up to date. */
  private lowestFork(members: readonly number[]): Fork | undefined {
    const forks = members.flatMap((holder) =>
      members.flatMap((rival) => {
        const length = commonLength(this.log(holder), this.log(rival));
        const diverges = length < Math.min(this.log(holder).length, this.log(rival).length);
        return diverges ? [{ holder, rival, prefix: this.log(holder).slice(0, length + 1) }] : [];
      }),
    );
    return forks.sort((a, b) => compareLogs(a.prefix, b.prefix))[0];
  }

  /** Truncates the logs that are ahead of the candidate's to the fork's prefix. */
  private makeElectable(candidate: number, { holder, rival, prefix }: Fork): void {
    const ahead = this.members.filter((member) => member !== holder && compareLogs(this.log(member), this.log(candidate)) > 0);
    const withPrefix = ahead.filter((member) => startsWith(this.log(member), prefix));
    if (this.members.length - 1 - withPrefix.length < majorityOf(this.members.length)) {
      // The holder cannot truncate a log that has the prefix, so the rival overwrites those first. A new entry keeps the holder
      // electable.
      if (compareLogs(this.log(rival), this.log(holder)) > 0) this.lead(holder, 1, [], 0);
      this.lead(rival, 0, withPrefix, prefix.length);
    }
    this.lead(holder, 0, ahead, prefix.length);
  }

  private lead(leader: number, appended: number, followers: readonly number[], upTo: number): void {
    assert(this.canWin(leader), 'the leader of a future has a majority');
    const voters = this.votersOf(leader).map((member) => member + 1);
    this.term++;
    const leaderLog = [...this.log(leader), ...new Array<number>(appended).fill(this.term)];
    const sent = leaderLog.slice(0, upTo);
    const changed = followers.filter((member) => !startsWith(this.log(member), sent));
    this.logs = this.logs.map((log, member) => (member === leader ? leaderLog : changed.includes(member) ? sent : log));
    const replicated = changed.map((member) => ({ member: member + 1, upTo }));
    this.steps.push({ term: this.term, leader: leader + 1, voters, appended, replicated, logs: this.logs });
  }

  private canWin(candidate: number): boolean {
    return this.votersOf(candidate).length >= majorityOf(this.members.length);
  }

  private votersOf(candidate: number): number[] {
    return this.members.filter((member) => compareLogs(this.log(candidate), this.log(member)) >= 0);
  }

  private log(member: number): Terms {
    return this.logs[member] ?? [];
  }
}
