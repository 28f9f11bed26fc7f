/** Tells a teacher's lesson from a built-in one by its id, which is `own:ID` in every version of it. */
export function isOwnLessonId(id: string | undefined): id is `own:${string}` {
  return typeof id === 'string' && id.startsWith('own:');
}
