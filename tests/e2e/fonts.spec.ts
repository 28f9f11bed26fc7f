/**
 * The bundled fonts load before the first render, apply to canvases too, and cause no layout shift. If they are late or missing,
 * the page starts anyway and keeps the system font.
 *
 * @covers src/ui/core/fonts
 */
import { expect, type Page, test } from '@playwright/test';
import { openPage } from './helpers.ts';
import { ignoreFontDeadlines } from './realTime.ts';

declare global {
  interface Window {
    /** Layout shifts while the cluster started. */
    layoutShifts?: string[];
  }
}

const FAMILIES = ['Inter Variable', 'JetBrains Mono Variable'];

function families(page: Page): Promise<string[]> {
  return page.evaluate(() => [...document.fonts].map((face) => face.family.replaceAll('"', '')));
}

test('the bundled fonts are used from the first render on', async ({ page }) => {
  await ignoreFontDeadlines(page.context());
  await page.addInitScript(() => {
    const layoutShifts: string[] = [];
    window.layoutShifts = layoutShifts;
    new PerformanceObserver((list) => {
      if (window.etcdscope?.run().state().phase !== 'starting') return;
      for (const entry of list.getEntries()) layoutShifts.push(JSON.stringify(entry));
    }).observe({ type: 'layout-shift', buffered: true });
  });
  await openPage(page);
  expect(await families(page)).toEqual(FAMILIES);
  expect(await page.evaluate(() => window.layoutShifts)).toEqual([]);
  // Canvases use them too.
  const widths = await page.evaluate(() => {
    const context = document.createElement('canvas').getContext('2d');
    const family = getComputedStyle(document.documentElement).getPropertyValue('--font-ui');
    if (context === null) throw new Error('no canvas');
    return [family, '"Inter Variable"', 'sans-serif'].map((each) => {
      context.font = `600 100px ${each}`;
      return Math.round(context.measureText('cannot commit').width);
    });
  });
  expect(widths[0]).toBe(widths[1]);
  expect(widths[0]).toBeLessThan(widths[2] ?? 0);
});

test('fonts that arrive late are not applied', async ({ page }) => {
  let release = () => {};
  const fontsReleased = new Promise<void>((fulfil) => {
    release = fulfil;
  });
  await page.route('**/*.woff2', async (route) => {
    await fontsReleased;
    await route.continue();
  });
  // The load event would wait for the fonts.
  await page.goto('./?seed=1', { waitUntil: 'domcontentloaded' });
  // The scripting API does not wait for them.
  expect(await page.evaluate(() => typeof window.etcdscope?.run)).toBe('function');
  await page.waitForFunction(() => window.etcdscope?.run().state().phase === 'ready');
  await expect(page.locator('[data-stage-member]')).toHaveCount(5);
  const loaded = page.waitForLoadState('load');
  release();
  await loaded;
  expect(await families(page)).toEqual([]);
});

test('the page uses the system font if the fonts fail to load', async ({ page }) => {
  await page.route('**/*.woff2', (route) => route.abort());
  await openPage(page);
  await expect(page.locator('[data-stage-member]')).toHaveCount(5);
  expect(await families(page)).toEqual([]);
});
