/** Checks whether this tab was in a lesson, without loading the lesson code. */

export const LESSON_POSITION_KEY = 'etcdscope.lesson';

export function isInLesson(): boolean {
  try {
    return sessionStorage.getItem(LESSON_POSITION_KEY) !== null;
  } catch {
    return false; // forbidden
  }
}
