/**
 * The phone layout: one view at a time, operated by touch.
 *
 * @covers src/ui/app/layouts/phone
 * @covers src/ui/regions/phone
 * @covers src/ui/regions/console
 */
import { expect, type Locator } from '@playwright/test';
import { announcementsOf } from './announcements.ts';
import { test } from './fixtures.ts';
import { advanceBy, closeToast, inPage, memberState, openPage, prompt, sessionTab, typeLine } from './helpers.ts';
import { coveredMenuItems } from './layoutChecks.ts';
import {
  backToLiveButton,
  endpointButton,
  moreLinesButton,
  newSessionButton,
  QUICK_ACTIONS,
  timeline,
  toasts,
  undoButton,
} from './navigation.ts';

test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

test('the stage, the tabs and the menu', async ({ page }) => {
  await openPage(page);

  await test.step('the first tabs are Cluster, Log and Timeline', async () => {
    const tabs = page.getByRole('navigation', { name: 'Views' }).getByRole('tab');
    await expect.poll(async () => (await tabs.allTextContents()).slice(0, 3)).toEqual(['Cluster', 'Log', 'Timeline']);
    await expect(page.locator('[data-region="stage"]')).toBeVisible();
    await tabs.nth(1).tap();
    await expect(page.locator('[data-region="log"]')).toBeVisible();
    await expect(page.locator('[data-region="stage"]')).toHaveCount(0);
    await tabs.nth(2).tap();
    const slider = timeline(page);
    await expect(slider).toBeVisible();
    await expect(slider, 'it has been painted, and so has a scale').not.toHaveAttribute('aria-valuenow', '0');
    const box = await slider.boundingBox();
    if (box === null) throw new Error('the timeline has no box');
    await page.touchscreen.tap(box.x + 60, box.y + box.height / 2);
    expect(await inPage(page, (run) => run.state().atLive)).toBe(false);
    // Tapping an event in the list seeks to just before it.
    await page.getByRole('button', { name: /put name etcd$/ }).tap();
    await expect.poll(() => inPage(page, (run) => run.playhead())).toBe(2_999_999);
    await backToLiveButton(page).tap();
    await tabs.nth(0).tap();
    await expect(memberState(page, 1)).toHaveAttribute('data-health', 'up');
  });

  await test.step('a tap on a link cuts it, and a tap heals it', async () => {
    const link = page.locator('[data-link="1-2"]');
    await expect(link).toHaveAttribute('data-cut', 'none');
    // A line's box is thin, so tap its centre.
    const middle = await link.evaluate((element) => {
      const box = element.getBoundingClientRect();
      return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    });
    const tapLink = async () => {
      await page.touchscreen.tap(middle.x, middle.y);
      // The click follows the touch in a later task.
      await page.waitForFunction(() => window.etcdscope?.run().state().waiting.length === 1);
      await advanceBy(page, 1_000);
    };
    await tapLink();
    await expect(link).toHaveAttribute('data-cut', 'both');
    await expect.poll(() => announcementsOf(page)).toContain('Cut the link between n1 and n2');
    await expect(toasts(page).locator('[data-tone]'), 'the fault is announced, but has no toast').toHaveCount(0);
    await tapLink();
    await expect(link).toHaveAttribute('data-cut', 'none');
  });

  await test.step('Undo repairs a fault, and keeps its place in every window', async () => {
    for (const [width, height] of [
      [320, 568],
      [664, 390],
      [390, 664],
    ] as const) {
      await page.setViewportSize({ width, height });
      await undoButton(page).tap({ trial: true });
      const place = await undoButton(page).boundingBox();
      await page.locator('[data-cluster-action="stop"]').tap();
      await advanceBy(page, 1_000);
      await expect(page.locator(QUICK_ACTIONS.start)).toBeInViewport({ ratio: 1 });
      await expect.poll(async () => (await undoButton(page).boundingBox())?.x).toBeCloseTo(place?.x ?? 0, 0);
      await undoButton(page).tap();
      await advanceBy(page, 5_000_000);
      await expect(page.locator(QUICK_ACTIONS.start)).toHaveCount(0);
      await closeToast(page);
    }
  });

  await test.step('the top bar has the language, and the ⋯ menu holds theme and help', async () => {
    await page.getByRole('button', { name: '中文' }).tap();
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
    await expect(page.getByRole('tab')).toContainText(['集群图']);
    // A second tap in the same place could count as a double tap, which the page ignores on a button whose label has changed.
    await page.getByRole('button', { name: 'English' }).press('Enter');
    await expect(page.locator('html')).toHaveAttribute('lang', 'en');
    await page.getByRole('button', { name: 'More' }).tap();
    await page.getByRole('menuitem', { name: 'Theme' }).tap();
    await page.getByRole('menuitemradio', { name: 'Dark' }).tap();
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
    await page.getByRole('button', { name: 'More' }).tap();
    await page.getByRole('menuitem', { name: 'Help' }).tap();
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.getByRole('dialog').getByRole('button', { name: 'Close' }).tap();
    await expect(page.getByRole('dialog')).toBeHidden();
    // The choice survives a reload.
    await page.reload();
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  });
});

test('the console fits above the keyboard, with all session tabs and the member menu in reach', async ({ page }) => {
  const visibleHeight = 430;
  await page.addInitScript((height) => {
    Object.defineProperty(window, 'visualViewport', { value: Object.assign(new EventTarget(), { height, offsetTop: 0 }) });
  }, visibleHeight);
  await openPage(page);
  await prompt(page).tap();
  const bottom = async (element: Locator) => {
    const box = await element.boundingBox();
    return box === null ? Number.NaN : box.y + box.height;
  };
  await expect.poll(() => bottom(page.getByRole('toolbar', { name: 'Suggestions' }))).toBeLessThanOrEqual(visibleHeight);
  expect(await bottom(prompt(page))).toBeLessThan(visibleHeight);
  await typeLine(page, 'watch "/cron/jobs/" --prefix');
  await advanceBy(page, 100_000);
  await endpointButton(page).tap();
  await expect.poll(() => coveredMenuItems(page)).toEqual([]);
  await page.getByRole('menuitemradio').first().tap();
  await newSessionButton(page).tap();
  for (const other of [sessionTab(page, 1), sessionTab(page, 2), newSessionButton(page)])
    await expect(other).toBeInViewport({ ratio: 1 });

  await test.step('a console is closed from its menu, so that a stray tap on the tabs loses no output', async () => {
    const name = /^Close client 2/;
    await expect(page.getByRole('button', { name })).toHaveCount(0);
    await endpointButton(page).tap();
    await page.getByRole('menuitem', { name }).tap();
    await expect(sessionTab(page, 2)).toHaveCount(0);
    await endpointButton(page).tap();
    await expect(page.getByRole('menuitem'), 'the last console stays').toHaveText([/^Pause/, /^Cut/]);
  });
});

test('a put, its response and the start of the help are visible above the keyboard', async ({ page }) => {
  await page.addInitScript(() => {
    const viewport = Object.assign(new EventTarget(), { height: 480, offsetTop: 0 });
    Object.defineProperty(window, 'visualViewport', { value: viewport });
  });
  await openPage(page);
  await prompt(page).tap();
  await typeLine(page, 'put greeting hello');
  const sheet = page.locator('[data-region="prompt"]');
  // The remaining space shows the cluster.
  expect((await sheet.boundingBox())?.height).toBeLessThanOrEqual(300);
  await expect(prompt(page)).toHaveAttribute('placeholder', 'Waits for Play: put greeting hello');
  const log = page.getByRole('log');
  await advanceBy(page, 1_000_000);
  await expect(log.getByText('OK', { exact: true })).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('button', { name: 'Show in Store' })).toBeInViewport({ ratio: 1 });
  await typeLine(page, 'etcdctl help');
  await expect(log.getByText('n1 $ etcdctl help')).toBeInViewport();
  await expect(moreLinesButton(page)).toBeInViewport({ ratio: 1 });

  // In landscape a response still fits, and so do the buttons.
  await page.setViewportSize({ width: 844, height: 340 });
  await page.evaluate(() => {
    Object.assign(window.visualViewport as object, { height: 195 });
    window.visualViewport?.dispatchEvent(new Event('resize'));
  });
  await typeLine(page, 'get greeting');
  await advanceBy(page, 1_000_000);
  await expect(log.getByText('hello', { exact: true })).toBeInViewport({ ratio: 1 });
  const row = await page.getByRole('toolbar', { name: 'Suggestions' }).boundingBox();
  expect((row?.y ?? 0) + (row?.height ?? 0)).toBeLessThanOrEqual(195);
  await page.getByRole('button', { name: 'Done' }).tap();
  await inPage(page, (run) => void run.act({ type: 'crash', member: 1 }));
  await advanceBy(page, 10_000);
  await expect(page.getByRole('button', { name: 'Put a key', exact: true })).toBeInViewport({ ratio: 1 });
});
