/**
 * A goal that is set on the page, shared as a link and solved. Verdicts and the editor's errors are tested without a browser.
 *
 * @covers src/ui/learn/challenge
 */
import { expect } from '@playwright/test';
import { openImageExport, readImageTexts, saveSvg } from './exportedImage.ts';
import { test } from './fixtures.ts';
import { advanceBy, closeToast, inPage, openPage, pauseWhenReady, prompt, replacing, SECOND } from './helpers.ts';
import { actionButton, chooseMenuItem, linkField } from './navigation.ts';

test('set a goal from a template, open its link, miss it, try again and reach it', async ({ page }) => {
  await openPage(page);
  await chooseMenuItem(page, 'teach', 'goal');
  await page.getByLabel('Template').selectOption('Reach a term');
  await page.getByRole('combobox', { name: /^Term/ }).selectOption('3');
  await page.getByLabel('Hints').fill('A new election begins a new term.');
  await page.getByLabel('Time limit').fill('8');
  await page.getByRole('button', { name: 'Share or save' }).click();
  const link = await linkField(page).inputValue();

  await page.goto('about:blank');
  await page.goto(link);
  await pauseWhenReady(page);
  const bar = page.getByRole('region', { name: 'Challenge' });
  await expect(bar).toContainText('Raise the term to 3.');
  await advanceBy(page, 9 * SECOND);
  await expect(bar.locator('[data-challenge-result]')).toHaveText('Time is up.');
  await bar.getByRole('button', { name: 'Hint' }).click();

  await test.step('an exported image has the verdict and the hint', async () => {
    await openImageExport(page);
    const { texts, defects } = await readImageTexts(page, await saveSvg(page));
    expect(texts.join(' ')).toMatch(/Time is up\..*Hint 1 of 1: A new/);
    expect(defects).toEqual([]);
    await page.keyboard.press('Escape');
  });

  await replacing(page, () => bar.getByRole('button', { name: 'Start over' }).click());
  await expect(bar).toHaveAttribute('data-challenge', 'open');
  await expect(bar).toContainText('A new election begins a new term.');
  expect(await inPage(page, (run) => run.live())).toBeLessThan(6 * SECOND);
  await actionButton(page, 'stopLeader').click();
  await advanceBy(page, 3 * SECOND);
  await expect(bar.locator('[data-challenge-result]')).toHaveText('Challenge solved.');

  await test.step('a phone’s open console leaves the verdict uncovered', async () => {
    await page.setViewportSize({ width: 390, height: 664 });
    await expect(page.getByRole('tabpanel', { name: 'Cluster' })).toBeVisible();
    await closeToast(page);
    await prompt(page).click();
    await expect(page.getByRole('log')).toBeVisible();
    await bar.locator('[data-challenge-result]').click({ trial: true });
  });
});
