/** The actions at a lesson's ending. The first is the primary one. */
import { isOwnLessonId } from '../../../base/index.ts';
import { FILE_LESSON_ID } from '../../core/stores/activity.ts';
import type { Continuation } from '../challenge/challengeSession.ts';
import type { LessonState } from './player/lessonState.ts';
import { nextLessonAfter } from './storedPath.ts';

interface PlayerCommands {
  open(id: string): Promise<void>;
  startChallenge(): Promise<void>;
  leave(): Promise<void>;
}

export function endingActions({ lesson, assigned }: LessonState, player: PlayerCommands): readonly Continuation[] {
  const tryIt: Continuation = { id: 'tryIt', label: ({ lessons }) => lessons.tryIt, run: () => void player.startChallenge() };
  const next = assigned?.backToTasks ?? continuationAfter(lesson.id, player);
  return lesson.challenge === undefined ? [next] : [tryIt, next];
}

/** Only a built-in lesson has a next one. */
export function continuationAfter(id: string, player: PlayerCommands): Continuation {
  const run = () => void player.leave();
  if (id === FILE_LESSON_ID) return { id: 'explore', label: ({ lessons }) => lessons.explore, run };
  return isOwnLessonId(id) ? { id: 'explore', label: ({ lessons }) => lessons.leave, run } : nextLessonAfter(id, player.open);
}
