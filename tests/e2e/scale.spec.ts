/**
 * The page's scale: its text in large windows and with a larger default font, what keeps its size, and the pointer.
 *
 * @covers src/ui/core/theme
 * @covers src/ui/app/layouts/desktop
 * @covers scripts/build/pxToRem.ts
 */
import { readFile } from 'node:fs/promises';
import { expect, type Locator, type Page } from '@playwright/test';
import { setDefaultFontSize } from './defaultFont.ts';
import { test } from './fixtures.ts';
import { advanceBy, boxOf, inPage, openPage, ready, runLine, SECOND, setInitialSettings, stageMember } from './helpers.ts';
import { builtInLesson, continueLessonAt } from './lessonFixtures.ts';
import { dragDivider, memberMenu, openConsole, openShare, openTutorial, timeline } from './navigation.ts';
import { findTextDefects } from './textDefects.ts';

const DESKTOP = { width: 1920, height: 945 };
const MONITOR = { width: 2560, height: 1300 };
const region = (page: Page, name: string) => page.locator(`[data-region="${name}"]`);

/** The size of the smallest text that is drawn, px. */
function smallestText(box: Locator): Promise<number> {
  return box.evaluate((root) => {
    const texts = [...root.querySelectorAll('*')].filter(
      (element) => element.checkVisibility() && [...element.childNodes].some((node) => node instanceof Text && node.data.trim()),
    );
    return Math.min(...texts.map((element) => Number.parseFloat(getComputedStyle(element).fontSize)));
  });
}

async function expectSmallestText(page: Page, px: number): Promise<void> {
  for (const name of ['stage', 'log', 'data', 'changes', 'prompt'])
    await expect.poll(() => smallestText(region(page, name)), name).toBeGreaterThanOrEqual(px);
  await expect.poll(() => smallestText(page.locator('main'))).toBe(px);
}

test('the page grows with the window and the default font, and the pointer still hits', async ({ page }) => {
  await openPage(page, { seed: 7 });
  await advanceBy(page, SECOND);
  await openConsole(page);
  const putAt = await inPage(page, (run) => run.live());
  await runLine(page, 'put city Oslo');
  await advanceBy(page, 2 * SECOND);

  for (const [size, px] of [
    [{ width: 1366, height: 657 }, 12],
    [DESKTOP, 15],
    [MONITOR, 17],
  ] as const) {
    await page.setViewportSize(size);
    await expectSmallestText(page, px);
    expect((await boxOf(region(page, 'stage'))).width).toBe(size.width / 2);
    await expect.poll(() => page.evaluate(findTextDefects)).toEqual([]);
  }

  await test.step('a member, a marker of the scrubber and a divider', async () => {
    await stageMember(page, 2).getByText('n2', { exact: true }).click();
    await expect(memberMenu(page, 2)).toBeVisible();
    await page.keyboard.press('Escape');

    // A press beside the markers gives the time at that place, and so the place of the put.
    const slider = await boxOf(timeline(page));
    const playhead = () => inPage(page, (run) => run.playhead());
    const y = slider.y + slider.height - 3;
    await page.mouse.click(slider.x + 0.75 * slider.width, y);
    const x = slider.x + (0.75 * slider.width * putAt) / (await playhead());
    await page.mouse.move(x, y);
    await expect(page.getByRole('tooltip')).toContainText('put city Oslo');

    await dragDivider(page, 'column', -100, 0);
    expect((await boxOf(region(page, 'stage'))).width).toBe(MONITOR.width / 2 - 100);
  });

  await test.step('a larger default font counts as a smaller window', async () => {
    await setDefaultFontSize(page, 24);
    await page.setViewportSize(DESKTOP);
    await openPage(page, { seed: 7 });
    await expectSmallestText(page, 18);
    await page.setViewportSize({ width: 1000, height: 900 });
    await expect(page.getByRole('tab', { name: 'Cluster' })).toBeVisible();
    await setDefaultFontSize(page, 16);
  });
});

test('a stored divider and an embed keep their sizes', async ({ page }) => {
  await page.setViewportSize(DESKTOP);
  await setInitialSettings(page, { sizes: { column: 700 } });
  await page.goto('./?seed=7');
  await ready(page);
  expect((await boxOf(region(page, 'stage'))).width).toBe(DESKTOP.width - 700);

  await setDefaultFontSize(page, 24);
  await page.goto('./?seed=7&view=detailed&embed=stage,log');
  await ready(page);
  await expect.poll(() => smallestText(region(page, 'log'))).toBe(12);
  await setDefaultFontSize(page, 16);
});

test('an exported image is the same in every window', async ({ page }) => {
  await openPage(page, { seed: 7 });
  await advanceBy(page, 2 * SECOND);
  async function exportIn(size: typeof DESKTOP): Promise<string> {
    await page.setViewportSize(size);
    await openShare(page);
    await page.getByRole('button', { name: 'Export image' }).click();
    await page.getByRole('radio', { name: 'Whole view' }).check();
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Save as SVG' }).click(),
    ]);
    while (await page.getByRole('dialog').count()) await page.keyboard.press('Escape');
    const svg = await readFile(await download.path(), 'utf8');
    // The fonts are embedded.
    return svg.replace(/<style>.*<\/style>/s, '');
  }
  expect(await exportIn(MONITOR)).toBe(await exportIn({ width: 1366, height: 657 }));
});

test('in a large window, a sentence stands with its buttons, and the log that it speaks of is large', async ({ page }) => {
  await page.setViewportSize(DESKTOP);
  await openPage(page);
  await continueLessonAt(page, builtInLesson('intro'), 1);
  const next = page.locator('[data-action="nextInLesson"]');
  const sentence = await boxOf(page.locator('[data-marked="caption"]'));
  expect((await boxOf(next)).y - (sentence.y + sentence.height)).toBeLessThan(100);

  await openTutorial(page);
  await page.locator('[data-item^="row-"]').nth(13).click();
  const cell = region(page, 'log').getByText('no-op').first();
  await expect.poll(() => cell.evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize))).toBeGreaterThan(20);
});
