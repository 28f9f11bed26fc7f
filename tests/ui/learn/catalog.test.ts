// @vitest-environment happy-dom
/** The pages of Learn, and where Start or Continue leads. */
import { expect, test } from 'vitest';
import { ENGLISH } from '../../../src/i18n/index.ts';
import { DRILLS, LESSONS, lessonsOf, loadLesson, PATH_IDS, SCENES } from '../../../src/lessons/index.ts';
import { EXERCISE_KINDS } from '../../../src/practice/index.ts';
import { UNSAFE_SWITCHES } from '../../../src/sim/index.ts';
import { EXHIBITS } from '../../../src/ui/core/stores/overlay.ts';
import { lessonsPage } from '../../../src/ui/learn/catalog/catalogPages.ts';
import { nextLesson } from '../../../src/ui/learn/catalog/nextLesson.ts';
import { practiceGroups } from '../../../src/ui/learn/catalog/practiceGroups.ts';
import { versionOf } from '../../../src/ui/learn/lessons/player/lessonVersion.ts';
import { storedPlace } from '../../../src/ui/learn/lessons/player/storedPosition.ts';
import { readProgress, saveProgress } from '../../../src/ui/persistence/courseProgress.ts';
import { createInlineApp } from './tutorial/inlineApp.ts';

const idsOf = (items: readonly (string | { readonly id: string })[] = []) =>
  items.map((item) => (typeof item === 'string' ? item : item.id));

test('All lessons has every lesson with its question, and Practice has everything else, once', () => {
  const context = { app: createInlineApp(false), messages: ENGLISH, language: 'en', progress: {} } as const;
  const lessons = lessonsPage(context).sections?.flatMap(({ rows }) => rows);
  const practice = practiceGroups(context).flatMap(({ kinds }) => kinds.flatMap(({ rows }) => rows));
  expect(idsOf(lessons?.filter(({ description }) => description?.endsWith('?')))).toEqual(idsOf(LESSONS));
  const others = idsOf([...DRILLS, ...SCENES, ...EXERCISE_KINDS, ...EXHIBITS, ...UNSAFE_SWITCHES, 'lab', 'mystery', 'practice']);
  expect(
    idsOf(practice)
      .filter((id) => others.includes(id))
      .sort(),
  ).toEqual(others.sort());
});

test('Practice lists the challenge of every lesson that has one, and marks those that are solved', async () => {
  const progress = { L02: { step: 0, isDone: true, isMet: false }, L05: { step: 0, isDone: false, isMet: true } };
  const kinds = practiceGroups({ app: createInlineApp(false), messages: ENGLISH, language: 'en', progress }).flatMap(
    (group) => group.kinds,
  );
  const rows = kinds.find(({ title }) => title === ENGLISH.catalog.challenges.title)?.rows;
  const lessons = await Promise.all(LESSONS.map(({ id }) => loadLesson(id)));
  expect(idsOf(rows)).toEqual(lessons.filter(({ challenge }) => challenge !== undefined).map(({ id }) => `challenge-${id}`));
  expect(idsOf(rows?.filter(({ details }) => details?.includes(ENGLISH.catalog.isDone)))).toEqual(['challenge-L05']);
});

test.each([undefined, ...PATH_IDS])('a lesson has the same title on the path %s as everywhere else', (path) => {
  const context = { app: createInlineApp(false), messages: ENGLISH, language: 'en', progress: {} } as const;
  const rows = lessonsPage(context, path).sections?.flatMap((section) =>
    section.rows.filter(({ link }) => link?.kind === 'lesson'),
  );
  expect(rows?.map(({ title }) => title)).toEqual(lessonsOf(path).map(({ title }) => title.en));
});

test('a path continues from the lesson that the user was in last', () => {
  const lessons = lessonsOf('operators');
  const started = { step: 2, isDone: false, isMet: false };
  const done = { ...started, isDone: true };
  expect(nextLesson(lessons, { L01: started })?.id).toBe('L02');
  expect(nextLesson(lessons, { L02: done })?.id).toBe('L07');
  expect(nextLesson(lessons, { L02: done, L21: started })?.id).toBe('L21');
  expect(nextLesson(lessons, { L07: done })?.id).toBe('L13');
  expect(nextLesson(lessons, { L23: done })?.id).toBe('L02');
  expect(nextLesson(lessons, { L07: { ...done, reachedAt: 20 }, L22: { ...started, reachedAt: 10 } })?.id).toBe('L13');
  expect(nextLesson(lessons, { L07: { ...started, reachedAt: 20 }, L22: { ...done, reachedAt: 10 } })?.id).toBe('L07');
  expect(nextLesson(lessons, Object.fromEntries(lessons.map(({ id }) => [id, done])))).toBeUndefined();
});

test('a completed lesson that is taken again continues where it was left, and stays completed', async () => {
  localStorage.clear();
  const lesson = await loadLesson('L02');
  function leaveAt(step: number, isDone: boolean): readonly unknown[] {
    saveProgress('L02', { step, isDone, version: versionOf(lesson) });
    saveProgress('L02', { isMet: true });
    const progress = readProgress();
    return [storedPlace(lesson, undefined).step, nextLesson(lessonsOf('operators'), progress)?.id, progress.L02?.isDone];
  }
  expect(leaveAt(12, true)).toEqual([0, 'L07', true]);
  expect(leaveAt(3, false)).toEqual([3, 'L02', true]);
  expect(leaveAt(12, true)).toEqual([0, 'L07', true]);
  localStorage.clear();
});
