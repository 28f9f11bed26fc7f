/**
 * A lesson's ending counts the right answers, leads back to a missed question, and opens the lesson's exercises.
 *
 * @covers src/ui/learn/lessons
 */
import { expect } from '@playwright/test';
import { stepsOf } from '../../src/ui/learn/lessons/player/steps.ts';
import { releasedLesson } from '../released/course.ts';
import { expectAccessibleInBothThemes } from './axe.ts';
import { test } from './fixtures.ts';
import { ready } from './helpers.ts';
import { serveReleasedLesson, walkTo } from './lessonFixtures.ts';

test('a wrong answer gets no tick until it has been reviewed', async ({ page }) => {
  const id = 'L10';
  const steps = stepsOf(releasedLesson(id));
  const asked = steps.findIndex(({ type }) => type === 'ask');
  const answers = steps.flatMap((step) => (step.type === 'ask' ? step.mark.answers : []));
  async function answer(isRight: boolean): Promise<void> {
    const position = answers.findIndex((each) => each.isRight === isRight);
    await page.locator('[data-answer]').nth(position).click();
    await page.evaluate(walkTo, { id, at: asked + 1 });
  }
  await serveReleasedLesson(page, id);
  await page.goto(`./?lesson=${id}`);
  await page.locator('[data-lesson][data-step]').waitFor();
  await page.evaluate(walkTo, { id, at: asked });
  await answer(false);
  await page.evaluate(walkTo, { id, at: steps.length - 1 });

  const score = page.locator('[data-score]');
  await expect(score).toContainText('You got 0 of 1 question right.');
  await expect(page.locator('[data-marked="end"] svg')).toHaveCount(0);
  await expectAccessibleInBothThemes(page, '[data-marked="end"]');

  await page.getByRole('button', { name: 'Review question 1' }).press('Enter');
  await expect(page.locator('[data-answer][aria-pressed="false"]')).toHaveCount(answers.length);
  await ready(page);
  await page.reload();
  await answer(true);
  await page.getByRole('button', { name: 'Back to your result' }).click();
  await expect(score).toHaveText('You got 1 of 1 question right.');
  await expect(score.locator('svg')).toHaveCount(1);

  await page.getByRole('button', { name: 'Practice exercises' }).click();
  await expect(page.getByRole('dialog').locator(`[data-prerequisite="${id}"]`).first()).toBeAttached();

  await test.step('a reload keeps Practice, and the ending below it', async () => {
    await page.reload();
    await expect(page.getByRole('dialog').locator(`[data-prerequisite="${id}"]`).first()).toBeAttached();
    await page.keyboard.press('Escape');
    await expect(score).toHaveText('You got 1 of 1 question right.');
  });
});
