/** The catalog's topics, and where Start or Continue leads. */
import { expect, test } from 'vitest';
import { DRILLS, LESSONS, lessonNumber, lessonsOf, PATH_IDS, SCENES, TOPIC_IDS } from '../../../src/lessons/index.ts';
import { EXERCISE_KINDS } from '../../../src/practice/index.ts';
import { UNSAFE_SWITCHES } from '../../../src/sim/index.ts';
import { EXHIBITS } from '../../../src/ui/core/stores/overlay.ts';
import { nextLesson } from '../../../src/ui/learn/catalog/nextLesson.ts';
import { contentOfTopic } from '../../../src/ui/learn/catalog/topics.ts';

const idsOf = (items: readonly (string | { readonly id: string })[] = []) =>
  items.map((item) => (typeof item === 'string' ? item : item.id));

test.each([
  ['lessons', LESSONS],
  ['drills', DRILLS],
  ['scenes', SCENES],
  ['exercises', EXERCISE_KINDS],
  ['exhibits', EXHIBITS],
  ['switches', UNSAFE_SWITCHES],
] as const)('each of the %s is in exactly one topic', (kind, all) => {
  expect(TOPIC_IDS.flatMap((topic) => idsOf(contentOfTopic(topic)[kind])).sort()).toEqual(idsOf(all).sort());
});

test.each([undefined, ...PATH_IDS])('the lessons of the path %s count from 1, and no other has a number', (path) => {
  const ids = idsOf(lessonsOf(path)).filter((id) => id !== 'intro');
  expect(ids.map((id) => lessonNumber(id, path))).toEqual(ids.map((_, i) => i + 1));
  expect(idsOf(LESSONS).filter((id) => !ids.includes(id) && lessonNumber(id, path) !== 0)).toEqual([]);
});

test('the next lesson of a path is one in progress, or else the first that is not completed', () => {
  const lessons = lessonsOf('operators');
  const started = { step: 2, isDone: false, isMet: false };
  const done = { ...started, isDone: true };
  expect(nextLesson(lessons, { L01: started })?.id).toBe('L02');
  expect(nextLesson(lessons, { L02: done })?.id).toBe('L07');
  expect(nextLesson(lessons, { L02: done, L21: started })?.id).toBe('L21');
  expect(nextLesson(lessons, Object.fromEntries(lessons.map(({ id }) => [id, done])))).toBeUndefined();
});
