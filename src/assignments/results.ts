/** The results of a class: for each submission, what it achieved in each item. */
import { type ChallengeVerdict, isPassed } from '../lessons/challenges/verdict.ts';
import { isRightAnswer } from '../practice/index.ts';
import { SECOND } from '../sim/index.ts';
import type { Accepted, Rejected, RejectionCause } from './collect.ts';
import { answersTo, isRightChoice, isValidChoice, questionsOf } from './items.ts';
import type { Solution, Verdicts } from './judgeSubmission.ts';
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
  readonly verdict?: ChallengeVerdict;
  /** Virtual time from the start to the verdict. */
  readonly seconds?: number;
}

/** Self-reported. */
interface QuestionsResult {
  readonly type: 'questions';
  /** One for each question, as in the submission. */
  readonly answers: readonly (Choice | undefined)[];
  readonly right: Score;
  /** For a practice item, one for each answer. */
  readonly exercises?: readonly ExerciseResult[];
}

interface ExerciseResult extends Omit<Solution, 'answer'> {
  /** Undefined if the exercise was not answered: students can grade their own submission, and must not learn it that way. */
  readonly rightAnswer: Choice | undefined;
  readonly isRight: boolean;
}

export interface Graded extends Accepted {
  readonly items: readonly ItemResult[];
  /** Challenges. */
  readonly passed: Score;
  /** Questions and exercises. */
  readonly right: Score;
  /** One point for each challenge, question and exercise. */
  readonly total: Score;
}

/**
 * Leaves out submissions that have no verdicts yet, and rejects those with an answer that their exercise does not offer.
 * @returns the graded ones by name
 */
export function gradeClass(
  assignment: Assignment,
  accepted: readonly Accepted[],
  verdictsOf: (accepted: Accepted, index: number) => Verdicts | undefined,
): { readonly graded: readonly Graded[]; readonly rejected: readonly Rejected[] } {
  const graded: Graded[] = [];
  const rejected: Rejected[] = [];
  for (const [index, each] of accepted.entries()) {
    const verdicts = verdictsOf(each, index);
    if (verdicts === undefined) continue;
    const row = gradedOf(assignment, each, verdicts);
    const cause = invalidChoiceIn(row);
    if (cause === undefined) graded.push(row);
    else rejected.push({ source: each.source, cause });
  }
  return { graded: byName(graded), rejected };
}

function invalidChoiceIn({ items }: Graded): RejectionCause | undefined {
  for (const [i, result] of items.entries()) {
    if (result.type !== 'questions') continue;
    for (const [q, { rightAnswer, optionCount }] of result.exercises?.entries() ?? []) {
      const choice = result.answers[q];
      if (choice !== undefined && !isValidChoice(choice, optionCount, Array.isArray(rightAnswer)))
        return { code: 'exerciseChoice', item: i + 1, exercise: q + 1 };
    }
  }
  return undefined;
}

export function gradedOf(assignment: Assignment, accepted: Accepted, verdicts: Verdicts): Graded {
  const items = assignment.items.map((item, i) => resultOf(item, accepted.submission.items[i]?.answers ?? [], verdicts[i]));
  const passed = sum(items.flatMap((item) => (item.type === 'challenge' ? { count: Number(item.isPassed), of: 1 } : [])));
  const right = sum(items.flatMap((item) => (item.type === 'questions' ? item.right : [])));
  return { ...accepted, items, passed, right, total: sum([passed, right]) };
}

function resultOf(item: Item, chosenAnswers: readonly (Choice | undefined)[], verdict: Verdicts[number]): ItemResult {
  if (item.type === 'challenge') {
    if (verdict === undefined || 'solutions' in verdict) return { type: 'challenge', isPassed: false };
    const seconds = Math.max(0, verdict.at - item.challenge.run.end) / SECOND;
    return { type: 'challenge', isPassed: isPassed(verdict), verdict, seconds: Number(seconds.toFixed(3)) };
  }
  const answers = answersTo(item, chosenAnswers);
  const scored = (count: number) => ({ type: 'questions', answers, right: { count, of: answers.length } }) as const;
  if (verdict === undefined || !('solutions' in verdict))
    return scored(questionsOf(item).filter((question, q) => isRightChoice(question, answers[q])).length);
  const exercises = verdict.solutions.map(({ answer, ...solution }, q) => ({
    ...solution,
    rightAnswer: answers[q] === undefined ? undefined : answer,
    isRight: isRightAnswer({ answer }, answers[q]),
  }));
  return { ...scored(exercises.filter(({ isRight }) => isRight).length), exercises };
}

function sum(scores: readonly Score[]): Score {
  return scores.reduce((a, b) => ({ count: a.count + b.count, of: a.of + b.of }), { count: 0, of: 0 });
}

/** Chinese names are ordered by pinyin, and numbers by value. */
function byName(graded: readonly Graded[]): readonly Graded[] {
  const { compare } = new Intl.Collator('zh', { numeric: true });
  return graded.toSorted((a, b) => compare(a.submission.name, b.submission.name) || compare(a.source, b.source));
}
