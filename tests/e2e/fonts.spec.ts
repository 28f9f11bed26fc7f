/**
 * The page starts without waiting for its fonts. When they arrive, it swaps them in and measures again, on its canvases too.
 *
 * @covers src/ui/core/fonts
 */
import { expect, type Page, test } from '@playwright/test';
import { PNG } from 'pngjs';
import { holdFonts } from './heldFonts.ts';
import { advanceBy, advanceUntil, openPage, SECOND, typeLine } from './helpers.ts';

/** A curve that is painted again in parts may differ by this much in a colour channel. A letter in another font differs by more. */
const ANTIALIASING = 128;

async function largestDifference(a: Page, b: Page): Promise<number> {
  const first = PNG.sync.read(await a.screenshot()).data;
  const second = PNG.sync.read(await b.screenshot()).data;
  return first.reduce((largest, value, at) => Math.max(largest, Math.abs(value - (second[at] ?? 0))), 0);
}

function loadedFamilies(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.fonts].filter((face) => face.status === 'loaded').map((face) => face.family.replaceAll('"', '')),
  );
}

/** Pauses during a put, so that the painter's worker draws a message's label. */
async function showPut(page: Page): Promise<void> {
  await openPage(page, { waitUntil: 'domcontentloaded' });
  await advanceBy(page, 7 * SECOND);
  await typeLine(page, 'put /cron/jobs/backup x');
  await advanceUntil(page, (run) => run.frame().flights.some(({ kind }) => kind === 'append'), { stride: 1_000 });
}

test('fonts that arrive late give the same picture as fonts that arrive at once', async ({ page, context }) => {
  await showPut(page);
  await expect.poll(() => loadedFamilies(page)).toEqual(['Inter Variable', 'JetBrains Mono Variable']);

  const latePage = await context.newPage();
  const fonts = await holdFonts(latePage);
  await showPut(latePage);
  await expect.poll(fonts.count, 'the page and the painter each ask for both fonts').toBe(4);
  await expect(latePage.locator('[data-stage-member]')).toHaveCount(5);
  expect(await loadedFamilies(latePage)).toEqual([]);

  fonts.release();
  await expect.poll(() => largestDifference(page, latePage)).toBeLessThan(ANTIALIASING);
});

test('the page uses the system font if the fonts fail to load', async ({ page }) => {
  await page.route('**/*.woff2', (route) => route.abort());
  await openPage(page);
  await expect(page.locator('[data-stage-member]')).toHaveCount(5);
  expect(await loadedFamilies(page)).toEqual([]);
});
