/**
 * Every stop of the numbered lessons draws what its text names and has its subject in view, and the cluster holds still within a
 * scene. One challenge of each layout starts with readable text. intro.spec.ts checks the stops of the introduction, and
 * tests/lessons/languages.test.ts checks that the Chinese texts name the same things.
 *
 * @covers src/ui/learn/lessons/player
 * @covers src/ui/core/arrangement
 * @covers src/ui/core/selection/useMention.ts
 */
import { expect, type Page } from '@playwright/test';
import { INTRO_ID } from '../../src/lessons/course.ts';
import { stepsOf } from '../../src/ui/learn/lessons/player/steps.ts';
import { test } from './fixtures.ts';
import { builtInLesson, LESSONS, walkTo } from './lessonFixtures.ts';
import { openFromCatalog } from './navigation.ts';
import { createStopChecks } from './subjectChecks.ts';
import { findTextDefects } from './textDefects.ts';

const LAPTOP = { width: 1366, height: 657 };
const PHONE = { width: 390, height: 664 };

const PAGE_LOADS = 4;

const NUMBERED = LESSONS.filter(({ id }) => id !== INTRO_ID).map(({ id }) => builtInLesson(id));

/** For each view and cluster size, the lesson whose challenge has the longest text. */
const MEASURED_CHALLENGES = new Set(
  new Map(
    NUMBERED.toSorted((a, b) => JSON.stringify(a.challenge?.text).length - JSON.stringify(b.challenge?.text).length).map(
      ({ id, challenge }) => [`${challenge?.show} ${challenge?.run.scenario.members}`, id],
    ),
  ).values(),
).add('L24'); // Its task names a value that the Store must show.

test.use({ viewport: LAPTOP });

async function expectReadableChallenge(page: Page, id: string): Promise<void> {
  await page.getByRole('button', { name: 'Try the challenge' }).click();
  await page.locator('[data-challenge="open"]').waitFor();
  const defects = async (): Promise<string[]> => {
    await page.evaluate(() => Promise.all([window.etcdscope?.whenIdle(), document.fonts.ready.then(() => undefined)]));
    return page.evaluate(findTextDefects);
  };
  for (const size of [LAPTOP, PHONE]) {
    await page.setViewportSize(size);
    await expect.poll(defects, `the challenge at ${size.width} px`).toEqual([]);
    if (id === 'L24') await expect(page.locator('[data-region="store"]')).toContainText(/create(_revision)? 3/);
  }
  await page.setViewportSize(LAPTOP);
  // The next lesson must not be opened through the phone's controls, which are about to disappear.
  await expect(page.locator('[data-action="allControls"]')).toHaveCount(0);
}

for (let load = 0; load < PAGE_LOADS; load++) {
  const lessons = NUMBERED.filter((_, index) => index % PAGE_LOADS === load);
  test(`${lessons.map(({ id }) => id).join(', ')} draw what they name`, async ({ page }) => {
    for (const lesson of lessons)
      await test.step(lesson.id, async () => {
        const { expectStop, expectSteadyStage } = createStopChecks(page, lesson);
        if (lesson === lessons[0]) await page.goto(`./?lesson=${lesson.id}`);
        else await openFromCatalog(page, lesson.id);
        await page.locator(`[data-lesson="${lesson.id}"][data-step]`).waitFor();
        // An ending with things to try hands the cluster to the user, so it is no stop.
        const stopCount = stepsOf(lesson).length - (lesson.try === undefined ? 0 : 1);
        for (let at = 0; at < stopCount; at++) await expectStop(at);
        expectSteadyStage();
        if (MEASURED_CHALLENGES.has(lesson.id)) await expectReadableChallenge(page, lesson.id);
      });
  });
}

test('a phone keeps a stop’s clock when the Store takes the cluster’s place', async ({ page }) => {
  const lesson = builtInLesson('L20');
  const at = stepsOf(lesson).findIndex((step) => step.type === 'caption' && step.mark.draw?.includes('elapsed'));
  await page.setViewportSize(PHONE);
  await page.goto(`./?lesson=${lesson.id}`);
  await page.locator('[data-lesson][data-step]').waitFor();
  await page.evaluate(walkTo, { id: lesson.id, at });
  await expect(page.locator('[data-region="stage"]')).toBeHidden();
  await expect(page.getByRole('timer').filter({ hasText: 'since' })).toBeInViewport({ ratio: 1 });
});
