/**
 * The `test` of most specs. Each test starts with empty storage, and its pages are transparent: Chromium lays them out and hit-tests
 * them as usual, but does not rasterize and composite them, which without a GPU is a quarter of the work. With `--headed` they are
 * visible. Specs about the first paint or about frames of another origin use Playwright's own `test`.
 */
import { test as base, type Page } from '@playwright/test';

declare global {
  interface Window {
    /** The style sheet that makes the page transparent. */
    transparency?: CSSStyleSheet;
  }
}

export const test = base.extend({
  page: async ({ page, context, headless, baseURL }, use) => {
    // When Playwright resets a reused context, it does not wait until the databases are deleted.
    const devtools = await context.newCDPSession(page);
    await devtools.send('Storage.clearDataForOrigin', { origin: new URL(String(baseURL)).origin, storageTypes: 'indexeddb' });
    await devtools.detach();
    if (headless) await context.addInitScript(makeTransparent);
    await use(page);
  },
});

/** An init script. The page's Content-Security-Policy would block a `<style>` element. */
function makeTransparent(): void {
  window.transparency = new CSSStyleSheet();
  window.transparency.replaceSync('html { opacity: 0 }');
  document.adoptedStyleSheets = [window.transparency];
}

/** Makes the page visible during `work`, for a check of colours or a screenshot. */
export async function whileVisible<T>(page: Page, work: () => Promise<T>): Promise<T> {
  const setVisible = (isVisible: boolean) =>
    page.evaluate((disabled) => void Object.assign(window.transparency ?? {}, { disabled }), isVisible);
  await setVisible(true);
  const result = await work();
  await setVisible(false);
  return result;
}
