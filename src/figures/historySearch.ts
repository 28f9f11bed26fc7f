/**
 * A depth-first search over the leaders and voters of each term. It does not branch on replication: a state has, for each
 * member, the set of logs that it may have. Members are interchangeable until they are matched with the figure's logs at the end.
 */
import { lastTerm, majorityOf } from './elections.ts';
import { type Log, type LogSet, LogTree } from './logTree.ts';
import { type Election, matchMembers, stepsOf, withUnknownLogs } from './reconstructHistory.ts';
import type { Figure, TermStep } from './types.ts';

export interface HistorySearchOptions {
  /** The last term of a history; may be infinite. */
  readonly lastTerm: number;
  /**
   * Entries that are in no log of the figure: `none`, `one` per term, or `any`. The last allows more than Raft does (see the
   * README), so it can only prove that there is no history.
   */
  readonly lostEntries: 'none' | 'one' | 'any';
  /** The most leaders in terms of which the figure has no entry; may be infinite. */
  readonly extraLeaders: number;
  readonly maxSteps: number;
}

export type SearchResult = { readonly steps: number } & (
  | { readonly type: 'found'; readonly history: () => readonly TermStep[] }
  /** `unelected` is the first term of the figure whose election never succeeded. */
  | { readonly type: 'exhausted'; readonly unelected: number | undefined; readonly neededMoreLeaders: boolean }
  | { readonly type: 'outOfSteps' }
);

/** A term of which the figure has entries: its leader's log at the election, and after appending them. */
interface KnownTerm {
  readonly term: number;
  readonly elected: Log;
  readonly appended: Log;
}

interface State {
  readonly sets: readonly LogSet[];
  /** How many known terms are over. */
  readonly stage: number;
  readonly term: number;
  readonly extraLeaders: number;
  readonly election: Election | undefined;
}

/** With `any` lost entries, a longer run of unknown terms counts as endless, so that a state is not revisited for each term. */
const MAX_COUNTED_TERMS = 3;

/** The logs must break none of the rules of `findBrokenRule`. */
export function searchHistory(figure: Figure, options: HistorySearchOptions): SearchResult {
  return new Search(figure, options).run();
}

class Search {
  private readonly options: HistorySearchOptions;
  private readonly tree: LogTree;
  /** The figure's logs; undefined if unknown. */
  private readonly rows: readonly (Log | undefined)[];
  /** The known ones. */
  private readonly goal: readonly Log[];
  private readonly known: readonly KnownTerm[];
  /** For each visited state, the most terms that were left before the next known one. */
  private readonly visited = new Map<string, number>();
  private steps = 0;
  private electedCount = 0;
  private neededMoreLeaders = false;

  constructor({ logs, unknown }: Figure, options: HistorySearchOptions) {
    this.options = options;
    this.tree = new LogTree(options.lostEntries === 'any');
    this.rows = logs.map((log, i) => (unknown?.[i] ? undefined : this.tree.logOf(log)));
    this.goal = this.rows.filter((log) => log !== undefined);
    this.known = [...new Set(logs.flat())]
      .sort((a, b) => a - b)
      .map((term) => {
        const longest = logs.map((log) => log.slice(0, log.lastIndexOf(term) + 1)).reduce((a, b) => (b.length > a.length ? b : a));
        return { term, elected: this.tree.logOf(longest.slice(0, longest.indexOf(term))), appended: this.tree.logOf(longest) };
      });
  }

  run(): SearchResult {
    const sets = this.rows.map(() => this.tree.setOf([this.tree.empty]));
    const start: State = { sets, stage: 0, term: 0, extraLeaders: this.options.extraLeaders, election: undefined };
    const stack: Iterator<State | undefined>[] = [[start].values()];
    for (let top = stack.at(-1); top !== undefined; top = stack.at(-1)) {
      this.steps += sets.length;
      const steps = this.steps + this.tree.work;
      if (steps > this.options.maxSteps) return { type: 'outOfSteps', steps };
      const next = top.next();
      if (next.done) stack.pop();
      const state: State | undefined = next.done ? undefined : next.value;
      if (state === undefined || !this.visit(state) || !this.canReachGoal(state)) continue;
      const members = state.stage === this.known.length ? matchMembers(this.goal, state.sets) : undefined;
      if (members !== undefined)
        return { type: 'found', steps, history: () => stepsOf(state.election, ...withUnknownLogs(this.rows, members, state.sets)) };
      stack.push(this.successors(state));
    }
    const unelected = this.known[this.electedCount]?.term;
    return { type: 'exhausted', steps: this.steps + this.tree.work, unelected, neededMoreLeaders: this.neededMoreLeaders };
  }

  /** Records the state. False if it was visited with as many terms left. */
  private visit(state: State): boolean {
    const ids = state.sets.map((set) => set.id).sort((a, b) => a - b);
    const key = `${state.stage} ${state.extraLeaders} ${ids.join()}`;
    const termsLeft = Math.min(this.unknownTermsLeft(state), state.extraLeaders);
    if ((this.visited.get(key) ?? -1) >= termsLeft) return false;
    this.visited.set(key, termsLeft);
    return true;
  }

  private unknownTermsLeft({ stage, term }: State): number {
    const end = this.known[stage]?.term ?? this.options.lastTerm + 1;
    const count = end - (this.known[stage - 1]?.term ?? 0) - 1;
    return this.options.lostEntries === 'any' && count > MAX_COUNTED_TERMS ? Number.POSITIVE_INFINITY : end - term - 1;
  }

  /** False if an entry of the figure is gone, or too few members can have the logs that no later leader can send. */
  private canReachGoal(state: State): boolean {
    this.steps += 2 * state.sets.length;
    const held = state.sets.reduce((bits, set) => bits | set.inAny, 0n);
    if (this.known.some(({ appended }, i) => i < state.stage && (held & appended.bit) === 0n)) return false;
    const later = this.known.slice(state.stage);
    if (this.options.lastTerm - state.term > later.length) {
      if (state.extraLeaders > 0) return true;
      this.neededMoreLeaders = true;
    }
    const sendable = later.reduce((bits, { appended }) => bits | appended.prefixes, 0n) & ~this.tree.empty.bit;
    const fixed = this.goal.filter((log) => (sendable & log.bit) === 0n);
    return matchMembers(fixed, state.sets) !== undefined;
  }

  /** Yields undefined for work that gave no state, so that it is counted. */
  private *successors(state: State): Generator<State | undefined> {
    const { sets, stage, extraLeaders } = state;
    const leaders = [...sets.entries()].filter(([member, set]) => sets.indexOf(set) === member);
    // Members that have led or voted have fewer logs left. Using them again keeps the others free.
    leaders.sort(([, a], [, b]) => a.logs.length - b.logs.length);
    const known = this.known[stage];
    if (known !== undefined) {
      const next = { stage: stage + 1, term: known.term, extraLeaders };
      for (const [leader, set] of leaders) {
        if ((set.mask & known.elected.bit) === 0n) continue;
        for (const log of this.withLostEntry(known.appended, known.term))
          yield* this.elect(state, next, leader, known.elected, log);
      }
    }
    if (this.unknownTermsLeft(state) <= 0) return;
    if (extraLeaders === 0) {
      this.neededMoreLeaders = true;
      return;
    }
    const isEndless = this.unknownTermsLeft(state) === Number.POSITIVE_INFINITY && this.options.lostEntries === 'any';
    // In an endless run, all lost entries share one term between the known ones, which keeps the states finite.
    const next = { stage, term: state.term + (isEndless ? 0 : 1), extraLeaders: extraLeaders - 1 };
    for (const [leader, set] of leaders) {
      for (const elected of set.logs) {
        for (const log of this.withLostEntry(elected, isEndless ? state.term + 0.5 : next.term)) {
          const isUseful = log !== elected || sets.some((other, i) => i !== leader && this.tree.replicate(other, log) !== other);
          if (isUseful) yield* this.elect(state, next, leader, elected, log);
          yield undefined;
        }
      }
    }
  }

  /** The log, and the log with a lost entry of this term if the options allow one. */
  private withLostEntry(log: Log, term: number): Log[] {
    const isRepeated = log.lostPrefixes !== 0n && lastTerm(log.terms) === term;
    return this.options.lostEntries === 'none' || isRepeated ? [log] : [log, this.tree.append(log, term, true)];
  }

  /** The states after a term with this leader, one for each choice of voters. */
  private *elect(
    state: State,
    next: Omit<State, 'sets' | 'election'>,
    leader: number,
    elected: Log,
    appended: Log,
  ): Generator<State> {
    const { tree } = this;
    const abstaining = state.sets.map((set, i) => (i === leader ? tree.setOf([appended]) : tree.replicate(set, appended)));
    const free: Voter[] = [];
    const restricted: Voter[] = [];
    for (const [member, before] of state.sets.entries()) {
      const voting = tree.vote(before, elected);
      if (member === leader || voting.logs.length === 0) continue;
      const after = tree.replicate(voting, appended);
      (after === abstaining[member] ? free : restricted).push({ member, before, voting, after });
    }
    const needed = majorityOf(state.sets.length) - 1;
    restricted.sort((a, b) => a.before.logs.length - b.before.logs.length || a.before.id - b.before.id);
    for (const voters of chooseVoters(free.slice(0, needed), restricted, needed)) {
      this.electedCount = Math.max(this.electedCount, next.stage);
      const sets = [...abstaining];
      const before = [...state.sets];
      for (const { member, voting, after } of voters) {
        sets[member] = after;
        before[member] = voting;
      }
      const { stage, term, extraLeaders } = next;
      const election = { term, leader, voters, elected, appended, before, previous: state.election };
      yield { stage, term, extraLeaders, sets, election };
    }
  }
}

/** A member's set before a term, at its vote, and after the term. */
interface Voter {
  readonly member: number;
  readonly before: LogSet;
  readonly voting: LogSet;
  readonly after: LogSet;
}

/** Fills `chosen` up to `count` in every distinct way. Candidates with equal sets must be adjacent. */
function* chooseVoters(chosen: readonly Voter[], candidates: readonly Voter[], count: number): Generator<readonly Voter[]> {
  if (chosen.length === count) yield chosen;
  else if (chosen.length + candidates.length >= count) {
    for (const [i, voter] of candidates.entries()) {
      if (voter.before !== candidates[i - 1]?.before) yield* chooseVoters([...chosen, voter], candidates.slice(i + 1), count);
    }
  }
}
