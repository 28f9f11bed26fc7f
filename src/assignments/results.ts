/** The results of a class: for each submission, what it achieved in each item. */
import { isPassed, type Verdict } from '../lessons/challenges/verdict.ts';
import { SECOND } from '../sim/index.ts';
import type { Accepted } from './collect.ts';
import { isRightChoice, questionsOf } from './items.ts';
import type { Verdicts } from './judgeSubmission.ts';
import type { Assignment, Choice, Item } from './model.ts';

export interface Score {
  readonly count: number;
  readonly of: number;
}

export type ItemResult = ChallengeResult | QuestionsResult;

/** Verified by replay. There is no verdict if no attempt was handed in. */
interface ChallengeResult {
  readonly type: 'challenge';
  readonly isPassed: boolean;
  readonly verdict?: Verdict;
  /** Virtual time from the start to the verdict. */
  readonly seconds?: number;
}

/** Self-reported. */
interface QuestionsResult {
  readonly type: 'questions';
  /** One for each question, as in the submission. */
  readonly answers: readonly (Choice | undefined)[];
  readonly right: Score;
}

export interface Graded extends Accepted {
  readonly items: readonly ItemResult[];
  /** Challenges. */
  readonly passed: Score;
  /** Questions. */
  readonly right: Score;
}

export function gradedOf(assignment: Assignment, accepted: Accepted, verdicts: Verdicts): Graded {
  const items = assignment.items.map((item, i) => resultOf(item, accepted.submission.items[i]?.answers ?? [], verdicts[i]));
  const passed = sum(items.flatMap((item) => (item.type === 'challenge' ? { count: Number(item.isPassed), of: 1 } : [])));
  const right = sum(items.flatMap((item) => (item.type === 'questions' ? item.right : [])));
  return { ...accepted, items, passed, right };
}

function resultOf(item: Item, chosenAnswers: readonly (Choice | undefined)[], verdict: Verdict | undefined): ItemResult {
  if (item.type === 'challenge') {
    if (verdict === undefined) return { type: 'challenge', isPassed: false };
    const seconds = Math.max(0, verdict.at - item.challenge.run.end) / SECOND;
    return { type: 'challenge', isPassed: isPassed(verdict), verdict, seconds: Number(seconds.toFixed(3)) };
  }
  const questions = questionsOf(item);
  const count = questions.filter((question, q) => isRightChoice(question, chosenAnswers[q])).length;
  return { type: 'questions', answers: questions.map((_, q) => chosenAnswers[q]), right: { count, of: questions.length } };
}

function sum(scores: readonly Score[]): Score {
  return scores.reduce((a, b) => ({ count: a.count + b.count, of: a.of + b.of }), { count: 0, of: 0 });
}

/** Chinese names are ordered by pinyin, and numbers by value. */
export function byName(graded: readonly Graded[]): readonly Graded[] {
  const { compare } = new Intl.Collator('zh', { numeric: true });
  return graded.toSorted((a, b) => compare(a.submission.name, b.submission.name) || compare(a.source, b.source));
}
