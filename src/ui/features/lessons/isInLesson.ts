/** Checks whether this tab was in a lesson, without loading the lesson code. */

export const KEY = 'etcdscope.lesson';

export function isInLesson(): boolean {
  try {
    return sessionStorage.getItem(KEY) !== null;
  } catch {
    return false; // forbidden
  }
}
