/**
 * The sequence diagram: opening, selecting by keyboard, panning and exporting.
 *
 * @covers src/ui/regions/sequence
 */
import { readFile } from 'node:fs/promises';
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { advanceBy, openPage, SECOND, typeLine } from './helpers.ts';
import { openView } from './navigation.ts';

test('opens on the latest write, inspects an event by keyboard, and exports what it shows', async ({ page }) => {
  await openPage(page);
  await advanceBy(page, SECOND);
  await openView(page, 'sequence');
  const region = page.locator('[data-region="sequence"]');
  const surface = region.getByRole('application');
  await expect(surface.locator('canvas[width]')).toBeVisible();

  await surface.press('ArrowRight');
  await expect(region.locator('[data-caption]')).toContainText('Client 1 sends “put color green”');
  await surface.press('Enter');
  await expect(page.getByRole('region', { name: 'Inspector', exact: true })).toContainText('put color green');

  async function exported(name: string): Promise<string> {
    await page.locator('[data-menu="sequenceExport"] > button').click();
    const download = page.waitForEvent('download');
    await page.getByRole('menuitem', { name }).click();
    return readFile(await (await download).path(), 'utf8');
  }

  await test.step('it is plain, and so are its exports', async () => {
    await expect(region.getByRole('listitem').last()).toContainText('returns OK');
    const svg = await exported('Save as SVG, black on white');
    expect(svg).toContain('>put color green<');
    expect(svg).toContain('>Replicate<');
    expect(svg).not.toContain('put color red');
    expect(await exported('Save as Mermaid text')).not.toContain('apply');
  });

  await test.step('Details has every event, and can be panned', async () => {
    await page.getByRole('checkbox', { name: 'Details' }).check();
    await surface.hover();
    await page.mouse.wheel(-20, 0);
    await expect(region.getByRole('button', { name: 'Fixed range' })).toBeVisible();
    expect(await exported('Save as Mermaid text')).toContain('apply');
  });
});

test('a screen reader is not given the previous request while the next one is under way', async ({ page }) => {
  await openPage(page);
  await advanceBy(page, SECOND);
  await openView(page, 'sequence');
  const events = page.locator('[data-region="sequence"]').getByRole('listitem');
  await expect(events.first()).toContainText('put color green');
  await typeLine(page, 'put a 1');
  await advanceBy(page, 5_000);
  await expect(events.first()).toContainText('put a 1');
  await expect(events.last()).not.toContainText('returns OK');
});
