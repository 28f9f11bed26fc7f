/** The sequence diagram: opening, selecting by keyboard, panning and exporting. */
import { readFile } from 'node:fs/promises';
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { advanceBy, openPage, SECOND } from './helpers.ts';
import { openView } from './navigation.ts';

test('opens on the latest write, inspects an event by keyboard, and exports the visible range', async ({ page }) => {
  await openPage(page);
  await advanceBy(page, SECOND);
  await openView(page, 'sequence');
  const region = page.locator('[data-region="sequence"]');
  const surface = region.getByRole('application');
  await expect(surface.locator('canvas[width]')).toBeVisible();

  await surface.press('ArrowRight');
  await expect(region.getByRole('status')).toContainText('Client 1 sends “put color green”');
  await surface.press('Enter');
  await expect(page.getByRole('region', { name: 'Inspector', exact: true })).toContainText('put color green');

  await surface.hover();
  await page.mouse.wheel(-20, 0);
  await expect(region.getByRole('button', { name: 'Fixed range' })).toBeVisible();

  await region.getByRole('button', { name: 'Export' }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: 'Save as SVG, black on white' }).click();
  const svg = await readFile(await (await download).path(), 'utf8');
  expect(svg).toContain('>put color green<');
  expect(svg).not.toContain('put color red');
});
