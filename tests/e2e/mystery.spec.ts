/**
 * Find the bug: the switch stays hidden, also after a reload, until the student picks its decision or gives up.
 *
 * @covers src/ui/learn/lab
 */

import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { openUnseeded } from './helpers.ts';
import { openFromCatalog, panel } from './navigation.ts';

test('a student picks wrongly, solves a mystery, and gives up on the next', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 });
  await openUnseeded(page, './?lab=mystery-3');
  const bar = page.locator('[data-region="mystery"]');
  const rules = panel(page, 'rules');
  const verdict = rules.locator('[data-pick]');
  const pick = () => rules.getByRole('button', { name: 'Pick as the bug' }).click();
  await expect(bar).toContainText('3 of 14');
  const allRules = rules.getByRole('checkbox', { name: 'All rules' });
  await allRules.check();
  await rules.locator('[data-rule="clientCommand"]').getByRole('button').click();
  await expect(rules.locator('[data-rules-status]')).toContainText(/n\d at .*Append a proposal/);
  await pick();
  await expect(verdict).toContainText('Not the bug');

  await page.reload();
  await expect(bar).toContainText('one rule is wrong');
  await expect(rules).toBeVisible();
  expect(page.url() + (await page.content())).not.toContain('match-from-log-length');
  await allRules.check();
  await expect(rules.locator('s')).toHaveCount(0);

  // The first decision after the reload scrolls the list. The click counts even if that happens between press and release.
  await rules.evaluate((element) =>
    element.addEventListener('mousedown', () => element.querySelector('[data-rule]')?.scrollIntoView({ block: 'nearest' }), {
      once: true,
    }),
  );
  await rules.locator('[data-rule="appendSucceeded"]').getByRole('button').click();
  await expect(rules).toContainText('acknowledged index');
  await pick();
  await expect(verdict).toContainText('This decision breaks Figure 2');
  await expect(bar).toContainText('Solved');
  await expect(rules.locator('s')).toBeInViewport({ ratio: 0.9 });
  await expect(page).toHaveTitle(/match-from-log-length/);
  await allRules.uncheck();
  await expect(rules.locator('s')).toBeInViewport({ ratio: 0.9 });

  await bar.getByRole('button', { name: 'Next mystery' }).click();
  await expect(bar).toContainText('gets stuck');
  expect(await page.content()).not.toContain('keep-vote');
  await bar.getByRole('button', { name: 'Give up' }).click();
  await expect(rules.locator('[data-rule="higherTerm"]')).toContainText('votedFor stayed');
  await expect(verdict).toContainText('This decision breaks Figure 2');

  await bar.getByRole('button', { name: 'Next mystery' }).click();
  await expect(bar).toContainText('5 of 14');
  await openFromCatalog(page, 'lab');
  const lab = page.getByRole('dialog');
  await expect(lab.getByRole('checkbox').first()).toBeAttached();
  await expect(lab.getByRole('checkbox', { checked: true })).toHaveCount(0);
  await page.keyboard.press('Escape');
  await openFromCatalog(page, 'mystery');
  await expect(bar).toContainText('1 of 14');

  await test.step('on a narrow phone, the buttons wrap and stay in the window', async () => {
    await bar.getByRole('button', { name: 'Give up' }).click();
    await expect(verdict).toBeVisible();
    await page.setViewportSize({ width: 280, height: 653 });
    await expect(bar.getByRole('button')).toHaveCount(3);
    for (const button of await bar.getByRole('button').all()) await expect(button).toBeInViewport({ ratio: 0.99 });
  });
});
