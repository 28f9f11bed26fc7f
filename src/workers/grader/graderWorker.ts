/** Replays an attempt or solves exercises, in a grader's worker. */
import { type ItemTask, replayAttempt, solveExercises, type Verdicts } from '../../assignments/index.ts';

export function gradeItem(task: ItemTask, onTimeLimit: (limitMs: number) => void): Verdicts[number] {
  if ('exercises' in task) return solveExercises(task);
  const replay = replayAttempt(task);
  let step = replay.next();
  for (; step.done !== true; step = replay.next()) onTimeLimit(step.value);
  return step.value;
}
