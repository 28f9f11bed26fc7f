/** A worker that replays attempts and solves exercises. It keeps no state between tasks. */
import { type ItemTask, replayAttempt, solveExercises, type Verdicts } from '../../assignments/index.ts';

/** `timeLimitMs` counts from the first report for the attempt, and applies until the next one. */
export type GraderReport = { readonly timeLimitMs: number } | { readonly verdict: Verdicts[number] };

export function startGraderWorker(post: (report: GraderReport) => void): (message: unknown) => void {
  return (message) => {
    const task = message as ItemTask; // the page sends only tasks
    if ('exercises' in task) return post({ verdict: solveExercises(task) });
    const replay = replayAttempt(task);
    let step = replay.next();
    for (; step.done !== true; step = replay.next()) post({ timeLimitMs: step.value });
    post({ verdict: step.value });
  };
}
