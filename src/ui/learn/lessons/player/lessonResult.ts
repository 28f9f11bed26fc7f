/** Counts the user's answers in a lesson, for its ending. Pure. */
import type { LessonState } from './lessonState.ts';

export interface LessonResult {
  readonly questionCount: number;
  readonly answeredCount: number;
  readonly rightCount: number;
  /** The questions with a wrong answer or none. `number` counts from 1. */
  readonly missed: readonly { readonly number: number; readonly step: number }[];
}

export function resultOf({ steps, chosen }: Pick<LessonState, 'steps' | 'chosen'>): LessonResult {
  const questions = steps.flatMap((each, step) =>
    each.type === 'ask' ? { step, answer: each.mark.answers[chosen.get(step) ?? -1] } : [],
  );
  const missed = questions.flatMap(({ step, answer }, i) => (answer?.isRight ? [] : { number: i + 1, step }));
  return {
    questionCount: questions.length,
    answeredCount: questions.filter(({ answer }) => answer !== undefined).length,
    rightCount: questions.length - missed.length,
    missed,
  };
}
