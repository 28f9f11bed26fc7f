/**
 * The `test` of most specs. Each test starts with empty storage, the bundled fonts apply however late they load, and toasts do not
 * time out. A press at a lesson's stop is never a late Skip. The first run plays although motion is reduced. Unless a test is
 * tagged {@link MEMBER_WORKERS}, two things make it cheaper. Its members run in the bus worker. And its pages are transparent
 * (except with `--headed`): Chromium lays them out and hit-tests them as usual, but does not rasterize and composite them, which
 * without a GPU is a quarter of the work. Specs about the first paint or about frames of another origin use Playwright's own
 * `test`.
 */
import { type BrowserContext, test as base, expect, type Page, type TestInfo } from '@playwright/test';
import type { ScriptingApi } from '../../src/ui/app/scriptingApi.ts';
import { recordAnnouncements } from './announcements.ts';
import { expireLateSkips, keepToasts } from './realTime.ts';

declare global {
  interface Window {
    /** The style sheet that makes the page transparent. */
    transparency?: CSSStyleSheet;
  }
}

/** Tags a test of the page as users get it: visible, with a worker for each member. It must call {@link expectMemberWorkers}. */
export const MEMBER_WORKERS = { tag: '@member-workers' };

/** Like {@link MEMBER_WORKERS}, for the few tests that `npm test` runs. All others belong to `npm run test:slow`. */
export const MAIN_FLOW = { tag: [MEMBER_WORKERS.tag, '@main-flow'] };

const testsThatCountedWorkers = new WeakSet<TestInfo>();

export const test = base.extend({
  page: async ({ page, context, headless, baseURL }, use, testInfo) => {
    // When Playwright resets a reused context, it does not wait until the databases are deleted.
    await deleteDatabases(page, String(baseURL));
    await Promise.all([
      keepToasts(context),
      expireLateSkips(context),
      context.addInitScript(playFirstRun),
      recordAnnouncements(context),
    ]);
    const hasMemberWorkers = testInfo.tags.includes(MEMBER_WORKERS.tag);
    if (!hasMemberWorkers) await chooseInlineMembers(context);
    if (!hasMemberWorkers && headless) await context.addInitScript(makeTransparent);
    await use(page);
    if (hasMemberWorkers && testInfo.status === 'passed')
      expect(testsThatCountedWorkers.has(testInfo), 'the test calls expectMemberWorkers').toBe(true);
  },
});

/** An init script: plays the first run, which reduced motion has paused. A script of the page's own, such as `openPage`'s, wins. */
function playFirstRun(): void {
  if (Object.hasOwn(window, 'etcdscope')) return;
  Object.defineProperty(window, 'etcdscope', {
    configurable: true,
    set(api: ScriptingApi) {
      Object.defineProperty(window, 'etcdscope', { value: api, writable: true });
      if (api.run().state().playsOnAction) api.run().play();
    },
  });
}

/** Sets the option of docs/scripting.md in every page and frame, so that no member has to load and compile its own engine. */
export async function chooseInlineMembers(context: BrowserContext): Promise<void> {
  await context.addInitScript(() => {
    try {
      localStorage.setItem('etcdscope.members', 'inline');
    } catch {
      // A blank page has no storage.
    }
  });
}

/**
 * Waits until there are this many member workers. They start a second after the run first advances; until then, its members run
 * inline.
 */
export async function expectMemberWorkers(page: Page, count: number): Promise<void> {
  testsThatCountedWorkers.add(test.info());
  const countWorkers = async () => {
    const names = await Promise.all(page.workers().map((worker) => worker.evaluate(() => self.name).catch(() => '')));
    return names.filter((name) => name.startsWith('member:')).length;
  };
  await expect.poll(countWorkers, { message: 'member workers', intervals: [100] }).toBe(count);
}

async function deleteDatabases(page: Page, url: string): Promise<void> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Storage.clearDataForOrigin', { origin: new URL(url).origin, storageTypes: 'indexeddb' });
  await devtools.detach();
}

/**
 * Leaves the app and empties sessionStorage, so that the next visit is that of a new tab. A real tab would start another process.
 */
export async function resetTab(page: Page): Promise<void> {
  await page.goto('./run-1.schema.json'); // the same origin, without the app
  await page.evaluate(() => sessionStorage.clear());
}

/**
 * Like {@link resetTab}, and empties all other storage, so that the next visit is that of another browser, but with a warm cache.
 */
export async function resetBrowser(page: Page): Promise<void> {
  await resetTab(page);
  await page.evaluate(() => localStorage.clear());
  await deleteDatabases(page, page.url());
}

/** An init script. The page's Content-Security-Policy would block a `<style>` element. */
export function makeTransparent(): void {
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
