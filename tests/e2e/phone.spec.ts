// On a phone: one view at a time, everything by finger.
import { expect, type Locator, test } from '@playwright/test';
import { advanceBy, inPage, openPage, prompt, sessionTab, twin, typeLine } from './helpers.ts';
import { coveredChoices } from './layoutChecks.ts';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

test('a tap on a link cuts it, and a tap heals it', async ({ page }) => {
  await openPage(page);
  const link = page.locator('[data-link="1-2"]');
  await expect(link).toHaveAttribute('data-cut', 'none');
  // A line has a thin box: the finger goes for its middle.
  const middle = await link.evaluate((element) => {
    const box = element.getBoundingClientRect();
    return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  });
  await page.touchscreen.tap(middle.x, middle.y);
  await advanceBy(page, 1_000);
  await expect(link).toHaveAttribute('data-cut', 'both');
  await expect(page.getByText('Cut n1 – n2')).toBeVisible();
  await page.touchscreen.tap(middle.x, middle.y);
  await advanceBy(page, 1_000);
  await expect(link).toHaveAttribute('data-cut', 'none');
});

test('a tap beside everything leaves what Split has begun', async ({ page }) => {
  await openPage(page);
  const split = page.getByRole('button', { name: 'Split', exact: true });
  await split.tap();
  await expect(page.getByText('A tap on the stage leaves.')).toBeVisible();
  await page.locator('[data-region="stage"]').tap({ position: { x: 8, y: 8 } });
  await expect(split).toHaveAttribute('aria-pressed', 'false');
  expect(await inPage(page, (run) => run.state().waiting)).toEqual([]);
});

test('the console ends above the keyboard; a long name leaves the other sessions in reach, and the list of members is whole', async ({
  page,
}) => {
  const seen = 430;
  await page.addInitScript((height) => {
    Object.defineProperty(window, 'visualViewport', { value: Object.assign(new EventTarget(), { height, offsetTop: 0 }) });
  }, seen);
  await openPage(page);
  await prompt(page).tap();
  const bottom = async (thing: Locator) => {
    const box = await thing.boundingBox();
    return box === null ? Number.NaN : box.y + box.height;
  };
  await expect.poll(() => bottom(page.getByRole('toolbar', { name: 'Keys' }))).toBeLessThanOrEqual(seen);
  expect(await bottom(prompt(page))).toBeLessThan(seen);
  await typeLine(page, 'watch "/cron/jobs/" --prefix');
  await advanceBy(page, 100_000);
  await expect(sessionTab(page, 1)).toContainText('watch "/cron/jobs/" --prefix');
  for (const other of [sessionTab(page, 2), page.getByRole('button', { name: 'New session' })])
    await expect(other).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: /^Asks n1/ }).tap();
  await expect.poll(() => coveredChoices(page)).toEqual([]);
});

test('above the keyboard a first put is seen, and so is what is answered; help is read from its beginning', async ({ page }) => {
  await page.addInitScript(() => {
    const viewport = Object.assign(new EventTarget(), { height: 480, offsetTop: 0 });
    Object.defineProperty(window, 'visualViewport', { value: viewport });
  });
  await openPage(page);
  await prompt(page).tap();
  await typeLine(page, 'put greeting hello');
  const sheet = page.locator('[data-region="prompt"]');
  // The rest of what the keyboard leaves shows the cluster.
  expect((await sheet.boundingBox())?.height).toBeLessThanOrEqual(300);
  await expect(prompt(page)).toHaveAttribute('placeholder', 'On play: put greeting hello');
  const log = page.getByRole('log');
  await advanceBy(page, 1_000_000);
  await expect(log.getByText('OK', { exact: true })).toBeInViewport({ ratio: 1 });
  await typeLine(page, 'help');
  await expect(log.getByText('n1 $ help')).toBeInViewport();

  // On its side there is room for an answer all the same, and every verb is in sight.
  await page.setViewportSize({ width: 844, height: 390 });
  await page.evaluate(() => {
    Object.assign(window.visualViewport as object, { height: 195 });
    window.visualViewport?.dispatchEvent(new Event('resize'));
  });
  await typeLine(page, 'get greeting');
  await advanceBy(page, 1_000_000);
  await expect(log.getByText('hello', { exact: true })).toBeInViewport({ ratio: 1 });
  const keys = await page.getByRole('toolbar', { name: 'Keys' }).boundingBox();
  expect((keys?.y ?? 0) + (keys?.height ?? 0)).toBeLessThanOrEqual(195);
  await page.getByRole('button', { name: 'Done' }).tap();
  await inPage(page, (run) => void run.act({ type: 'crash', member: 1 }));
  await advanceBy(page, 10_000);
  await expect(page.getByRole('button', { name: 'Put', exact: true })).toBeInViewport({ ratio: 1 });
});

test('its first tabs are Stage, Log and Time', async ({ page }) => {
  await openPage(page);
  const tabs = page.getByRole('navigation', { name: 'Views' }).getByRole('tab');
  await expect.poll(async () => (await tabs.allTextContents()).slice(0, 3)).toEqual(['Stage', 'Log', 'Time']);
  await expect(page.locator('[data-region="stage"]')).toBeVisible();
  await tabs.nth(1).tap();
  await expect(page.locator('[data-region="log"]')).toBeVisible();
  await expect(page.locator('[data-region="stage"]')).toHaveCount(0);
  await tabs.nth(2).tap();
  const slider = page.getByRole('slider', { name: 'Timeline' });
  await expect(slider).toBeVisible();
  const box = await slider.boundingBox();
  if (box === null) throw new Error('the timeline has no box');
  await page.touchscreen.tap(box.x + 60, box.y + box.height / 2);
  expect(await inPage(page, (run) => run.state().atLive)).toBe(false);
  // What happened is a list to go to: to just before it.
  await page.getByRole('button', { name: /put name etcd$/ }).tap();
  expect(await inPage(page, (run) => run.playhead())).toBe(2_999_999);
  await page.getByRole('button', { name: 'Back to live' }).tap();
  await tabs.nth(0).tap();
  await expect(twin(page, 1)).toHaveAttribute('data-health', 'up');
});

test('the ⋯ menu holds language, theme and help', async ({ page }) => {
  await openPage(page);
  await page.getByRole('button', { name: 'More' }).tap();
  const menu = page.getByRole('menu', { name: 'More' });
  await menu.getByRole('menuitemradio', { name: '中文' }).tap();
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await expect(page.getByRole('tab')).toContainText(['集群图']);
  await page.getByRole('button', { name: '更多' }).tap();
  await page.getByRole('menuitemradio', { name: 'English' }).tap();
  await expect(page.locator('html')).toHaveAttribute('lang', 'en');
  await page.getByRole('button', { name: 'More' }).tap();
  await page.getByRole('menuitemradio', { name: 'Dark' }).tap();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await page.getByRole('button', { name: 'More' }).tap();
  await page.getByRole('menuitem', { name: 'Help' }).tap();
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).tap();
  await expect(page.getByRole('dialog')).toBeHidden();
  // What was chosen is still chosen after a reload.
  await page.reload();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
});
