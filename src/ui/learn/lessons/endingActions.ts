/** The actions at a lesson's ending. The first is the primary one. */
import type { Continuation } from '../challenge/challengeSession.ts';
import type { LessonPlayer } from './lessonPlayer.ts';
import { FILE_LESSON_ID } from './player/fileLesson.ts';
import type { LessonState } from './player/lessonState.ts';
import { nextLessonAfter } from './storedPath.ts';

export function endingActions({ lesson, assigned }: LessonState, player: LessonPlayer): readonly Continuation[] {
  const tryIt: Continuation = { id: 'tryIt', label: ({ lessons }) => lessons.tryIt, run: () => void player.startChallenge() };
  const explore: Continuation = { id: 'explore', label: ({ lessons }) => lessons.explore, run: () => void player.leave() };
  const next = assigned?.backToTasks ?? (lesson.id === FILE_LESSON_ID ? explore : nextLessonAfter(lesson.id, player.open));
  return lesson.challenge === undefined ? [next] : [tryIt, next];
}
