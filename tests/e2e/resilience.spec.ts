/**
 * The page keeps working under a browser's translator, and an exception stays in its region.
 *
 * @covers src/ui/core/rendering
 * @covers src/ui/core/lazy
 * @covers src/ui/app/App.tsx
 */
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { headline, largeLine } from './headline.ts';
import { advanceBy, leaderOf, openPage, pause, runLine, SECOND } from './helpers.ts';
import { serveReleasedLesson } from './lessonFixtures.ts';
import { actionButton, helpButton, openFromCatalog, openView, panel, switchLanguage, timeline } from './navigation.ts';

/** In every frame, merges adjacent text nodes and replaces each with a `<font>` element of the same text. */
function translateContinuously(): void {
  for (const parent of document.querySelectorAll('body *:not(font, script, style, textarea, option, svg *)')) {
    const texts = () => [...parent.childNodes].filter((node) => node instanceof Text && node.data.trim() !== '');
    if (texts().length === 0 || parent.closest('[translate]')?.getAttribute('translate') === 'no') continue;
    parent.normalize();
    for (const text of texts()) {
      text.before(Object.assign(document.createElement('font'), { textContent: text.textContent }));
      text.remove();
    }
  }
  requestAnimationFrame(translateContinuously);
}

function collectErrors(page: Page): readonly string[] {
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(`uncaught: ${message}`));
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  return errors;
}

test('a translated page follows the run as the original does', async ({ page }) => {
  const errors = collectErrors(page);
  const sentences = largeLine(page);
  await openPage(page);
  const before = (await sentences.textContent()) ?? '';
  const { leader } = await leaderOf(page);
  await page.evaluate(translateContinuously);
  await expect(sentences.locator('font').first()).toBeAttached();
  await expect(sentences).toHaveText(before);
  await actionButton(page, 'stopLeader').click();
  await pause(page);
  for (let i = 0; i < 5; i++) await advanceBy(page, SECOND);
  const next = await leaderOf(page);
  expect(next.leader).not.toBe(leader);
  await expect(sentences).toContainText(`n${next.leader}`);

  await test.step('commands, output, keys and values are not translated', async () => {
    await runLine(page, `etcdctl --endpoints n${next.leader}:2379 put colour purple`);
    await openView(page, 'keys');
    await expect(panel(page, 'keys')).toContainText('colour');
    await expect(panel(page, 'keys').locator('font').first()).toBeAttached();
    await expect(page.locator('font', { hasText: /^(colour|purple|OK|etcdctl .*)$/ })).toHaveCount(0);
    const labels = page.locator('[data-region="stage"] text', { hasText: /colour|purple/ });
    await expect(labels.first()).toBeAttached();
    await expect(labels.and(page.locator(':not([translate="no"])'))).toHaveCount(0);
  });

  await test.step('a lesson advances, and the title names it in the language of the page', async () => {
    await serveReleasedLesson(page, 'L01');
    await openFromCatalog(page, 'L01');
    const title = page.locator('[data-lesson] p > span').first();
    await expect(page).toHaveTitle(`${await title.textContent()} – etcdscope`);
    await page.locator('[data-action="nextInLesson"]').click();
    await expect(page.locator('[data-lesson]')).toHaveAttribute('data-step', '1');
    await switchLanguage(page, 'zh');
    await expect(page).toHaveTitle(/\p{Script=Han}.* – etcdscope/u);
    await expect(headline(page)).not.toContainText(/\bthe\b/i);
  });
  expect(errors).toEqual([]);
});

test('a painter or dialog that throws can be tried again, and the run saved', async ({ page }) => {
  const errors = collectErrors(page);
  const notice = page.locator('[data-failure="region"]');
  const retry = notice.getByRole('button', { name: 'Try again' });
  await openPage(page);
  await timeline(page).evaluate((slider) => {
    const context = slider.closest('footer')?.querySelector('canvas')?.getContext('2d');
    Object.assign(context ?? {}, { setTransform: undefined, clearRect: undefined, fillRect: undefined });
  });
  await advanceBy(page, SECOND);
  await expect(notice).toHaveCount(1);
  const download = page.waitForEvent('download');
  await notice.getByRole('button', { name: 'Save the run' }).click();
  expect(await (await download).failure()).toBeNull();
  await retry.click();
  await expect(timeline(page)).toBeVisible();

  await page.evaluate(() => {
    const { showModal } = HTMLDialogElement.prototype;
    HTMLDialogElement.prototype.showModal = () => {
      HTMLDialogElement.prototype.showModal = showModal;
      throw new Error('broken dialog');
    };
  });
  await helpButton(page).click();
  await retry.click();
  await expect(page.getByRole('dialog')).toBeVisible();
  await expect(notice).toHaveCount(0);
  expect(errors).toEqual([expect.stringMatching(/^TypeError/), expect.stringMatching(/^Error: broken dialog/)]);
});
