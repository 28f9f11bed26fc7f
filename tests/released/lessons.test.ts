/** What must stay when a built-in lesson is rewritten, and how positions and votes from its earlier versions are read. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { type Lesson, loadLesson } from '../../src/lessons/index.ts';
import type { Mark } from '../../src/runs/index.ts';
import type { LessonVersion } from '../../src/ui/core/stores/activity.ts';
import { lessonQuestionKey, questionKey } from '../../src/ui/learn/classroom/presentationPosition.ts';
import { createLessonLibrary } from '../../src/ui/learn/lessons/player/lessonLibrary.ts';
import { isCurrentVersion, migratePlace, versionOf } from '../../src/ui/learn/lessons/player/lessonVersion.ts';
import { INDEXED_QUESTIONS } from '../../src/ui/learn/lessons/player/releasedQuestions.ts';
import { questionSteps, stepsOf } from '../../src/ui/learn/lessons/player/steps.ts';
import { saveProgress } from '../../src/ui/persistence/courseProgress.ts';
import { hasEarlierVersion, storeAssignment } from '../../src/ui/persistence/storedAssignments.ts';
import { stubWebStorage } from '../ui/persistence/stubWebStorage.ts';
import { RELEASED_COURSE, RELEASED_LESSON_IDS, releasedLesson } from './course.ts';

const questionsOf = ({ scenes }: Lesson) => scenes.flatMap(({ marks }) => marks.filter((mark) => mark.type === 'question'));
const answersAt = (steps: readonly number[]) => steps.map((step, question) => [step, question + 1] as const);

function withMarks(lesson: Lesson, change: (mark: Mark) => Mark | readonly Mark[]): Lesson {
  return { ...lesson, scenes: lesson.scenes.map((scene) => ({ ...scene, marks: scene.marks.flatMap(change) })) };
}

interface IndexedLesson {
  readonly id: string;
  readonly version: LessonVersion;
  readonly questions: readonly { readonly letters: readonly boolean[] }[];
}

const INDEXED: readonly IndexedLesson[] = JSON.parse(readFileSync('tests/released/recorded/b20cb4c2/questions.json', 'utf8'));

describe.each(INDEXED)('the current $id', async ({ id, version, questions }) => {
  const lesson = await loadLesson(id);
  const steps = stepsOf(lesson);
  const ids = INDEXED_QUESTIONS[id] ?? [];
  const kept = ids.map((each) => steps.findIndex((step) => step.type === 'ask' && step.mark.id === each));
  const unversioned = RELEASED_LESSON_IDS.includes(id) ? releasedLesson(id) : undefined;

  it('keeps the released questions in order, each with its number of answers and its right letter', () => {
    const released = questionsOf(lesson).filter((mark) => ids.includes(mark.id ?? ''));
    expect(released.map((mark) => mark.id)).toEqual(ids);
    expect(released.map(({ answers }) => answers.map(({ isRight }) => isRight))).toEqual(questions.map(({ letters }) => letters));
  });

  it('resumes at each released question, with the answers', () => {
    function expectResumed(stored: LessonVersion | undefined, oldSteps: readonly number[]): void {
      for (const [i, step] of oldSteps.entries()) {
        const place = migratePlace(lesson, { id, step, chosen: answersAt(oldSteps), version: stored });
        expect(place).toMatchObject({ step: kept[i], chosen: answersAt(kept) });
      }
    }
    expectResumed(version, version.questions);
    if (unversioned) expectResumed(undefined, questionSteps(stepsOf(unversioned)));
  });

  it('gives released votes to their questions, and to no new one', () => {
    const byIndex = ids.map((_, i) => `${id} ${i}`);
    const byText = unversioned ? [questionsOf(unversioned).map(questionKey)] : [];
    for (const stored of [byIndex, ...byText]) {
      const found = questionSteps(steps).map((at) => stored.indexOf(lessonQuestionKey({ lesson, steps, at }, stored)));
      expect(found).toEqual(questionSteps(steps).map((at) => kept.indexOf(at)));
    }
  });
});

describe.each(RELEASED_LESSON_IDS)('%s', (id) => {
  const released = releasedLesson(id);
  const rewritten = withMarks(released, (mark) => [
    { type: 'caption', at: mark.at, text: 'added' },
    { ...mark, at: mark.at + 1, text: 'reworded' },
  ]);
  const before = questionSteps(stepsOf(released));
  const after = questionSteps(stepsOf(rewritten));

  it.each([
    ['a release that stored no version', released, undefined, rewritten, before, after],
    ['a version with more steps', rewritten, versionOf(rewritten), released, after, before],
  ])('resumes every step of %s at the last question reached, with its answers', (_, from, version, to, oldSteps, newSteps) => {
    let expected: number | undefined = 0;
    for (const step of stepsOf(from).keys()) {
      if (oldSteps.includes(step)) expected = newSteps[oldSteps.indexOf(step)];
      const migrated = migratePlace(to, { id, step, chosen: answersAt(oldSteps), version });
      expect(migrated).toMatchObject({ step: expected, chosen: answersAt(newSteps) });
    }
  });

  it('finds the votes of a class on each question', () => {
    const keysIn = (lesson: Lesson, stored: readonly string[]) => {
      const steps = stepsOf(lesson);
      return questionSteps(steps).map((at) => lessonQuestionKey({ lesson, steps, at }, stored));
    };
    const stored = RELEASED_LESSON_IDS.map(releasedLesson).flatMap(questionsOf).map(questionKey);
    expect(keysIn(rewritten, stored)).toEqual(questionsOf(released).map(questionKey));
    expect(keysIn(rewritten, [])).toEqual([...new Set(keysIn(released, []))]);
  });
});

it.each([
  [{}, true],
  [{ at: 1 }, false],
  [{ text: 'reworded' }, false],
  [{ draw: [] }, false],
])('a lesson whose stops get %j is the same version: %s', (change, isSame) => {
  const lesson = releasedLesson('L01');
  expect(
    isCurrentVersion(
      withMarks(lesson, (mark) => ({ ...mark, ...change })),
      versionOf(lesson),
    ),
  ).toBe(isSame);
});

it('Continue migrates only the step of another version, and starts a completed lesson over', async () => {
  stubWebStorage('localStorage');
  const version = versionOf(await loadLesson('L02'));
  const library = createLessonLibrary(expect.unreachable);
  for (const [progress, step] of [
    [{ step: 6 }, version.questions[version.questionKeys?.indexOf('timedOutPut') ?? -1]],
    [{ step: 3, version }, 3],
    [{ isMet: true }, 3],
    [{ isDone: true }, 0],
  ] as const) {
    saveProgress('L02', progress);
    expect((await library.open('L02', 'stored'))?.at).toBe(step);
  }
});

it('an assignment is new if a lesson has changed since one with its title was made', () => {
  stubWebStorage('localStorage');
  const issued = { ...RELEASED_COURSE, items: RELEASED_COURSE.items.slice(0, 1) };
  const again = { ...issued, items: issued.items.map((item) => ({ ...item, scenes: releasedLesson('L02').scenes })) };
  const all = [issued, again, { ...again, title: 'Another' }];
  for (const each of all) storeAssignment(each, true);
  expect(all.map(hasEarlierVersion)).toEqual([false, true, false]);
});
