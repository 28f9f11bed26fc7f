/**
 * A user's text with U+202E, which reverses what follows it, reorders none of the page's own text.
 *
 * @covers src/base/bidi.ts
 * @covers src/ui/components/isolateBidiControls.tsx
 */
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { advanceBy, boxOf, consoleLines, openPage, ready, SECOND, typeLine } from './helpers.ts';
import { newSessionButton, openView } from './navigation.ts';

const OVERRIDE = '\u202e';

/** The visible texts in which the control is followed by more. A canvas reports its texts as errors of the page. */
async function reorderedTexts(page: Page): Promise<readonly string[]> {
  await ready(page);
  return page.evaluate((control) => {
    const elements = [...document.querySelectorAll('body :not(bdi, .visually-hidden, .visually-hidden *)')];
    const texts = elements.flatMap((element) => [...element.childNodes].flatMap((node) => (node instanceof Text ? node.data : [])));
    const placeholders = elements.flatMap((element) => element.getAttribute('placeholder') ?? []);
    return [...texts, ...placeholders].filter((text) => text.includes(control));
  }, OVERRIDE);
}

test('keys, values and names keep their direction to themselves in the console, the picture and the views', async ({ page }) => {
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  await page.addInitScript((control) => {
    const { fillText } = CanvasRenderingContext2D.prototype;
    CanvasRenderingContext2D.prototype.fillText = function (text, ...place) {
      if (text.includes(control)) reportError(new Error(text));
      fillText.call(this, text, ...place);
    };
  }, OVERRIDE);
  await page.setViewportSize({ width: 1920, height: 945 });
  await openPage(page);
  for (const line of ['lock l%k', 'watch k%a', 'get k%', 'role add r%r', 'put k%a v%b']) {
    await typeLine(page, line.replaceAll('%', OVERRIDE));
    await advanceBy(page, SECOND / 2);
    expect(await reorderedTexts(page), line).toEqual([]);
    if (/^(lock|watch)/.test(line)) await newSessionButton(page).click();
  }
  expect((await consoleLines(page)).map(({ text }) => text)).toContain(`Role r${OVERRIDE}r created`);
  for (const view of ['sequence', 'timeline', 'events', 'history', 'store', 'watches', 'leases', 'log'] as const) {
    await openView(page, view);
    expect(await reorderedTexts(page), view).toEqual([]);
  }
  expect(errors).toEqual([]);

  await test.step('a Hebrew key stays in front of its value', async () => {
    await typeLine(page, 'put שלום 77');
    await advanceBy(page, SECOND / 2);
    const headline = page.locator('[data-region="statement"]');
    const key = await boxOf(headline.getByText('שלום', { exact: true }));
    const value = await boxOf(headline.getByText('77', { exact: true }));
    expect(key.x).toBeLessThan(value.x);
  });
});
