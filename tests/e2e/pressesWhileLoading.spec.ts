/**
 * No press is lost or misread while a dialog or the console loads, or as a lesson's playback ends.
 *
 * @covers src/ui/app/LoadingDialog.tsx
 * @covers src/ui/core/actions
 * @covers src/ui/learn/lessons
 */
import { expect, type Page } from '@playwright/test';
import { ENGLISH } from '../../src/i18n/index.ts';
import { test } from './fixtures.ts';
import { holdChunks } from './heldChunks.ts';
import { inPage, openPage, openUnseeded, prompt, setInitialSettings } from './helpers.ts';
import { serveReleasedLesson } from './lessonFixtures.ts';
import { actionButton, helpButton, openFromCatalog } from './navigation.ts';
import { prolongLateSkips } from './realTime.ts';

const pageState = (page: Page) => inPage(page, (run) => ({ playing: run.state().playing, hasActed: run.hasActed() }));

test('keys and clicks do not reach the page behind a dialog that is loading, and Esc cancels it', async ({ page }) => {
  await openPage(page);
  const release = await holdChunks(page, 'HelpDialog');
  const split = await actionButton(page, 'split').boundingBox();
  await page.keyboard.press('?');
  await page.keyboard.press('Space');
  await page.mouse.click((split?.x ?? 0) + 5, (split?.y ?? 0) + 5);
  expect(await pageState(page)).toEqual({ playing: false, hasActed: false });
  await expect(page.getByText(ENGLISH.panels.loading)).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByText(ENGLISH.panels.loading)).toBeHidden();

  await helpButton(page).click();
  release();
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(helpButton(page)).toBeFocused();
});

test('a search that is typed and entered while the palette loads is run', async ({ page }) => {
  await openPage(page);
  const release = await holdChunks(page, 'CommandPalette');
  await page.keyboard.press('Control+k');
  await page.keyboard.type('log editox');
  await page.keyboard.press('Backspace');
  await page.keyboard.type('r\n');
  release();
  await expect(page.getByRole('dialog', { name: ENGLISH.logEditor.title })).toBeVisible();
});

test('a command that is typed after / while the console loads is run', async ({ page }) => {
  await setInitialSettings(page, { visits: 9 });
  const release = await holdChunks(page, 'console');
  await page.goto('./');
  await expect(helpButton(page)).toBeVisible();
  await page.keyboard.type('/version\n');
  release();
  await expect(page.locator('[data-region="prompt"]')).toContainText('API version');
});

for (const chunk of ['console', 'bus']) {
  test(`a command link that is pressed while the chunk ${chunk} loads opens the prompt`, async ({ page }) => {
    await setInitialSettings(page, { visits: 9 });
    const release = await holdChunks(page, chunk);
    await page.goto('./?scene=fullStore', { waitUntil: 'commit' });
    const link = page.locator('[data-proposal]').first();
    const line = await link.innerText();
    await link.click();
    release();
    await expect(prompt(page)).toHaveValue(line);
    await expect(prompt(page)).toBeFocused();
  });
}

const PRESSES = {
  'a click': (page: Page) => page.locator('[data-action="nextInLesson"]').click(),
  'the arrow key': (page: Page) => page.keyboard.press('ArrowRight'),
  'a remote': (page: Page) => page.keyboard.press('PageDown'),
};

for (const [name, press] of Object.entries(PRESSES)) {
  test(`${name} just after playback has reached a stop counts as Skip, and a second one goes on`, async ({ page }) => {
    await openUnseeded(page);
    await prolongLateSkips(page);
    await serveReleasedLesson(page, 'L20');
    await openFromCatalog(page, 'L20');
    const header = page.locator('[data-lesson]');
    const position = () => header.evaluate(({ dataset }: HTMLElement) => `${dataset.where} ${dataset.step}`);
    // The lesson plays up to its first stop.
    await expect.poll(position).toBe('step 0');
    const reached = await position();
    await press(page);
    expect(await position()).toBe(reached);
    await press(page);
    await expect.poll(position).not.toBe(reached);
  });
}
