/**
 * The background workload on the page: its dialog, and its chart while the leader's disk stalls.
 *
 * @covers src/ui/features/workload
 */
import { expect } from '@playwright/test';
import { openImageExport, readImageTexts, saveSvg } from './exportedImage.ts';
import { test } from './fixtures.ts';
import { advanceBy, inPage, openPage, SECOND } from './helpers.ts';

test('a stalled leader disk under a workload shows in the chart', async ({ page }) => {
  await openPage(page);
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox').fill('background workload');
  await page
    .getByRole('option', { name: /Background workload/ })
    .first()
    .click();
  const rate = page.getByLabel('Requests per second');
  await rate.fill('500');
  await rate.press('Enter');
  await expect(page.getByText('Enter a whole number from 1 to 100.')).toBeVisible();
  await rate.fill('5');
  await rate.press('Enter');

  await advanceBy(page, 2 * SECOND);
  const chart = page.locator('[data-region="workload"]');
  await expect(chart).toContainText(/[4-6] OK\/s0 errors\/smean latency \d\d ms/);

  await inPage(page, (run) => {
    const leader = run.frame().members.find(({ role }) => role === 'leader');
    run.act({ type: 'disk', member: leader?.ordinal ?? 0, syncTime: 'stall' });
  });
  await advanceBy(page, 4 * SECOND);
  const column = async (number: number) => (await chart.locator(`tbody td:nth-of-type(${number})`).allTextContents()).map(Number);
  await expect.poll(async () => Math.max(...(await column(2)))).toBeGreaterThan(0);
  expect(Math.min(...(await column(1)))).toBeLessThan(4);
  expect(await inPage(page, (run) => run.journal().filter(({ action }) => action.type === 'workload').length)).toBe(1);

  await openImageExport(page);
  const { texts, defects } = await readImageTexts(page, await saveSvg(page));
  expect(texts.join(' '), 'an exported image has the chart').toContain('errors/s');
  expect(defects).toEqual([]);
});
