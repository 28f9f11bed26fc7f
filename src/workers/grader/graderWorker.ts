/** A worker that replays submissions. It keeps no state between tasks. */
import { type GradingTask, judgeSubmission, type Verdicts } from '../../assignments/index.ts';

export function startGraderWorker(post: (verdicts: Verdicts) => void): (message: unknown) => void {
  return (task) => post(judgeSubmission(task as GradingTask)); // the page sends only tasks
}
