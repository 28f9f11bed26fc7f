/**
 * The subjects and texts of lesson steps, challenges, drills and tutorial rows are marked or outlined, and unclipped, on a laptop
 * and a phone. That each subject is shown is a property of the arrangement (tests/ui/core/arrangement). Here the longest text of
 * each kind and of each region is measured; with TEST_SCALE, all are. course.spec.ts measures the lesson steps on a laptop.
 *
 * @covers src/ui/components/styles/subject.css
 * @covers src/ui/core/arrangement
 * @covers src/ui/learn/scenes
 */

import { expect } from '@playwright/test';
import type { Lesson } from '../../src/lessons/types.ts';
import type { Subject } from '../../src/ui/core/views/subject.ts';
import { type PlayerStep, stepsOf, subjectAt } from '../../src/ui/learn/lessons/player/steps.ts';
import { subjectOfRow } from '../../src/ui/learn/tutorial/rows/row.ts';
import { ROWS } from '../../src/ui/learn/tutorial/rows/table.ts';
import { IS_EXHAUSTIVE } from '../scale.ts';
import { test } from './fixtures.ts';
import { inPage, openUnseeded } from './helpers.ts';
import { builtInLesson, continueLessonAt, DRILLS, LESSONS, walkTo } from './lessonFixtures.ts';
import { openFromCatalog, openTutorialRow, phoneTab } from './navigation.ts';
import { expectStepFits, expectTaskFits } from './phoneChecks.ts';
import { expectInView, expectSubject } from './subjectChecks.ts';

const SCREENS = { laptop: { width: 1366, height: 657 }, phone: { width: 390, height: 664 } };

interface Case {
  readonly name: string;
  readonly subject: Subject | undefined;
  /** Cases of one kind differ only in their text. */
  readonly kind: string;
  readonly text: unknown;
}

/** Opening a lesson again takes about as long as this many steps. */
const MAX_WALK = 6;

function chosen<T extends Case>(cases: readonly T[]): readonly T[] {
  if (IS_EXHAUSTIVE) return cases;
  const byLength = cases.toSorted((a, b) => JSON.stringify(a.text).length - JSON.stringify(b.text).length);
  const longest = new Map(
    byLength.flatMap((each) => [each.kind, each.subject?.member ? 'member' : each.subject?.region].map((group) => [group, each])),
  );
  return cases.filter((each) => [...longest.values()].includes(each));
}

function textOf(step: PlayerStep): unknown {
  if (step.type === 'end') return '';
  return step.type === 'caption'
    ? step.mark.text
    : [step.mark.text, step.mark.answers.map((each) => each[step.type === 'ask' ? 'text' : 'why'])];
}

function casesOf(lesson: Lesson) {
  const steps = stepsOf(lesson);
  return steps.map((step, at) => ({
    lesson,
    at,
    // A step is reached from the one before it, and an explanation by answering its question.
    from: Math.max(
      0,
      steps.slice(0, at).findLastIndex(({ type }) => step.type !== 'explain' || type === 'ask'),
    ),
    name: `${lesson.id}-${at + 1}`,
    subject: subjectAt(steps, at),
    kind: step.type,
    text: textOf(step),
  }));
}

test('on a phone, lesson steps show their subjects', async ({ page }) => {
  await page.setViewportSize(SCREENS.phone);
  await openUnseeded(page);
  const lessons = LESSONS.map(({ id }) => builtInLesson(id));
  await phoneTab(page, 'Store').click();
  let shown: { readonly lesson: Lesson; readonly at: number } | undefined;
  for (const { lesson, at, from, name, subject } of chosen(lessons.flatMap(casesOf).filter((each) => each.subject !== undefined))) {
    if (lesson !== shown?.lesson || from > shown.at + MAX_WALK) await continueLessonAt(page, lesson, from);
    shown = { lesson, at };
    await page.evaluate(walkTo, { id: lesson.id, at });
    if (subject !== undefined) await expectSubject(page, name, subject);
    await expect.soft(page.locator('[data-marked] h2'), name).toBeInViewport({ ratio: 0.9 });
    await expectStepFits(page, name);
  }
  await test.step('a challenge shows its task, the cluster and the prompt', async () => {
    const endings = lessons.flatMap((lesson) =>
      lesson.challenge ? { lesson, name: lesson.id, subject: undefined, kind: 'challenge', text: lesson.challenge.text } : [],
    );
    for (const { lesson, name } of chosen(endings)) {
      await openFromCatalog(page, lesson.id);
      await page.evaluate(walkTo, { id: lesson.id, at: stepsOf(lesson).length - 1 });
      await page.locator('[data-action="nextInLesson"]', { hasText: 'Try the challenge' }).click();
      await page.locator('[data-challenge]').waitFor();
      await expectTaskFits(page, name, '[data-task]', '[data-challenge] [data-action]');
    }
  });
});

for (const [screen, viewport] of Object.entries(SCREENS)) {
  test.describe(`on a ${screen}`, () => {
    test.use({ viewport, contextOptions: { reducedMotion: 'reduce' } });
    test.beforeEach(async ({ page }) => {
      await openUnseeded(page);
    });

    test('tutorial rows and drills show their subjects', async ({ page }) => {
      const cases = ROWS.map(({ ids: [id], opens, claim, task, correction }) => ({
        id,
        name: `row-${id}`,
        text: [claim, task, correction],
        kind: String(opens.commands !== undefined),
        subject: subjectOfRow(opens),
      }));
      for (const { id, name, subject } of chosen(cases)) {
        await openTutorialRow(page, id);
        await page.locator(`[data-row-id="${id}"]`).waitFor();
        await expect(page.locator('[data-row-action]')).toBeInViewport({ ratio: 1 });
        if (subject !== undefined) await expectSubject(page, name, subject);
      }
      const drills = DRILLS.map(({ id, title }) => ({ name: id, title, subject: undefined, kind: 'drill', text: title }));
      for (const { name } of chosen(drills)) {
        await openFromCatalog(page, name);
        await page.locator('[data-region="operator"] [data-challenge]').waitFor();
        await expectInView(page, name, '[data-region="prompt"]', 30);
        await expectInView(page, name, '[data-region="panel"][data-panel="memberLog"]', 120);
        if (screen === 'phone') await expectTaskFits(page, name, '[data-task]');
      }
      if (screen !== 'phone') return;
      await test.step('Figure 8 shows its task and the actions of both endings', async () => {
        await openFromCatalog(page, 'figure8');
        await page.locator('[data-marked="caption"]').waitFor();
        await inPage(page, (run) => run.seek(run.state().annotations.marks.at(-1)?.at ?? 0));
        const endings = ['start', 'heal'].map((type) => `[data-cluster-action="${type}"]`);
        await expectTaskFits(page, 'figure8', '[data-region="sceneTask"] p', ...endings);
      });
      await test.step('its ending is explained although the task is hidden', async () => {
        await page.getByRole('button', { name: /Hide the task|隐藏任务/ }).click();
        await page.locator('[data-cluster-action="heal"]').click();
        await page.locator('[data-action="play"]').click();
        await expect(page.locator('[data-marked="caption"]')).toContainText('(e) n1');
      });
    });
  });
}
