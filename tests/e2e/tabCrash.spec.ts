/**
 * Autosave when the tab's process crashes, and when the storage quota is exhausted.
 *
 * @covers src/ui/persistence
 */
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { advanceBy, advanceUntilAnswered, inPage, pauseWhenReady, ready, runLine, SECOND, storedValue } from './helpers.ts';
import { recoverButton, tabName, toasts } from './navigation.ts';

async function open(page: Page): Promise<void> {
  await page.goto('./');
  await pauseWhenReady(page);
}

const summaryOf = (page: Page) => inPage(page, async (run) => ({ live: run.live(), digests: await run.digests() }));

test('the run of a crashed tab continues in a new one', async ({ page, context }) => {
  await open(page);
  await advanceUntilAnswered(page);
  await runLine(page, 'put color blue');
  await advanceBy(page, SECOND);
  const before = await summaryOf(page);
  // Autosave must write while the page is paused, because a crash fires no unload event.
  const tab = await tabName(page);
  await expect.poll(() => storedValue(page, 'etcdscope', 'places', tab)).toMatchObject({ live: before.live });
  const session = await context.newCDPSession(page);
  const crashed = page.waitForEvent('crash');
  session.send('Page.crash').catch(() => undefined); // the crashed page cannot reply
  await crashed;

  const next = await context.newPage();
  await open(next);
  await recoverButton(next).click();
  await ready(next);
  await expect.poll(() => inPage(next, (run) => run.live())).toBe(before.live);
  expect(await summaryOf(next)).toEqual(before);
});

test('with a full disk the page says so, and works', async ({ page, context, baseURL }) => {
  const session = await context.newCDPSession(page);
  await session.send('Storage.overrideQuotaForOrigin', { origin: new URL(String(baseURL)).origin, quotaSize: 1 });
  await open(page);
  await expect(toasts(page)).toContainText('Browser storage is not available yet');
  await advanceUntilAnswered(page);
  await runLine(page, 'put color blue');
});
