/** Decides where Start or Continue leads. */
import type { LessonSummary } from '../../../lessons/index.ts';
import { isInProgress, type ProgressByLesson } from '../../persistence/courseProgress.ts';

/** The lesson that the user was in last, or the next one that is not completed. The ones that they skipped come last. */
export function nextLesson(lessons: readonly LessonSummary[], progress: ProgressByLesson): LessonSummary | undefined {
  // Earlier releases stored no time. Among their lessons, one in progress counts as later than a completed one.
  const recencyOf = ({ id }: LessonSummary): number => progress[id]?.reachedAt ?? Number(isInProgress(progress[id]));
  const begun = lessons.filter(({ id }) => progress[id]?.isDone || isInProgress(progress[id]));
  const latest = begun.toSorted((a, b) => recencyOf(a) - recencyOf(b)).at(-1);
  if (latest !== undefined && isInProgress(progress[latest.id])) return latest;
  const onwards = latest === undefined ? [] : lessons.slice(lessons.indexOf(latest));
  return [...onwards, ...lessons].find(({ id }) => progress[id]?.isDone !== true);
}
