/**
 * The tutorial as a menu: all of its lines are walked through by keyboard, from top to bottom, and those are opened that lead to something of
 * their own kind. Whether every line's goal exists is seen without a page (tests/ui/features/tutorial).
 */
import { expect, test } from '@playwright/test';
import { advanceBy, advanceUntilAnswered, inPage, openPage, ready, SECOND } from './helpers.ts';

test('the tutorial is gone through from top to bottom', async ({ page }) => {
  await openPage(page);
  await page.getByRole('button', { name: 'Cluster: Five members' }).click();
  await page.getByRole('menuitem', { name: 'Follow the tutorial' }).click();
  const search = page.getByRole('searchbox', { name: 'Search' });
  await search.focus();
  const lines: string[] = [];
  for (let i = 0; i < 56; i++) {
    await page.keyboard.press('ArrowDown');
    lines.push(await page.evaluate(() => (document.activeElement as HTMLElement | null)?.innerText ?? ''));
  }
  expect(lines.map((line) => Number.parseInt(line, 10))).toEqual(Array.from({ length: 56 }, (_, i) => i + 1));
  expect(lines.filter((line) => line.includes('Lesson:')).length).toBeGreaterThan(15);

  // A command waits at the prompt of a cluster that has what it needs, and has not run: the second session watches already.
  await search.fill('第一个终端 job2');
  await search.press('Enter');
  const guide = page.getByRole('region', { name: 'Follow the tutorial' });
  await expect(guide).toContainText('Tutorial 54/56');
  const prompt = page.getByRole('textbox', { name: 'etcdctl, n1' });
  await expect(prompt).toHaveValue('put /cron/jobs/job2 {111}');
  await ready(page);
  await expect(prompt).toBeFocused();
  await inPage(page, (run) => run.pause());
  expect(await inPage(page, (run) => run.frame().calls.map((call) => call.kind))).toEqual(['watch']);
  await page.keyboard.press('Enter');
  await advanceUntilAnswered(page);
  await advanceBy(page, SECOND / 5);
  await page.getByRole('tab', { name: 'watch /cron/jobs/ --prefix' }).click();
  await expect(page.getByRole('log')).toContainText('{111}');

  // The next line is a lesson, at its step.
  await guide.getByRole('button', { name: 'The next line' }).click();
  await expect(page.getByRole('heading', { name: 'The watch is connected to n2.' })).toBeVisible();
  // And behind it the page is free again.
  await guide.getByRole('button', { name: 'The next line' }).click();
  await expect(page.getByRole('textbox', { name: 'Go program' })).toHaveValue(/clientv3/);
  await expect(page.getByRole('heading', { name: 'The watch is connected to n2.' })).toHaveCount(0);
  await page.keyboard.press('Escape');
  await guide.getByRole('button', { name: 'Tutorial 56/56' }).click();
  await expect(page.getByText('3 of 56 visited')).toBeVisible();
});
