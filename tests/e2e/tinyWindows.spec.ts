/**
 * The cluster keeps a readable height in small windows: a zoomed page scrolls, and a challenge on a phone folds.
 *
 * @covers src/ui/app/layouts
 * @covers src/ui/learn/challenge
 */
import { expect, type Page } from '@playwright/test';
import { ENGLISH } from '../../src/i18n/index.ts';
import { test } from './fixtures.ts';
import { advanceBy, boxOf, openPage, openUnseeded, prompt, runLine, SECOND, typeLine } from './helpers.ts';
import { serveReleasedLesson } from './lessonFixtures.ts';
import { chooseMenuItem, linkField, moreLinesButton, splitConsole } from './navigation.ts';

const ZOOMED = { width: 480, height: 236 };
const TINY_WINDOWS = [{ width: 640, height: 300 }, { width: 320, height: 256 }, ZOOMED];
const PHONE = { width: 390, height: 664 };

const region = (page: Page, name: string) => page.locator(`[data-region="${name}"]`);
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const pictureHeight = async (page: Page) => (await boxOf(page.locator('[data-picture]'))).height;
const overflowOf = (page: Page) =>
  page.locator('#root').evaluate((root) => ({
    sideways: root.scrollWidth > root.clientWidth,
    down: root.scrollHeight > root.clientHeight,
  }));

async function expectToScroll(page: Page): Promise<void> {
  for (const size of TINY_WINDOWS) {
    await page.setViewportSize(size);
    await expect.poll(() => pictureHeight(page)).toBeGreaterThanOrEqual(280);
    expect(await overflowOf(page)).toEqual({ sideways: false, down: true });
  }
}

test('a link’s menu that fits on neither side stays in the window', async ({ page }) => {
  await page.setViewportSize({ width: 640, height: 300 });
  await openPage(page, { seed: 31, firstVisit: true });
  for (const link of ['4-5', '1-5']) {
    await page.locator(`[data-link="${link}"]`).press('m');
    await expect(page.getByRole('menu')).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('Escape');
    await expect(page.getByRole('menu')).toBeHidden();
  }
});

test('the buttons beside a narrow prompt stay in the window', async ({ page }) => {
  await page.setViewportSize({ width: 720, height: 657 });
  await openPage(page);
  await prompt(page).focus();
  await splitConsole(page);
  for (const key of 'abcdefghijkl') await typeLine(page, `get ${key}`);
  await page.keyboard.press('Shift+PageUp');
  await expect(moreLinesButton(page)).toBeVisible();
  await expect(button(page, ENGLISH.console.stopLabel)).toBeInViewport({ ratio: 1 });
});

test('a zoomed page scrolls as one, and follows the focus', async ({ page }) => {
  await openPage(page);
  for (const size of [PHONE, { width: 375, height: 553 }, { width: 844, height: 340 }]) {
    await page.setViewportSize(size);
    await expect.poll(() => overflowOf(page), 'a phone does not scroll').toEqual({ sideways: false, down: false });
  }
  await expectToScroll(page);

  await test.step('a click hits a member of the scrolled page, and its menu is in the window', async () => {
    await page.locator('[data-stage-member="4"]').click();
    await expect(page.getByRole('menu')).toHaveAccessibleName(/n4/);
    await expect(page.getByRole('menuitem').first()).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('Escape');
  });

  await test.step('the prompt stays in view when the console opens at the top', async () => {
    await prompt(page).click();
    await runLine(page, 'put a 1');
    await expect(page.getByRole('log').getByText('OK', { exact: true })).toBeInViewport();
    await expect(prompt(page)).toBeInViewport({ ratio: 1 });
    await expectToScroll(page);
    await button(page, 'Done').click();
  });

  await test.step('the log is whole', async () => {
    await page.getByRole('tab', { name: 'Log' }).click();
    await region(page, 'log').scrollIntoViewIfNeeded();
    await expect(region(page, 'log').getByRole('row').nth(3)).toBeInViewport();
    expect(await region(page, 'log').evaluate((log) => log.parentElement?.scrollTop)).toBe(0);
  });

  await test.step('a lesson shows the button that it focuses', async () => {
    await openUnseeded(page, './?lesson=L05');
    await expect(page.locator('[data-action="nextInLesson"]')).toBeFocused();
    await expect(page.locator('[data-action="nextInLesson"]')).toBeInViewport({ ratio: 0.95 });
    await expectToScroll(page);
  });

  await test.step('a drill', async () => {
    await openUnseeded(page, './?drill=noSpace');
    await region(page, 'operator').locator('[data-challenge]').waitFor();
    await expectToScroll(page);
  });
});

test('a homework’s challenge folds on a phone, before and after it is solved', async ({ page }) => {
  const texts = ENGLISH.challenge;
  await openUnseeded(page);
  await serveReleasedLesson(page, 'L02');
  await chooseMenuItem(page, 'teach', 'assignments');
  await page.getByRole('textbox', { name: 'Title' }).fill('Week 3');
  await page.getByText('Lessons and their challenges').click();
  await page.getByRole('checkbox', { name: 'Challenge: Why 2N+1?' }).check();
  await button(page, 'Create link').click();
  const link = new URL(await linkField(page).inputValue()).hash;
  await page.setViewportSize(PHONE);
  await page.evaluate((hash) => location.assign(hash), link);
  await page.getByRole('button', { name: /^Start · Challenge/ }).click();

  const task = page.locator('[data-task]');
  await expect(button(page, texts.unfold)).toHaveAttribute('aria-expanded', 'false');
  await expect(task).toBeInViewport({ ratio: 1 });
  await expect(button(page, 'Raft log'), 'the Log tab shows it').toHaveCount(0);
  expect(await pictureHeight(page)).toBeGreaterThanOrEqual(220);

  await button(page, texts.unfold).press('Enter');
  await expect(button(page, texts.fold)).toBeFocused();
  await expect(page.locator('[data-challenge] summary')).toBeVisible();

  await typeLine(page, 'fault stop 2,3');
  await expect(page.locator('[data-stage-member][data-health="stopped"]')).toHaveCount(2);
  await advanceBy(page, SECOND);
  await runLine(page, 'put a 1');
  await advanceBy(page, 4 * SECOND);
  await button(page, 'Done').click();
  await expect(page.locator('[data-challenge="solved"]')).toContainText(texts.outcomes.solved);
  await expect(task, 'the verdict takes its place').toBeHidden();
  await expect(button(page, texts.startOver)).toBeInViewport({ ratio: 1 });
  await expect(page.locator('[data-region="statement"] h2')).toHaveCount(0);
  expect(await pictureHeight(page)).toBeGreaterThanOrEqual(200);
});
