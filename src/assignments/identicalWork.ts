/** Recognizes the same work under different names. */
import { digestOf } from './format.ts';
import { answersTo } from './items.ts';
import type { Assignment, Submission } from './model.ts';

/**
 * Answers, and actions taken before the clock has moved, are often equal by chance. Later actions have times in microseconds.
 * @returns a digest of the answers, the actions and their times; undefined if the work can be equal to another by chance
 */
export function workKeyOf(assignment: Assignment, submission: Submission): string | undefined {
  const hasTimedAction = assignment.items.some(
    (item, i) => item.type === 'challenge' && submission.items[i]?.attempt?.journal.some(({ at }) => at > item.challenge.run.end),
  );
  if (!hasTimedAction) return undefined;
  const items = assignment.items.map((item, i) => {
    const { answers, attempt } = submission.items[i] ?? {};
    // How long an attempt was left playing is not part of the work.
    return { answers: answersTo(item, answers), attempt: attempt && { ...attempt, end: 0 } };
  });
  return digestOf({ ...submission, title: '', name: '', items });
}
