/** Decides where Start or Continue leads. */
import type { LessonSummary } from '../../../lessons/index.ts';
import { isInProgress, type ProgressByLesson } from '../../persistence/courseProgress.ts';

/** The first lesson in progress, or else the first that is not completed. */
export function nextLesson(lessons: readonly LessonSummary[], progress: ProgressByLesson): LessonSummary | undefined {
  return lessons.find(({ id }) => isInProgress(progress[id])) ?? lessons.find(({ id }) => progress[id]?.isDone !== true);
}
