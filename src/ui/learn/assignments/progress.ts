/**
 * A student's progress in an assignment, and the rules for changing it: the first answer and the best attempt count. Pure.
 * Each part has the time of its change, in ms since 1970, so that copies merge in any order. Version 0.2 stored no times; they
 * count as 0.
 */
import {
  type Assignment,
  answersTo,
  type Choice,
  type Item,
  type ItemWork,
  type Submission,
  type SubmittedAttempt,
} from '../../../assignments/index.ts';
import { deepEqual } from '../../../base/index.ts';
import { isPassed, type Outcome } from '../../../lessons/index.ts';

export interface ItemProgress extends ItemWork {
  /** Of `attempt`, as the page judged it. It is not handed in: grading replays the attempt. */
  readonly outcome?: Outcome | undefined;
  /** The lesson step seen last, from 0. */
  readonly step?: number | undefined;
  /** The lesson's last step has been reached. */
  readonly hasEnded?: boolean | undefined;
  /** One for each of `answers`. */
  readonly answeredAt?: readonly number[] | undefined;
  readonly attemptedAt?: number | undefined;
  readonly steppedAt?: number | undefined;
  /** The name that the answered exercises were drawn from. */
  readonly drawnFor?: string | undefined;
}

export interface AssignmentProgress {
  /** When the student last started over. Copies from before then are discarded. */
  readonly resetAt?: number | undefined;
  readonly name: string;
  readonly namedAt?: number | undefined;
  /** Exercises have been drawn from the name, so it no longer changes. */
  readonly isNameFixed?: boolean | undefined;
  /** One for each item of the assignment. */
  readonly items: readonly ItemProgress[];
}

type ItemStatus = 'open' | 'begun' | 'done';

export function emptyProgress({ items }: Assignment): AssignmentProgress {
  return { name: '', items: items.map((item) => ({ answers: answersTo(item) })) };
}

/** A change must be later than the one that it replaces, also within a millisecond or after the clock was set back. */
function nextTimestamp(replacedAt: number | undefined, now: number): number {
  return Math.max(now, (replacedAt ?? 0) + 1);
}

export function resetProgress(progress: AssignmentProgress, assignment: Assignment, now: number): AssignmentProgress {
  return { ...emptyProgress(assignment), resetAt: nextTimestamp(progress.resetAt, now) };
}

export function withName(progress: AssignmentProgress, name: string, now: number): AssignmentProgress {
  return progress.isNameFixed ? progress : { ...progress, name, namedAt: nextTimestamp(progress.namedAt, now) };
}

/** Has no effect if the name is blank, or one is fixed already. */
export function withFixedName(progress: AssignmentProgress, name: string, now: number): AssignmentProgress {
  return name.trim() === '' ? progress : { ...withName(progress, name.trim(), now), isNameFixed: true };
}

/** @param name the name that the exercise was drawn from. Has no effect if another tab had fixed a different one before. */
export function withExerciseAnswer(
  progress: AssignmentProgress,
  name: string,
  index: number,
  exercise: number,
  answer: Choice,
  now: number,
): AssignmentProgress {
  const item = progress.items[index];
  if (item === undefined || name !== progress.name) return progress;
  return { ...progress, items: progress.items.with(index, { ...withAnswer(item, exercise, answer, now), drawnFor: name }) };
}

export function withStep(progress: ItemProgress, step: number, isLast: boolean, now: number): ItemProgress {
  return { ...progress, step, hasEnded: progress.hasEnded || isLast, steppedAt: nextTimestamp(progress.steppedAt, now) };
}

export function withAnswer(progress: ItemProgress, question: number, answer: Choice, now: number): ItemProgress {
  const { answers, answeredAt } = progress;
  if (answers[question] !== undefined) return progress;
  return {
    ...progress,
    answers: answers.map((first, i) => (i === question ? answer : first)),
    answeredAt: answers.map((_, i) => (i === question ? now : (answeredAt?.[i] ?? 0))),
  };
}

/** @param attemptedAt when the student last acted in it */
export function withAttempt(
  progress: ItemProgress,
  attempt: SubmittedAttempt,
  outcome: Outcome,
  attemptedAt: number,
): ItemProgress {
  const next = { ...progress, attempt, outcome, attemptedAt };
  return isBetterAttempt(next, progress) ? next : progress;
}

const RANK = { none: 0, idle: 1, unfinished: 2, failed: 3, passed: 4 };

function rankOf({ attempt, outcome }: ItemProgress): number {
  if (attempt === undefined || outcome === undefined) return RANK.none;
  if (isPassed({ outcome })) return RANK.passed;
  // A run that was left alone until its time ran out must not replace real work.
  if (attempt.journal.length === 0) return RANK.idle;
  return outcome === 'unfinished' ? RANK.unfinished : RANK.failed;
}

/** The first pass stays. Among other attempts of one rank the latest counts, as far as it was played. */
function isBetterAttempt(a: ItemProgress, b: ItemProgress): boolean {
  const timeDifference = (a.attemptedAt ?? 0) - (b.attemptedAt ?? 0);
  const endDifference = (a.attempt?.end ?? 0) - (b.attempt?.end ?? 0);
  return (rankOf(a) - rankOf(b) || (rankOf(a) === RANK.passed ? -timeDifference : timeDifference || endDifference)) > 0;
}

/** Combines two copies. Where their times are equal, `a` counts. */
export function merge(a: AssignmentProgress, b: AssignmentProgress): AssignmentProgress {
  if (a.resetAt !== b.resetAt) {
    const later = (b.resetAt ?? 0) > (a.resetAt ?? 0) ? b : a;
    return merge(later, later); // fills in the defaults, which `includes` compares
  }
  const { name, namedAt, isNameFixed } = replacesName(b, a) ? b : a;
  // Two tabs may each fix a name before they hear of each other. Answers for the name that loses belong to other exercises.
  const valid = (item: ItemProgress): ItemProgress =>
    (item.drawnFor ?? name) === name ? item : { answers: item.answers.map(() => undefined) };
  return {
    resetAt: a.resetAt,
    name,
    namedAt,
    isNameFixed,
    items: a.items.map((item, i) => mergeItem(valid(item), valid(b.items[i] ?? item))),
  };
}

/** The first fixed name counts, or else the latest name. */
function replacesName(b: AssignmentProgress, a: AssignmentProgress): boolean {
  const timeDifference = (b.namedAt ?? 0) - (a.namedAt ?? 0);
  if (a.isNameFixed && b.isNameFixed) return timeDifference === 0 ? b.name < a.name : timeDifference < 0;
  if (a.isNameFixed || b.isNameFixed) return b.isNameFixed === true;
  return timeDifference > 0 || (a.name === '' && a.namedAt === undefined);
}

/** Whether `b` adds nothing to `a`. */
export function includes(a: AssignmentProgress, b: AssignmentProgress): boolean {
  return deepEqual(merge(a, b), merge(a, a));
}

function mergeItem(a: ItemProgress, b: ItemProgress): ItemProgress {
  const answerTime = ({ answers, answeredAt }: ItemProgress, i: number) =>
    answers[i] === undefined ? Number.POSITIVE_INFINITY : (answeredAt?.[i] ?? 0);
  const firsts = a.answers.map((_, i) => (answerTime(b, i) < answerTime(a, i) ? b : a));
  const { attempt, outcome, attemptedAt } = isBetterAttempt(b, a) ? b : a;
  const { step, steppedAt } = (b.steppedAt ?? 0) > (a.steppedAt ?? 0) || a.step === undefined ? b : a;
  return {
    answers: firsts.map(({ answers }, i) => answers[i]),
    answeredAt: firsts.map(({ answeredAt }, i) => answeredAt?.[i] ?? 0),
    attempt,
    outcome,
    attemptedAt,
    step,
    steppedAt,
    hasEnded: a.hasEnded === true || b.hasEnded === true,
    drawnFor: a.drawnFor ?? b.drawnFor,
  };
}

export function answeredCount({ answers }: ItemProgress): number {
  return answers.filter((answer) => answer !== undefined).length;
}

export function statusOf(item: Item, progress: ItemProgress): ItemStatus {
  const { answers, outcome, step = 0, hasEnded = false } = progress;
  if (item.type === 'challenge') return outcome === undefined ? 'open' : isPassed({ outcome }) ? 'done' : 'begun';
  const count = answeredCount(progress);
  if (answers.length === 0 ? hasEnded : count === answers.length) return 'done';
  return count > 0 || step > 0 ? 'begun' : 'open';
}

export function submissionOf(digest: string, title: string, { name, items }: AssignmentProgress): Submission {
  return { assignment: digest, title, name: name.trim(), items: items.map(({ answers, attempt }) => ({ answers, attempt })) };
}

/** Indexes of the items that are not done. */
export function unfinishedItems({ items }: Assignment, progress: AssignmentProgress): readonly number[] {
  return items.flatMap((item, i) => (statusOf(item, progress.items[i] ?? { answers: [] }) === 'done' ? [] : [i]));
}
