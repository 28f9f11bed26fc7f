// The page brings its own letters: they are there before anything is drawn, on canvases too, and nothing jumps for them. Where they come late
// or not at all the page starts all the same, and keeps the face in which it was first seen.
import { expect, type Page, test } from '@playwright/test';
import { openPage } from './helpers.ts';

declare global {
  interface Window {
    /** Layout shifts while the cluster started. */
    jumps?: string[];
  }
}

const FAMILIES = ['Inter Variable', 'JetBrains Mono Variable'];

function families(page: Page): Promise<string[]> {
  return page.evaluate(() => [...document.fonts].map((face) => face.family.replaceAll('"', '')));
}

test('they are there from the first picture on', async ({ page }) => {
  await page.addInitScript(() => {
    const jumps: string[] = [];
    window.jumps = jumps;
    new PerformanceObserver((list) => {
      if (window.etcdscope?.run().state().phase !== 'starting') return;
      for (const entry of list.getEntries()) jumps.push(JSON.stringify(entry));
    }).observe({ type: 'layout-shift', buffered: true });
  });
  await openPage(page);
  expect(await families(page)).toEqual(FAMILIES);
  expect(await page.evaluate(() => window.jumps)).toEqual([]);
  // A canvas writes in them, and not in the system's.
  const widths = await page.evaluate(() => {
    const pen = document.createElement('canvas').getContext('2d');
    const family = getComputedStyle(document.documentElement).getPropertyValue('--font-ui');
    if (pen === null) throw new Error('no canvas');
    return [family, '"Inter Variable"', 'sans-serif'].map((each) => {
      pen.font = `600 100px ${each}`;
      return Math.round(pen.measureText('cannot commit').width);
    });
  });
  expect(widths[0]).toBe(widths[1]);
  expect(widths[0]).toBeLessThan(widths[2] ?? 0);
});

test('late ones change nothing that can be read', async ({ page }) => {
  let release = () => {};
  const late = new Promise<void>((fulfil) => {
    release = fulfil;
  });
  await page.route('**/*.woff2', async (route) => {
    await late;
    await route.continue();
  });
  // The browser calls a page loaded when its fonts are: this one does not wait for that.
  await page.goto('./?seed=1', { waitUntil: 'domcontentloaded' });
  // Scripts find their handle when they always did, with the page's code.
  expect(await page.evaluate(() => typeof window.etcdscope?.run)).toBe('function');
  await page.waitForFunction(() => window.etcdscope?.run().state().phase === 'ready');
  await expect(page.locator('[data-stage-member]')).toHaveCount(5);
  const loaded = page.waitForLoadState('load');
  release();
  await loaded;
  expect(await families(page)).toEqual([]);
});

test('without them the page is there in the system’s', async ({ page }) => {
  await page.route('**/*.woff2', (route) => route.abort());
  await openPage(page);
  await expect(page.locator('[data-stage-member]')).toHaveCount(5);
  expect(await families(page)).toEqual([]);
});
