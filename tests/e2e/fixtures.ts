/**
 * The `test` of most specs. Each test starts with empty storage, and its pages are transparent: Chromium lays them out and hit-tests
 * them as usual, but does not rasterize and composite them, which without a GPU is a quarter of the work. With `--headed` they are
 * visible. The bundled fonts apply however late they load, and toasts do not time out. Specs about the first paint or about frames
 * of another origin use Playwright's own `test`.
 */
import { test as base, type Page } from '@playwright/test';
import { ignoreFontDeadlines, keepToasts } from './realTime.ts';

declare global {
  interface Window {
    /** The style sheet that makes the page transparent. */
    transparency?: CSSStyleSheet;
  }
}

/** Tags a test that needs each member in a worker of its own. In the others the members run in the bus worker (playwright.config.ts). */
export const MEMBER_WORKERS = { tag: '@member-workers' };

export const test = base.extend({
  page: async ({ page, context, headless, baseURL }, use) => {
    // When Playwright resets a reused context, it does not wait until the databases are deleted.
    await deleteDatabases(page, String(baseURL));
    await Promise.all([ignoreFontDeadlines(context), keepToasts(context)]);
    if (headless) await context.addInitScript(makeTransparent);
    await use(page);
  },
});

async function deleteDatabases(page: Page, url: string): Promise<void> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Storage.clearDataForOrigin', { origin: new URL(url).origin, storageTypes: 'indexeddb' });
  await devtools.detach();
}

/** Leaves the app and empties sessionStorage, so that the next visit is that of a new tab. A real tab would start another process. */
export async function resetTab(page: Page): Promise<void> {
  await page.goto('./run-1.schema.json'); // the same origin, without the app
  await page.evaluate(() => sessionStorage.clear());
}

/** Like {@link resetTab}, and empties all other storage, so that the next visit is that of another browser, but with a warm cache. */
export async function resetBrowser(page: Page): Promise<void> {
  await resetTab(page);
  await page.evaluate(() => localStorage.clear());
  await deleteDatabases(page, page.url());
}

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
