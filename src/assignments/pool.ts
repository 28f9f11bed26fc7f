/** Spreads submissions over threads or processes. Each gets its next submission when it has returned the last one. */
import type { GradingTask, Verdicts } from './judgeSubmission.ts';
import type { Assignment, Submission } from './model.ts';

export type Grader = (task: GradingTask) => Promise<Verdicts>;

/** Rejects as soon as a grader does. @param onJudged gets the submission's index */
export async function judgeAll(
  assignment: Assignment,
  submissions: readonly Submission[],
  graders: readonly Grader[],
  onJudged: (index: number, verdicts: Verdicts) => void,
): Promise<void> {
  // One iterator, shared by all graders.
  const waiting = submissions.entries();
  await Promise.all(
    graders.map(async (grader) => {
      for (const [index, submission] of waiting) onJudged(index, await grader({ assignment, submission }));
    }),
  );
}
