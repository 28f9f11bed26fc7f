/**
 * The article's companion in the page. What every row opens is checked without a browser (tests/ui/learn/tutorial).
 *
 * @covers src/ui/learn/tutorial
 */
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { inPage, openUnseeded, typeLine } from './helpers.ts';
import { nextTutorialRow, openTutorial, openTutorialRow } from './navigation.ts';

const primary = (page: Page, action: string) => page.locator(`[data-row-action="${action}"]`);

async function runCommands(page: Page, id: number, count: number): Promise<void> {
  await page.locator(`[data-row-id="${id}"]`).waitFor();
  await inPage(page, (run) => run.setSpeed(1));
  for (let at = 1; at <= count; at++)
    await primary(page, 'run')
      .filter({ hasText: count === 1 ? 'Run' : `${at}/` })
      .click();
  await expect(primary(page, 'done')).toBeVisible();
}

test('the article’s commands run from wget to the watch in one transcript, which is the way back', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 });
  await openUnseeded(page);
  await openTutorial(page);
  const search = page.getByRole('searchbox', { name: 'Search' });
  await search.fill('解压 wget');
  await search.press('Enter');
  await runCommands(page, 42, 4);
  await expect(page.getByRole('note').filter({ hasText: 'Nothing is really downloaded' })).toBeInViewport();
  await primary(page, 'done').click();
  await runCommands(page, 43, 1);
  await expect(page.getByText('Started a single etcd member').first()).toBeVisible();

  await typeLine(page, 'less nohup.out');
  await expect(page.getByRole('log').getByText('"msg":"starting an etcd server"')).toBeAttached();
  await typeLine(page, 'less etcd.log');
  await page.getByRole('log').getByRole('button', { name: 'Server log' }).click();
  await expect(page.locator('[data-region="panel"][data-panel="memberLog"]')).toBeVisible();

  await test.step('a reload keeps the row and its marked line', async () => {
    await openTutorialRow(page, 47);
    const marked = page.locator('[data-panel="memberLog"] [aria-current]').filter({ hasText: 'starting local member' });
    await expect(marked).toBeInViewport();
    await page.reload();
    await expect(marked).toBeInViewport();
  });

  await openTutorialRow(page, 53);
  await runCommands(page, 53, 3);
  const transcript = page.getByRole('log').filter({ hasText: 'wget' });
  for (const line of ['PUT', 'DELETE']) await expect(transcript.getByText(line, { exact: true })).toBeInViewport();

  await test.step('a related lesson opens although Continue is pressed while it loads, and returns to the row', async () => {
    await page.getByRole('button', { name: /^Lesson: / }).evaluate(async (button: HTMLElement) => {
      button.click();
      // React renders the result of a click in a microtask.
      await Promise.resolve();
      document.querySelector<HTMLElement>('[data-row-action]')?.click();
    });
    await page.getByRole('button', { name: 'Leave the lesson' }).click();
    await expect(page.locator('[data-row-id="53"]')).toBeVisible();
  });

  await nextTutorialRow(page);
  await primary(page, 'open').click();
  await expect(page.locator('[data-exhibit="goProgram"]')).toBeVisible();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Leave the companion' }).click();
  await expect(transcript).toContainText('DELETE');
  await expect(page.locator('[data-region="tutorial"]')).toHaveCount(0);

  await test.step('a phone shows the watch while the second console writes', async () => {
    await openTutorialRow(page, 53);
    await page.setViewportSize({ width: 390, height: 664 });
    await page.locator('[data-action="allControls"]').waitFor();
    await runCommands(page, 53, 3);
    await expect(page.getByRole('log').getByText('DELETE', { exact: true })).toBeInViewport();
  });
});
