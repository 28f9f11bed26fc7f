/**
 * Opens each exhibit from the palette, and uses it once.
 *
 * @covers src/ui/learn/exhibits
 */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { inPage, openUnseeded, pause, ready } from './helpers.ts';

test('each exhibit opens from the palette and responds', async ({ page }) => {
  const exhibit = page.locator('[data-exhibit]');
  const click = (name: string) => exhibit.getByRole('button', { name }).last().click();
  async function open(title: string): Promise<void> {
    if (await exhibit.isVisible()) await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox').fill(title);
    await page.getByRole('option').filter({ hasText: title }).filter({ hasText: 'Demonstration' }).click();
  }
  await openUnseeded(page);

  await open('Lost writes after a crash');
  await expect(exhibit.locator('[data-count="lost"]')).toHaveText(['16', '3', '0']);
  await exhibit.getByRole('slider').press('End');
  await expect(exhibit.locator('[data-count="lost"]')).toHaveText(['20', '0', '0']);

  await open('Any two majorities overlap');
  await click('n3');
  await expect(exhibit.getByRole('status')).toContainText('In both groups: n3.');
  await click('Try half');
  await expect(exhibit.getByRole('status')).toContainText('No member is in both groups.');

  await open('HTTP+JSON and gRPC');
  await exhibit.getByRole('textbox', { name: 'value' }).fill('值');
  await expect(exhibit).toContainText('{"key":"bmFtZQ==","value":"5YC8"}');

  await inPage(page, (run) => run.setSpeed(1));
  await open('A transaction: compares, success, failure');
  await click('put seat free');
  await expect(exhibit.getByRole('status').first()).toHaveText('OK');
  await click('Run both at once');
  await expect(exhibit.locator('[data-taken="true"] > dt')).toHaveText(['success', 'failure']);
  await pause(page);
  await ready(page);
  await page.reload();
  await expect(exhibit.locator('[data-taken="true"] > dt'), 'a reload keeps the attempts').toHaveText(['success', 'failure']);

  await open('etcd from a Go program');
  await expect(exhibit.getByRole('textbox', { name: 'Go program' })).toHaveValue(/cli\.KeepAliveOnce/);
});
