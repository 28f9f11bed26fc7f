/**
 * The tutorial menu: every row is reached by keyboard, and one row of each kind is opened. That every row's target exists is checked
 * without a browser (tests/ui/features/tutorial).
 */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { advanceBy, advanceUntilAnswered, inPage, openPage, ready, SECOND } from './helpers.ts';
import { nextTutorialRow, openTutorial } from './navigation.ts';

test('the tutorial menu lists all rows, and opens a command, a lesson and Go code', async ({ page }) => {
  await openPage(page);
  await openTutorial(page);
  const search = page.getByRole('searchbox', { name: 'Search' });
  await search.focus();
  const lines: string[] = [];
  for (let i = 0; i < 56; i++) {
    await page.keyboard.press('ArrowDown');
    lines.push(await page.evaluate(() => (document.activeElement as HTMLElement | null)?.innerText ?? ''));
  }
  expect(lines.map((line) => Number.parseInt(line, 10))).toEqual(Array.from({ length: 56 }, (_, i) => i + 1));
  expect(lines.filter((line) => line.includes('Lesson:')).length).toBeGreaterThan(15);

  // The row's command is filled in but not run, on a prepared cluster whose second session already watches.
  await search.fill('第一个终端 job2');
  await search.press('Enter');
  const guide = page.getByRole('region', { name: 'Tutorial' });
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
  // The row opens split, with the watch beside its writer.
  await expect(page.getByRole('log', { name: 'Console output n2' })).toContainText('{111}');

  // The next row opens a lesson at a given step.
  await nextTutorialRow(page);
  await expect(page.getByRole('heading', { name: 'The watch is connected to n2.' })).toBeVisible();
  // The row after it leaves the lesson.
  await nextTutorialRow(page);
  await expect(page.getByRole('textbox', { name: 'Go program' })).toHaveValue(/clientv3/);
  await expect(page.getByRole('heading', { name: 'The watch is connected to n2.' })).toHaveCount(0);
  await page.keyboard.press('Escape');
  await guide.getByRole('button', { name: 'Tutorial 56/56' }).click();
  await expect(page.getByText('3 of 56 visited')).toBeVisible();
});
