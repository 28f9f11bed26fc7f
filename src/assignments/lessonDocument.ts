/** Converts a teacher's compiled lesson to and from the assignment in which it is stored and shared. */
import { isOwnLessonId } from '../base/index.ts';
import type { Challenge } from '../lessons/challenges/challenge.ts';
import { challengeItem, lessonItem } from './items.ts';
import type { Assignment, LessonItem } from './model.ts';

export interface OwnLesson extends Omit<LessonItem, 'type'> {
  readonly id: string;
  readonly challenge?: Challenge;
}

export function documentOfLesson(lesson: OwnLesson): Assignment {
  const { id, title, challenge } = lesson;
  return {
    title: '',
    isLesson: true,
    items: [lessonItem(lesson), ...(challenge ? [challengeItem({ id, title, challenge })] : [])],
  };
}

/** Undefined: it is homework, or its items are not a teacher's lesson with a step and at most one challenge. */
export function lessonOfDocument({ isLesson, items }: Assignment): OwnLesson | undefined {
  const [first, second] = items;
  if (isLesson !== true || first?.type !== 'lesson' || items.length > 2) return undefined;
  const { type: _, id, ...content } = first;
  if (!isOwnLessonId(id) || content.scenes.every(({ marks }) => marks.length === 0)) return undefined;
  if (second === undefined) return { id, ...content };
  return second.type === 'challenge' ? { id, ...content, challenge: second.challenge } : undefined;
}
