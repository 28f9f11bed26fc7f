/**
 * Every stop of the built-in lessons draws what its text names, and the cluster holds still within a scene. The same walk
 * checks that each stop's subject is in view, and that the challenge starts with readable text.
 * tests/lessons/languages.test.ts checks that the Chinese texts name the same things.
 *
 * @covers src/ui/learn/lessons/player
 * @covers src/ui/core/arrangement
 * @covers src/ui/core/useMention.ts
 */
import { expect, type Page } from '@playwright/test';
import { INTRO_ID } from '../../src/lessons/course.ts';
import { stepsOf, subjectAt } from '../../src/ui/learn/lessons/player/steps.ts';
import { mentionsByStop } from '../lessons/mentions.ts';
import { test } from './fixtures.ts';
import { boxOf } from './helpers.ts';
import { builtInLesson, LESSONS, walkTo } from './lessonFixtures.ts';
import { expectSubject, findFilledMarks } from './subjectChecks.ts';
import { findTextDefects } from './textDefects.ts';

const LAPTOP = { width: 1366, height: 657 };
const PHONE = { width: 390, height: 664 };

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
}

for (const { id } of LESSONS)
  test(`${id} draws what it names`, async ({ page }) => {
    const lesson = builtInLesson(id);
    const steps = stepsOf(lesson);
    const mentions = mentionsByStop(lesson, 'en');
    const boxes = lesson.scenes.map((): string[] => []);
    await page.goto(`./?lesson=${id}`);
    await page.locator('[data-lesson][data-step]').waitFor();
    for (const [at, { type, scene }] of steps.entries()) {
      // An ending with things to try hands the cluster to the user, so it is no stop.
      if (type === 'end' && lesson.try !== undefined) break;
      await page.evaluate(walkTo, { id, at });
      // The page marks a word only once the picture has marked its target.
      await expect(page.locator('mark[data-mention]'), `stop ${at + 1}`).toHaveText(mentions[at]?.map(({ words }) => words) ?? []);
      expect(await page.evaluate(findFilledMarks), `stop ${at + 1}`).toEqual([]);
      const subject = subjectAt(steps, at);
      if (subject !== undefined) {
        await expectSubject(page, `${id}-${at + 1}`, subject);
        await expect(page.locator('[data-marked] h2'), `stop ${at + 1}`).toBeInViewport({ ratio: 0.9 });
      }
      const box = JSON.stringify(await boxOf(page.locator('[data-region="stage"]')));
      if (box !== boxes[scene]?.at(-1)) boxes[scene]?.push(box);
    }
    // The introduction adds its regions one by one, so it only must not return to an earlier box.
    expect(boxes.filter((each) => each.length > (id === INTRO_ID ? new Set(each).size : 2))).toEqual([]);
    if (id !== INTRO_ID) await expectReadableChallenge(page, id);
  });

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
