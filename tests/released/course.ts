/**
 * The lessons as release 2a0f1a36 issued them in an assignment. Tests of the player use them as fixtures, because they never
 * change.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readDocuments } from '../../src/assignments/index.ts';
import { assert } from '../../src/base/index.ts';
import type { Challenge, Lesson } from '../../src/lessons/types.ts';

const [read] = readDocuments(readFileSync(join(import.meta.dirname, 'recorded/2a0f1a36/course.json'), 'latin1'));
assert(read?.ok === true && read.value.type === 'assignment', 'the course can be read');

export const RELEASED_COURSE = read.value.assignment;
export const RELEASED_LESSON_IDS = RELEASED_COURSE.items.flatMap((item) => (item.type === 'lesson' ? (item.id ?? []) : []));

/** An assignment does not have a lesson's chapter and minutes, so both are 1. */
export function releasedLesson(id: string): Lesson & { readonly challenge: Challenge } {
  const [lesson, task] = RELEASED_COURSE.items.filter((item) => 'id' in item && item.id === id);
  assert(lesson?.type === 'lesson' && task?.type === 'challenge', `${id} was released`);
  const { title, look, scenes } = lesson;
  return { id, chapter: 1, minutes: 1, title, ...(look && { look }), scenes, challenge: task.challenge };
}
