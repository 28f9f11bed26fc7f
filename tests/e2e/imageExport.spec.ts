/**
 * An exported image has every text of the page's regions, and none is cut or overlaps another, even if the fonts arrive late or never.
 *
 * @covers src/ui/features/imageExport
 * @covers src/ui/app/layouts/desktop
 */
import { expect, type Page } from '@playwright/test';
import { ENGLISH } from '../../src/i18n/index.ts';
import { openImageExport, readImageTexts, saveSvg, shownTexts } from './exportedImage.ts';
import { test } from './fixtures.ts';
import { headline } from './headline.ts';
import { type HeldFonts, holdFonts } from './heldFonts.ts';
import {
  advanceBy,
  advanceUntil,
  allAgree,
  logCell,
  openPage,
  openUnseeded,
  ready,
  SECOND,
  setInitialSettings,
  typeLine,
} from './helpers.ts';
import { actionButton, openSideConsoles, openView, pressShortcut } from './navigation.ts';

/** Opens the export, and lets the fonts arrive once its iframe has everything else. */
async function exportBeforeFonts(page: Page, fonts: HeldFonts): Promise<void> {
  await openImageExport(page);
  await page.waitForFunction(() => document.querySelector('iframe')?.contentDocument?.adoptedStyleSheets.length);
  await page.evaluate(async () => {
    for (let count = 0; count < 30; count++) await new Promise(requestAnimationFrame);
  });
  await expect(page.getByRole('button', { name: 'Save as SVG' })).toBeHidden();
  fonts.release();
}

/** @returns the image's texts */
async function expectTextsOfPage(page: Page, regions: readonly string[]): Promise<readonly string[]> {
  const { texts, defects } = await readImageTexts(page, await saveSvg(page));
  expect(defects).toEqual([]);
  // The image may wrap its lines elsewhere.
  const withoutSpaces = (text: string) => text.replace(/\s/g, '');
  const imageText = withoutSpaces(texts.join(''));
  const missing = (await shownTexts(page, regions)).filter((text) => !imageText.includes(withoutSpaces(text)));
  expect(missing).toEqual([]);
  return texts;
}

test('the first demo after its heal', async ({ page }) => {
  const fonts = await holdFonts(page);
  await openPage(page, { waitUntil: 'domcontentloaded' });
  await actionButton(page, 'split').click();
  await advanceBy(page, 1_000);
  await openSideConsoles(page);
  await expect(page.getByRole('textbox', { name: 'etcdctl, n4' })).toBeFocused();
  await typeLine(page, 'put color blue');
  await expect(page.getByRole('textbox', { name: 'etcdctl, n1' })).toBeFocused();
  await typeLine(page, 'put color yellow');
  await advanceUntil(page, (run) => run.frame().calls.some((call) => call.id > 4 && call.state !== 'open'));
  await actionButton(page, 'heal').click();
  await advanceUntil(page, allAgree);

  await exportBeforeFonts(page, fonts);
  const contents = expect.arrayContaining(['start-up', 'discarded', 'Data', 'applied by all running']);
  expect(await expectTextsOfPage(page, ['statement', 'stage', 'log', 'legend', 'data'])).toEqual(contents);
  await page.getByRole('radio', { name: 'Raft log' }).check();
  expect(await expectTextsOfPage(page, ['data'])).toEqual(contents);

  await test.step('a view’s filters are left out', async () => {
    await page.keyboard.press('Escape');
    await openView(page, 'events');
    await openImageExport(page);
    const { texts } = await readImageTexts(page, await saveSvg(page));
    expect(texts).toContain(ENGLISH.workbench.tabs.events);
    expect(texts.join(' ')).not.toMatch(/Kinds|All members|Copy/);
  });
});

test('a step of the repair of Figure 7', async ({ page }) => {
  const fonts = await holdFonts(page);
  await setInitialSettings(page, { language: 'en', visits: 9 });
  await page.goto('./?scene=figure7', { waitUntil: 'domcontentloaded' });
  await expect(logCell(page, 5, 12)).toHaveAttribute('data-term', '7');
  await ready(page);
  const sign = page.locator('[data-region="log"] [data-sign="different"]');
  while ((await sign.count()) === 0) {
    const before = await headline(page).innerText();
    await pressShortcut(page, 'ArrowRight');
    await expect.poll(() => headline(page).innerText()).not.toBe(before);
  }
  const signPath = await sign.locator('path').first().getAttribute('d');

  await exportBeforeFonts(page, fonts);
  await expectTextsOfPage(page, ['statement', 'stage', 'log']);
  expect(await saveSvg(page)).toContain(`d="${signPath}"`);
});

test('the fonts fail to load, and a value is too long for its cell', async ({ page }) => {
  await page.route('**/*.woff2', (route) => (route.request().resourceType() === 'font' ? route.abort() : route.continue()));
  await openPage(page);
  await typeLine(page, `put note ${'long'.repeat(20)}`);
  await advanceBy(page, SECOND);
  await openImageExport(page);
  const svg = await saveSvg(page);
  expect(svg).not.toContain('@font-face');
  expect((await readImageTexts(page, svg)).defects).toEqual([]);
});

test('the log of a lesson whose page has shown no log yet', async ({ page }) => {
  await openUnseeded(page, './?lesson=L05');
  await openImageExport(page);
  await page.getByRole('radio', { name: 'Raft log' }).check();
  const { texts } = await readImageTexts(page, await saveSvg(page));
  expect(texts).toEqual(expect.arrayContaining(['n1', 'n2', 'n3']));
});
