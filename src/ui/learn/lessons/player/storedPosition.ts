/** Writes and reads the stored copies of the player's position. `../README.md` lists them. */

import type { AppServices } from '../../../core/appContext.tsx';
import { FILE_LESSON_ID, type LessonPlace } from '../../../core/stores/activity.ts';
import { isInProgress, readProgress, saveProgress } from '../../../persistence/courseProgress.ts';
import type { AssignedLesson, PlayedLesson } from './assignedLesson.ts';
import { type LessonState, lessonActivity, placeOf } from './lessonState.ts';
import { migratePlace, versionOf } from './lessonVersion.ts';

/**
 * Writes the run's activity and the tab's position.
 * @param state undefined: the tab is no longer in a lesson
 */
export function saveLessonPosition({ runs, tab }: AppServices, state: LessonState | undefined): void {
  if (state !== undefined) runs.getState().setActivity(lessonActivity(state));
  tab.setState({
    lesson: state && {
      ...placeOf(state),
      step: state.where === 'challenge' ? 'challenge' : state.at,
      isAway: state.where === 'branch',
    },
  });
}

/** Writes the progress in the course or the assignment. */
export function saveLessonProgress({ lesson, assigned, steps, at, chosen }: LessonState): void {
  if (lesson.id === FILE_LESSON_ID) return;
  const isDone = steps[at]?.type === 'end';
  if (assigned === undefined)
    saveProgress(lesson.id, { step: at, chosen: [...chosen], reachedAt: Date.now(), version: versionOf(lesson), isDone });
  else assigned.onStep(at, isDone);
}

/**
 * Where the user left off, with their answers; the start if they have not begun, or left at the end.
 * Homework has its own record of answers.
 */
export function storedPlace(lesson: PlayedLesson, assigned: AssignedLesson | undefined): Pick<LessonPlace, 'step' | 'chosen'> {
  if (assigned !== undefined) return { step: assigned.storedStep(), chosen: [] };
  const progress = readProgress()[lesson.id];
  if (progress === undefined || !isInProgress(progress)) return { step: 0, chosen: [] };
  return migratePlace(lesson, { id: lesson.id, chosen: [], ...progress });
}
