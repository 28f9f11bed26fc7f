/** The Raft log shows all of Figure 7, on the page and in an exported image. */
import { readFile } from 'node:fs/promises';
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { logCell, ready, setInitialSettings } from './helpers.ts';
import { openConsole, openShare, phoneTab } from './navigation.ts';

async function openFigure7(page: Page): Promise<void> {
  await setInitialSettings(page, { language: 'en', visits: 9 });
  await page.goto('./?scene=figure7');
  await expect(logCell(page, 5, 12)).toHaveAttribute('data-term', '7');
  await ready(page);
}

test('Figure 7', async ({ page }) => {
  await openFigure7(page);

  await test.step('an exported image has the whole log by default, and otherwise the range asked for', async () => {
    const save = page.getByRole('button', { name: 'Save as SVG' });
    /** The indexes in the image, from the keys of Figure 7's entries, which are i1, i2, …. */
    const exportedIndexes = async () => {
      const [download] = await Promise.all([page.waitForEvent('download'), save.click()]);
      const keys = (await readFile(await download.path(), 'utf8')).matchAll(/>i(\d+)[<=]/g);
      return [...new Set([...keys].map(([, index]) => Number(index)))].sort((a, b) => a - b);
    };
    await openShare(page);
    await page.getByRole('button', { name: 'Export image' }).click();
    await page.getByRole('radio', { name: 'Raft log' }).check();
    expect(await exportedIndexes()).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]);
    await page.getByRole('textbox', { name: 'From', exact: true }).fill('13');
    await expect(page.getByText('Enter whole numbers from 1 to 12.')).toBeVisible();
    await expect(save).toBeDisabled();
    await page.getByRole('textbox', { name: 'From', exact: true }).fill('9');
    expect(await exportedIndexes()).toEqual([9, 10, 11, 12]);
  });

  await page.keyboard.press('Escape');

  await test.step('Figure 7 shows all its indexes with the console open, and on a phone', async () => {
    const expectWholeLog = async () => {
      await expect(logCell(page, 1, 1)).toBeInViewport({ ratio: 0.99 });
      await expect(logCell(page, 7, 12)).toBeInViewport({ ratio: 0.99 });
    };
    await openConsole(page);
    for (const [width, height] of [
      [1280, 600],
      [1366, 657],
      [1920, 1080],
      [1280, 720],
    ] as const) {
      await page.setViewportSize({ width, height });
      await expectWholeLog();
    }
    await expect(logCell(page, 7, 13)).toBeInViewport({ ratio: 0.99 });
    await page.setViewportSize({ width: 390, height: 844 });
    await phoneTab(page, 'Log').click();
    await expectWholeLog();
  });
});
