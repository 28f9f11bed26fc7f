/** Grades a submission. Challenges are replayed from the assignment's own start; answers can only be taken as reported. */
import { judgeChallenge } from '../lessons/challenges/judgeChallenge.ts';
import type { Verdict } from '../lessons/challenges/verdict.ts';
import { journalOf } from './items.ts';
import type { Assignment, Submission } from './model.ts';

/** One for each item; undefined unless it is a challenge with an attempt. */
export type Verdicts = readonly (Verdict | undefined)[];

export interface GradingTask {
  readonly assignment: Assignment;
  readonly submission: Submission;
}

/** Pure, and the only expensive part of grading. */
export function judgeSubmission({ assignment, submission }: GradingTask): Verdicts {
  return assignment.items.map((item, i) => {
    const attempt = submission.items[i]?.attempt;
    if (item.type !== 'challenge' || attempt === undefined) return undefined;
    return judgeChallenge(item.challenge, journalOf(item.challenge, attempt), attempt.end);
  });
}
