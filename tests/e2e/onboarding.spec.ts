/**
 * Help for first-time users: glossary tooltips, the label on example data, hint chips, and a first step in the help dialog.
 *
 * @covers src/ui/components/glossary
 * @covers src/ui/features/help
 * @covers src/ui/learn/welcome
 */
import { expect } from '@playwright/test';
import { announcementsOf } from './announcements.ts';
import { test } from './fixtures.ts';
import { largeLine } from './headline.ts';
import {
  advanceBy,
  advanceUntil,
  advanceUntilAnswered,
  inPage,
  leaderOf,
  openPage,
  runLine,
  SECOND,
  stageMember,
} from './helpers.ts';

test('a glossary tooltip, the label on example data, and the first step in the help', async ({ page }) => {
  await openPage(page);
  const tooltip = page.getByRole('tooltip');
  await largeLine(page).locator('[data-glossary-term]').filter({ hasText: 'term' }).click();
  await expect(tooltip).toHaveText(/^term A numbered period that begins with an election/);
  await expect.poll(() => announcementsOf(page)).toContainEqual(expect.stringMatching(/^A numbered period/));
  await page.keyboard.press('Escape');
  await expect(tooltip).toBeHidden();

  await advanceUntil(page, (run) => run.frame().calls.some((call) => call.value === 'green'), { stride: 1_000 });
  await expect(page.locator('[data-region="stage"]').getByText(/^an example write$/)).toBeVisible();

  const { leader } = await leaderOf(page);
  await page.keyboard.press('?');
  const help = page.getByRole('dialog');
  await help.locator('[data-glossary-term]').filter({ hasText: 'quorum' }).press('Enter');
  await expect(help.getByRole('tooltip')).toContainText('More than half of the voters');
  await page.keyboard.press('Escape');
  await expect(tooltip).toBeHidden();
  await expect(help).toBeVisible();
  await help.getByRole('button', { name: 'Crash leader' }).click();
  await expect(help).toBeHidden();
  await expect(stageMember(page, leader)).toHaveAccessibleName(/crashed/);
});

test('hint chips appear with their tool, do not look like faults, and disappear', async ({ page }) => {
  await openPage(page, { hints: true });
  await advanceUntilAnswered(page);
  await advanceBy(page, SECOND);
  const hint = page.locator('[data-first-run-hint]');
  const link = page.locator('[data-link="1-3"]');
  const middle = await link.evaluate((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x: x + width / 2, y: y + height / 2 };
  });
  await expect(hint).toHaveCount(0);
  await page.mouse.move(middle.x, middle.y);
  await expect(hint).toHaveText('click to cut');
  await page.mouse.move(600, 20);
  await expect(hint).toHaveCount(0);
});

test('a write right after opening cancels the remaining example put', async ({ page }) => {
  await openPage(page);
  expect(await inPage(page, (run) => run.live())).toBeLessThan(4_150_000);
  await expect(runLine(page, 'put color blue')).resolves.toEqual(['OK']);
  await advanceBy(page, SECOND);
  await expect(runLine(page, 'get color')).resolves.toEqual(['color', 'blue']);
  expect(
    await inPage(page, (run) => run.journal().map(({ action }) => (action.type === 'call' ? action.text : action.type))),
  ).toEqual(['put name etcd', 'put color red', 'put color blue', 'get color']);
  // The run still matches a replay of its journal.
  await inPage(page, (run) => run.verifyReplay());
  expect(await inPage(page, (run) => run.state().replayCheck)).toBe('same');
});
