/** The lesson's lazy-loaded components, while a lesson is open. */
import { useActivity } from '../../core/hooks.ts';
import { loadedLessonViews } from './openLesson.ts';

/** After a reload the views load later than the activity, which the player then sets again. */
export function useLessonViews(): ReturnType<typeof loadedLessonViews> {
  return useActivity((activity) => activity.type === 'lesson' && activity) ? loadedLessonViews() : undefined;
}
