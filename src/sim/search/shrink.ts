/**
 * Shrinks a counterexample by greedy delta debugging: first its schedule, whose steps follow the cluster's state, then its journal.
 * A candidate is kept only if it is still a counterexample.
 */
import { assert } from '../../base/index.ts';
import type { Action, JournalEntry } from '../run/action.ts';
import { MILLISECOND, SECOND, type SimTime } from '../run/scenario.ts';
import { type Counterexample, counterexampleOf } from './counterexample.ts';
import { executeJournal, executeSchedule, executeUntilCommit } from './execute.ts';
import { commandOf } from './operations.ts';
import type { Schedule, ScheduleOperation } from './schedule.ts';

/** The smallest cluster that tolerates a failure. */
const MIN_MEMBERS = 3;
/** A candidate may violate this much later than the best so far, as when an election is no longer triggered by an action. */
const SLACK = 2 * SECOND;
/** Times are rounded to the coarsest of these that works. */
const UNITS: readonly SimTime[] = [500, 100, 10, 1].map((ms) => ms * MILLISECOND);

type Entries = readonly Omit<JournalEntry, 'order'>[];

/** Other seeds of the scenario to try with a smaller cluster, whose members draw other election timeouts. */
const SEEDS = [1, 2, 3, 4];
/** Operations with an easier one that often has the same effect. */
const SIMPLER: Partial<Readonly<Record<ScheduleOperation, ScheduleOperation>>> = {
  partition: 'isolate',
  pause: 'isolate',
  stall: 'isolate',
  rebootAll: 'reboot',
};

/** @param onProgress called with the first counterexample, and with each better one */
export function shrink(schedule: Schedule, onProgress: (found: Counterexample) => void): Counterexample {
  const check = (candidate: Schedule) => counterexampleOf(executeSchedule(candidate));
  const first = check(schedule);
  assert(first !== undefined, 'the schedule is a counterexample');
  onProgress(first);
  let best = first;
  minimize(schedule, smallerSchedules, (candidate) => {
    const found = check(candidate);
    if (found === undefined || found.journal.length > best.journal.length) return undefined;
    best = found;
    onProgress(best);
    return candidate;
  });
  const improve = (candidatesOf: (entries: Entries) => Entries[]) => {
    best = minimize(
      best,
      (current) => candidatesOf(causesOf(current)),
      (entries, current) => {
        const found = replay(current, entries);
        // Puts that were added in place of the removed actions would be removed again without end.
        if (found === undefined || causesOf(found).length > entries.length) return undefined;
        onProgress(found);
        return found;
      },
    );
  };
  improve((entries) => [...withoutRanges(entries), ...withShorterGaps(entries), ...withoutPairs(entries)]);
  improve((entries) => [...withRounderTimes(entries)]);
  return replay(best, renumberCalls(causesOf(best))) ?? best;
}

/**
 * Replaces a value by each candidate that `check` accepts, until it accepts none. After a success it goes on from the same position
 * in the new list, because the candidates before it have mostly just failed.
 */
function minimize<Value, Candidate>(
  first: Value,
  candidatesOf: (value: Value) => readonly Candidate[],
  check: (candidate: Candidate, current: Value) => Value | undefined,
): Value {
  let best = first;
  let candidates = candidatesOf(best);
  for (let position = 0, failures = 0; failures < candidates.length;) {
    position %= candidates.length;
    const accepted = check(candidates[position] as Candidate, best); // position < length
    if (accepted === undefined) {
      position++;
      failures++;
    } else {
      best = accepted;
      candidates = candidatesOf(best);
      failures = 0;
    }
  }
  return best;
}

function smallerSchedules({ scenario, steps }: Schedule): Schedule[] {
  const schedules = [...withoutRanges(steps)].map((rest): Schedule => ({ scenario, steps: rest }));
  for (const [i, step] of steps.entries()) {
    const following = steps[i + 1];
    // Removes an operation, but not the wait before it.
    if (step.wait !== 0 && following?.wait === 0)
      schedules.push({ scenario, steps: steps.toSpliced(i, 2, { ...following, wait: step.wait }) });
    const operation = SIMPLER[step.operation];
    if (operation !== undefined) schedules.push({ scenario, steps: steps.with(i, { ...step, operation }) });
  }
  for (let members = MIN_MEMBERS; members < scenario.members; members++) {
    for (const seed of [scenario.seed, ...SEEDS]) schedules.push({ scenario: { ...scenario, members, seed }, steps });
  }
  const { oneEntry, ...plain } = scenario;
  return oneEntry === undefined ? schedules : [...schedules, { scenario: plain, steps }];
}

/** The journal without the puts that only show a stall. Each replay sends its own. */
function causesOf({ journal, stall }: Counterexample): Entries {
  return stall === undefined ? journal : journal.filter(({ at }) => at <= stall.since);
}

function replay({ scenario, violation }: Counterexample, entries: Entries): Counterexample | undefined {
  const journal = entries.map(({ at, action }, order) => ({ at, order, action }));
  return counterexampleOf(
    violation === undefined ? executeUntilCommit(scenario, journal) : executeJournal(scenario, journal, violation.time + SLACK),
  );
}

/** The list without each of its halves, quarters and so on, down to each item. */
function* withoutRanges<T>(items: readonly T[]): Generator<T[]> {
  for (let size = Math.ceil(items.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let end = items.length; end > 0; end -= size) yield items.filter((_, i) => i < end - size || i >= end);
  }
}

/** A fault and its repair can often only be removed together. */
function* withoutPairs<T>(items: readonly T[]): Generator<T[]> {
  for (let second = items.length - 1; second > 0; second--) {
    for (let first = second - 1; first >= 0; first--) yield items.filter((_, i) => i !== first && i !== second);
  }
}

/** Shortens a long gap by moving all later actions forward, by whole heartbeat intervals so that they keep their phase. */
function* withShorterGaps(entries: Entries): Generator<Entries> {
  for (const [i, { at }] of entries.entries()) {
    const gap = at - (entries[i - 1]?.at ?? 0);
    for (const reduction of [4 * SECOND, 2 * SECOND, SECOND, 400 * MILLISECOND, 100 * MILLISECOND]) {
      // A tenth of a second is left, so that the order of the actions stays visible.
      if (gap >= reduction + 100 * MILLISECOND)
        yield entries.map((entry, j) => (j < i ? entry : { ...entry, at: entry.at - reduction }));
    }
  }
}

/** Moves the actions of one instant to a rounder time, without reordering them. */
function* withRounderTimes(entries: Entries): Generator<Entries> {
  for (const time of new Set(entries.map(({ at }) => at))) {
    const before = entries.findLast(({ at }) => at < time)?.at ?? 1;
    const after = entries.find(({ at }) => at > time)?.at ?? Number.POSITIVE_INFINITY;
    for (const unit of UNITS) {
      if (time % unit === 0) break;
      for (const rounded of [Math.ceil(time / unit) * unit, Math.floor(time / unit) * unit]) {
        if (rounded >= before && rounded <= after)
          yield entries.map((entry) => (entry.at === time ? { ...entry, at: rounded } : entry));
      }
    }
  }
}

/** Numbers the calls, and the values of the puts, from 1. */
function renumberCalls(entries: Entries): Entries {
  let calls = 0;
  let puts = 0;
  const renumber = (action: Action): Action => {
    if (action.type !== 'call') return action;
    const request = action.request.type === 'put' ? { ...action.request, value: `${++puts}` } : action.request;
    return { ...action, call: ++calls, request, text: commandOf(request) };
  };
  return entries.map(({ at, action }) => ({ at, action: renumber(action) }));
}
