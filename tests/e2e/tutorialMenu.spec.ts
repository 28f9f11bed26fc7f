/**
 * The tutorial menu: every row is listed, and one row of each kind is opened. What every row opens is checked
 * without a browser (tests/ui/learn/tutorial).
 */
import { expect } from '@playwright/test';
import { stepsOf, stepWithId } from '../../src/ui/learn/lessons/player/steps.ts';
import { test } from './fixtures.ts';
import { advanceBy, advanceUntilAnswered, inPage, openUnseeded, ready, SECOND } from './helpers.ts';
import { builtInLesson } from './lessonFixtures.ts';
import { nextTutorialRow, openTutorial, openTutorialRow, whenAutosaving } from './navigation.ts';

test('the tutorial menu lists all rows, and opens one of each kind', async ({ page }) => {
  await openUnseeded(page);
  await openTutorial(page);
  const search = page.getByRole('searchbox', { name: 'Search' });
  await expect(page.locator('[data-item^="row-"]')).toHaveCount(56);

  // The row's command is filled in but not run, on a prepared cluster whose second session already watches.
  await search.fill('第一个终端 job2');
  await search.press('Enter');
  const tutorial = page.getByRole('region', { name: 'Article companion' });
  await expect(tutorial).toContainText('Tutorial 54/56Writes in the first terminal appear in the second');
  const prompt = page.getByRole('textbox', { name: 'etcdctl, n1' });
  await expect(prompt).toHaveValue('put /cron/jobs/job2 email');
  await ready(page);
  await expect(prompt).toBeFocused();
  await inPage(page, (run) => run.pause());
  expect(await inPage(page, (run) => run.frame().calls.map((call) => call.kind))).toEqual(['watch']);
  await page.keyboard.press('Enter');
  await advanceUntilAnswered(page);
  await advanceBy(page, SECOND / 5);
  // The row opens split, with the watch beside its writer.
  await expect(page.getByRole('log', { name: 'Console output n2' })).toContainText('email');

  // The next row opens a lesson at a given step.
  await nextTutorialRow(page);
  const step = stepWithId(stepsOf(builtInLesson('L25')), 'configuration');
  await expect(page.locator('[data-lesson="L25"]')).toHaveAttribute('data-step', String(step));
  const caption = page.locator('[data-marked="caption"]').getByRole('heading');
  await expect(caption).toBeVisible();
  // The row after it leaves the lesson, and opens an exhibit.
  await nextTutorialRow(page);
  await expect(page.locator('[data-exhibit="goProgram"]')).toBeVisible();
  await expect(caption).toHaveCount(0);
  await page.keyboard.press('Escape');
  await tutorial.getByRole('button', { name: 'Tutorial 56/56' }).click();
  await expect(page.getByText('3 of 56 visited')).toBeVisible();
  await page.keyboard.press('Escape');

  // The server log opens at the row's line, and a reload keeps it and the bar.
  await openTutorialRow(page, 47);
  const marked = page.locator('[data-panel="memberLog"] [aria-current]').filter({ hasText: 'starting local member' });
  await expect(marked).toBeInViewport();
  await whenAutosaving(page);
  await page.reload();
  await expect(tutorial).toContainText('Tutorial 47/56');
  await expect(marked).toBeInViewport();

  // A phone runs the command from the bar, and opens the console for its output.
  await page.setViewportSize({ width: 390, height: 664 });
  await tutorial.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(page.getByRole('log')).toContainText('"MemberID" : 8e9e05c52164694d');
  // The click fails if the console covers the bar.
  await tutorial.getByRole('button', { name: 'Start over' }).click({ trial: true });

  await test.step('a phone draws a result on the Store, with every key whole', async () => {
    await tutorial.getByRole('button', { name: 'Tutorial 47/56' }).click();
    await page.locator('[data-item="row-52"]').click();
    await tutorial.locator('[data-action="runCommand"][title$="--prefix"]').click();
    await expect(page.locator('[data-request="ok"]').getByText('3 keys')).toBeInViewport();
    await expect(page.locator('[data-chart] th code')).toHaveText(['/cron/jobs/job1', '/cron/jobs/job2', '/cron/jobs2']);
  });
});
