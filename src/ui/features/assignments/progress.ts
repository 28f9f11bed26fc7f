/** A student's progress in an assignment, and the rules for changing it: the first answer and the best attempt count. Pure. */
import { type Assignment, type Attempt, type Item, questionsOf, type Submission, type Work } from '../../../assignments/index.ts';
import { isPassed, type Outcome } from '../../../lessons/index.ts';

export interface ItemProgress extends Work {
  /** Of `attempt`, as the page judged it. It is not handed in: grading replays the attempt. */
  readonly outcome?: Outcome | undefined;
  /** The lesson step seen last, from 0. */
  readonly step?: number | undefined;
  /** The lesson's last step has been reached. */
  readonly hasEnded?: boolean | undefined;
}

export interface Progress {
  readonly name: string;
  /** One for each item of the assignment. */
  readonly items: readonly ItemProgress[];
}

export type ItemStatus = 'open' | 'begun' | 'done';

export function noProgress({ items }: Assignment): Progress {
  return { name: '', items: items.map((item) => ({ answers: questionsOf(item).map(() => undefined) })) };
}

export function withAnswer(progress: ItemProgress, question: number, answer: number): ItemProgress {
  return { ...progress, answers: progress.answers.map((first, i) => (i === question ? (first ?? answer) : first)) };
}

/** The first pass stays. Until then the latest attempt is kept, except that one with a verdict outranks an unfinished one. */
export function withAttempt(progress: ItemProgress, attempt: Attempt, outcome: Outcome): ItemProgress {
  const best = progress.outcome;
  if (best !== undefined && (isPassed({ outcome: best }) || (outcome === 'unfinished' && best !== outcome))) return progress;
  // A run that was left alone until its time ran out must not replace real work.
  if (attempt.journal.length === 0 && progress.attempt !== undefined && !isPassed({ outcome })) return progress;
  return { ...progress, attempt, outcome };
}

/** Combines the stored progress with that which this tab could not store. Stored answers were given first. */
export function merge(stored: ItemProgress, own: ItemProgress): ItemProgress {
  const answers = own.answers.map((answer, i) => stored.answers[i] ?? answer);
  const merged = { ...stored, answers, step: own.step ?? stored.step, hasEnded: own.hasEnded || stored.hasEnded };
  return own.attempt === undefined || own.outcome === undefined ? merged : withAttempt(merged, own.attempt, own.outcome);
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

export function submissionOf(digest: string, title: string, { name, items }: Progress): Submission {
  return { assignment: digest, title, name: name.trim(), items: items.map(({ answers, attempt }) => ({ answers, attempt })) };
}

/** Indexes of the items that are not done. */
export function unfinishedItems({ items }: Assignment, progress: Progress): readonly number[] {
  return items.flatMap((item, i) => (statusOf(item, progress.items[i] ?? { answers: [] }) === 'done' ? [] : [i]));
}
