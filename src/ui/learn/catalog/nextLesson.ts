/** Decides where Start or Continue leads. */
import type { LessonSummary } from '../../../lessons/index.ts';
import type { LessonProgress, ProgressByLesson } from '../../persistence/courseProgress.ts';

/** 0 unless the lesson is in progress. */
export function resumeStep(progress: LessonProgress | undefined): number {
  return progress === undefined || progress.isDone ? 0 : progress.step;
}

/** The first lesson in progress, or else the first that is not completed. */
export function nextLesson(lessons: readonly LessonSummary[], progress: ProgressByLesson): LessonSummary | undefined {
  return lessons.find(({ id }) => resumeStep(progress[id]) > 0) ?? lessons.find(({ id }) => progress[id]?.isDone !== true);
}
