/**
 * Every stop of the built-in lessons draws what its text names, and the cluster holds still within a scene.
 * tests/lessons/languages.test.ts checks that the Chinese texts name the same things.
 */
import { expect } from '@playwright/test';
import { INTRO_ID } from '../../src/lessons/course.ts';
import { stepsOf } from '../../src/ui/learn/lessons/player/steps.ts';
import { mentionsByStop } from '../lessons/mentions.ts';
import { test } from './fixtures.ts';
import { boxOf } from './helpers.ts';
import { builtInLesson, LESSONS, walkTo } from './lessonFixtures.ts';

test.use({ viewport: { width: 1366, height: 657 } });

for (const { id } of LESSONS)
  test(`${id} draws what it names`, async ({ page }) => {
    const lesson = builtInLesson(id);
    const mentions = mentionsByStop(lesson, 'en');
    const boxes = lesson.scenes.map((): string[] => []);
    await page.goto(`./?lesson=${id}`);
    await page.locator('[data-lesson][data-step]').waitFor();
    for (const [at, { type, scene }] of stepsOf(lesson).entries()) {
      // An ending with things to try hands the cluster to the user, so it is no stop.
      if (type === 'end' && lesson.try !== undefined) break;
      await page.evaluate(walkTo, { id, at });
      // The page marks a word only once the picture has marked its target.
      await expect(page.locator('mark[data-mention]'), `stop ${at + 1}`).toHaveText(mentions[at]?.map(({ words }) => words) ?? []);
      const box = JSON.stringify(await boxOf(page.locator('[data-region="stage"]')));
      if (box !== boxes[scene]?.at(-1)) boxes[scene]?.push(box);
    }
    // The introduction adds its regions one by one, so it only must not return to an earlier box.
    expect(boxes.filter((each) => each.length > (id === INTRO_ID ? new Set(each).size : 2))).toEqual([]);
  });

test('a phone keeps a stop’s clock when the Store takes the cluster’s place', async ({ page }) => {
  const lesson = builtInLesson('L20');
  const at = stepsOf(lesson).findIndex((step) => step.type === 'caption' && step.mark.draw?.includes('elapsed'));
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto(`./?lesson=${lesson.id}`);
  await page.locator('[data-lesson][data-step]').waitFor();
  await page.evaluate(walkTo, { id: lesson.id, at });
  await expect(page.locator('[data-region="stage"]')).toBeHidden();
  await expect(page.getByRole('timer').filter({ hasText: 'since' })).toBeInViewport({ ratio: 1 });
});
