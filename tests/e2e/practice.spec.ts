/**
 * Free practice by keyboard: a link, an exercise from the worker, its explanation and its run.
 *
 * @covers src/ui/learn/practice
 */
import { expect } from '@playwright/test';
import { GENERATOR_1_KINDS, generateExercise, nextExercise } from '../../src/practice/index.ts';
import { lastAnnouncement } from './announcements.ts';
import { expectAccessible } from './axe.ts';
import { test } from './fixtures.ts';
import { boxOf, inPage, openUnseeded } from './helpers.ts';
import { showAllPractice } from './navigation.ts';

test('practice explains a wrong answer, shows its run, and continues where it was', async ({ page }) => {
  const seed = [...Array(100).keys()].find((each) => nextExercise(each, GENERATOR_1_KINDS, []).kind === 'append') ?? 0;
  const exercise = generateExercise('append', nextExercise(seed, GENERATOR_1_KINDS, []).seed);
  await page.setViewportSize({ width: 1366, height: 657 });
  await openUnseeded(page, `./?practice=${seed}`);
  const dialog = page.getByRole('dialog', { name: 'Practice' });
  const options = dialog.locator('[data-answer]');
  const verdict = dialog.locator('[data-result]');

  await test.step('a second Enter leaves the explanation in place', async () => {
    await expect(dialog.getByRole('heading', { level: 3 })).toBeFocused();
    await page.keyboard.press('Tab');
    await expect(options.first()).toBeFocused();
    await expect(options.last()).toBeInViewport({ ratio: 1 });
    await expectAccessible(page, { within: 'dialog' });
    const [frame, card, option] = await Promise.all([
      boxOf(dialog),
      boxOf(dialog.locator('[data-exercise]')),
      boxOf(options.first()),
    ]);
    expect(frame.y + frame.height - card.y - card.height, 'the space below the exercise').toBeLessThan(30);
    await options.nth(exercise.answer === 0 ? 1 : 0).press('Enter');
    await page.keyboard.press('Enter');
    await expect(verdict).toBeFocused();
    const scrolled = await dialog.locator('[data-dialog-body]').evaluate(({ scrollTop }) => scrollTop);
    expect((await boxOf(options.first())).y + scrolled, 'the options keep their place').toBeCloseTo(option.y, -1);
    await expect(verdict).toContainText(/Incorrect.*(Missed rule|Your log stays)/);
    await expectAccessible(page, { within: 'dialog' });
  });

  await test.step('the run opens at the decision, also after a reload, and practice resumes', async () => {
    const decided = dialog.locator('[data-rule][data-outcome="decided"]').first();
    const explanation = (await decided.textContent()) ?? '';
    const rule = await decided.getAttribute('data-rule');
    await dialog.getByRole('button', { name: 'Show in the run' }).click();
    await expect(dialog).toBeHidden();
    await expect(page.locator(`[data-rule="${rule}"][data-outcome="decided"]`)).toHaveText(explanation);
    await expect(page.locator('[data-region="unsafe"]')).toHaveCount(0);
    expect(await inPage(page, (run) => run.state().playing)).toBe(false);
    await page.reload();
    await expect(page.locator(`[data-rule="${rule}"][data-outcome="decided"]`)).toHaveText(explanation);
    await page.getByRole('button', { name: 'Back to practice' }).click();
    await expect(dialog).toContainText('0 of 1 correct');
    await page.reload();
    await expect(dialog).toContainText('0 of 1 correct');
    await page.goBack();
    await expect(dialog).toHaveCount(0);
    await page.goForward();
    await expect(dialog).toContainText('0 of 1 correct');
  });

  await test.step('a term has a definition, and the lesson to take first leads back to the same answer', async () => {
    await dialog.locator('[data-glossary-term]', { hasText: 'prevLogIndex' }).press('Tab');
    await expect(page.getByRole('tooltip')).toContainText('the term of the leader');
    await page.keyboard.press('Escape');
    await dialog.getByRole('button', { name: 'Lesson to take first' }).press('Enter');
    await expect(page.locator('[data-lesson="L03"]')).toBeVisible();
    await page.getByRole('button', { name: 'Back to practice' }).click();
    await expect(verdict).toContainText('Incorrect');
  });

  await test.step('Next follows the verdict, and a second Enter does not answer', async () => {
    await verdict.press('Tab');
    await page.keyboard.press('Enter');
    await page.keyboard.press('Enter');
    await expect(dialog.getByRole('heading', { level: 3 })).toBeFocused();
    await expect.poll(() => lastAnnouncement(page)).toBe(await dialog.getByRole('heading', { level: 3 }).innerText());
    await page.keyboard.press('Enter');
    await expect(verdict).toBeHidden();
    await expect(dialog).toContainText('0 of 1 correct');
  });

  await test.step('an exercise on the store draws its request on the chart, only after the answer', async () => {
    await dialog.getByRole('button', { name: 'Other exercises' }).click();
    await showAllPractice(page);
    await page.getByRole('button', { name: /^What a get returns/ }).click();
    const command = await dialog.locator('[data-asked] code').innerText();
    await expect(dialog.locator('[data-chart]')).toHaveCount(0);
    await options.first().click();
    await expect(dialog.locator('[data-chart] [data-request]')).toContainText(command);
    await expect(dialog.locator('[data-chart] [data-bar]').first()).toBeInViewport();
    await expectAccessible(page, { within: 'dialog' });
  });

  await test.step('the charts of both txns come into view with the verdict', async () => {
    await dialog.getByRole('button', { name: 'Other exercises' }).click();
    await showAllPractice(page);
    await page.getByRole('button', { name: /^Racing txns/ }).click();
    await dialog.locator('[data-exercise="txn"] [data-answer="A"]').click();
    await expect(dialog.locator('[data-chart] [data-request]').nth(1)).toBeInViewport();
    await expect(verdict).toBeInViewport();
  });
});
