/** A worker that replays attempts. It keeps no state between tasks. */
import { type AttemptTask, replayAttempt, type Verdicts } from '../../assignments/index.ts';

/** `timeLimitMs` counts from the first report for the attempt, and applies until the next one. */
export type GraderReport = { readonly timeLimitMs: number } | { readonly verdict: Verdicts[number] };

export function startGraderWorker(post: (report: GraderReport) => void): (message: unknown) => void {
  return (task) => {
    const replay = replayAttempt(task as AttemptTask); // the page sends only tasks
    let step = replay.next();
    for (; step.done !== true; step = replay.next()) post({ timeLimitMs: step.value });
    post({ verdict: step.value });
  };
}
