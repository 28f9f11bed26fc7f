/**
 * Decides an attempt from its trace. The conditions are evaluated at fixed moments: after each instant that changes the cluster,
 * every `SAMPLE_INTERVAL` from the start, and at the time limit. So the verdict does not depend on how the trace arrives: frame by
 * frame on the page, or in large steps in a replay.
 */
import { type JournalEntry, MILLISECOND, ROW_KIND, type SimTime } from '../../sim/index.ts';
import { createFrameBuilder, type FrameBuilder, project, type Recording, recordedRow } from '../../view/index.ts';
import { environmentOf } from '../conditions/clusterFunctions.ts';
import { type Expression, holds } from '../conditions/evaluate.ts';
import { compileGoal } from '../conditions/goal.ts';
import type { Challenge } from './challenge.ts';
import { checkJournal, type JournalCheck } from './checkJournal.ts';
import type { ChallengeVerdict, Outcome } from './verdict.ts';

/** Conditions on elapsed time can become true while nothing happens. */
const SAMPLE_INTERVAL = 100 * MILLISECOND;
/** Bounds the cost of a verdict. Nine idle members stay below it for the longest limit. */
const MAX_ATTEMPT_ROWS = 600_000;
/**
 * Duplication can multiply messages without end (docs/dev/simulation.md), and each moment costs time for every message in flight.
 */
const MAX_COPIES_IN_FLIGHT = 2_000;

export class Judge {
  readonly #challenge: Challenge;
  readonly #frames: FrameBuilder;
  readonly #conditions = new Map<string, Expression>();
  #check: (JournalCheck & { readonly length: number }) | undefined;
  /** The actions up to the last moment that was evaluated. */
  readonly #executed: JournalEntry[] = [];
  #firstRow: number | undefined;
  #doesMissHold = false;
  /** Counted when the feedback appears, because its condition still holds while the action that ends it is in flight. */
  #actionCountAtMiss = Number.POSITIVE_INFINITY;
  /** All moments before this time have been evaluated. */
  judgedUntil: SimTime;
  /** Index into `missed` of the latest feedback. */
  miss: number | undefined;
  /** The user has acted since that feedback appeared, and its condition no longer holds. The verdict does not depend on it. */
  isMissEarlier = false;
  verdict: ChallengeVerdict | undefined;

  /** @param recording the attempt's trace from time 0, which may grow between calls of {@link advance} */
  constructor(challenge: Challenge, recording: Recording) {
    this.#challenge = challenge;
    this.#frames = createFrameBuilder(recording);
    this.judgedUntil = challenge.run.end;
    const { goal, always, impossibleAfter, missed } = challenge;
    for (const text of [goal, always, impossibleAfter, ...missed.map(({ when }) => when)]) {
      if (text === undefined) continue;
      const compiled = compileGoal(text);
      if (compiled.ok) this.#conditions.set(text, compiled.value);
      else this.verdict = { outcome: 'unreadable', at: this.judgedUntil };
    }
  }

  /**
   * Evaluates the moments before `until`, which the recording must cover.
   *
   * @param journal at least the actions before `until`; it may only grow between calls
   */
  advance(journal: readonly JournalEntry[], until: SimTime): ChallengeVerdict | undefined {
    if (this.verdict !== undefined) return this.verdict;
    if (this.#check?.length !== journal.length) this.#check = { ...checkJournal(this.#challenge, journal), length: journal.length };
    const { rejection } = this.#check;
    while (this.verdict === undefined) {
      const at = this.#nextEvaluationTime();
      if (rejection !== undefined && rejection.at <= at && rejection.at < until) this.verdict = rejection;
      else if (at < until) this.#evaluate(journal, at);
      else break;
    }
    return this.verdict;
  }

  #nextEvaluationTime(): SimTime {
    const { run, limit } = this.#challenge;
    const { recording, fold } = this.#frames;
    const sample = Math.min(run.end + Math.ceil((this.judgedUntil - run.end) / SAMPLE_INTERVAL) * SAMPLE_INTERVAL, run.end + limit);
    // The first moment is the start itself. After it, the fold stands at the first row that has not been evaluated.
    if (this.judgedUntil === run.end) return sample;
    for (let position = fold.position; position < recording.count; position++) {
      const { time, kind } = recordedRow(recording, position);
      if (time >= sample) break;
      // No condition reads messages in flight or timers, which are all the rows of an idle cluster.
      if (kind !== ROW_KIND.send && kind !== ROW_KIND.timer) return time;
    }
    return sample;
  }

  #evaluate(journal: readonly JournalEntry[], at: SimTime): void {
    const { goal, always, impossibleAfter, missed, run, limit } = this.#challenge;
    const executed = this.#executed;
    for (let entry = journal[executed.length]; entry !== undefined && entry.at <= at; entry = journal[executed.length])
      executed.push(entry);
    const facts = environmentOf({ frame: project(this.#frames, at), journal: executed });
    const isTrue = (text: string) => holds(this.#conditions.get(text) as Expression, facts); // compiled by the constructor
    this.judgedUntil = at + 1;
    this.#firstRow ??= this.#frames.fold.position;
    this.#updateFeedback(missed.findIndex(({ when }) => isTrue(when)));

    if (always !== undefined && !isTrue(always)) this.fail('violated', at);
    else if (isTrue(goal)) this.verdict = { outcome: 'solved', at };
    else if (impossibleAfter !== undefined && isTrue(impossibleAfter)) this.verdict = { outcome: 'impossible', at };
    else if (at === run.end + limit) this.fail('timeout', at);
    else if (this.#frames.fold.position - this.#firstRow > MAX_ATTEMPT_ROWS || this.#hasTooManyCopies()) this.fail('tooLong', at);
  }

  /** @param miss the first entry of `missed` that holds now, or -1 */
  #updateFeedback(miss: number): void {
    if (miss >= 0 && (miss !== this.miss || !this.#doesMissHold)) {
      this.miss = miss;
      this.#actionCountAtMiss = this.#executed.length;
    }
    this.#doesMissHold = miss >= 0;
    this.isMissEarlier = miss < 0 && this.#executed.length > this.#actionCountAtMiss;
  }

  #hasTooManyCopies(): boolean {
    const { flights } = this.#frames.frame;
    return (
      flights.length > MAX_COPIES_IN_FLIGHT && flights.filter(({ fault }) => fault === 'duplicated').length > MAX_COPIES_IN_FLIGHT
    );
  }

  /** Ends the attempt with the latest feedback. */
  fail(outcome: Outcome, at: SimTime): ChallengeVerdict {
    this.verdict = { outcome, at, ...(this.miss !== undefined && { miss: this.miss }) };
    return this.verdict;
  }
}
