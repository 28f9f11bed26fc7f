/**
 * The Store's chart: what fits on a projector and a phone, and its use by keyboard, wheel and pointer.
 *
 * @covers src/ui/regions/store
 */
import { expect, type Locator } from '@playwright/test';
import { expectAccessibleInBothThemes } from './axe.ts';
import { test } from './fixtures.ts';
import { ACTIVE_PANE, advanceBy, boxOf, openPage, ready, runLine, SECOND, typeLine } from './helpers.ts';
import { closeView, divider, newSessionButton, openView, phoneTab } from './navigation.ts';
import { pointersOf } from './pointers.ts';
import { findTextDefects } from './textDefects.ts';

const NAMES = ['job1', 'job2', 'job3', 'job4'];
const JOBS = NAMES.map((name) => `/cron/jobs/${name}`);

/** The texts that are smaller than `minSize` px, truncated, or outside the chart. */
function unreadableTexts(chart: Locator, minSize: number): Promise<readonly (string | null)[]> {
  return chart.evaluate((root, min) => {
    const outer = root.getBoundingClientRect();
    return [...root.querySelectorAll(':not(.visually-hidden)')]
      .filter((element) => [...element.childNodes].some((node) => node.nodeValue?.trim()))
      .filter((element) => {
        const { right, bottom } = element.getBoundingClientRect();
        const isCut = element.scrollWidth > element.clientWidth + 1 || right > outer.right + 1 || bottom > outer.bottom + 1;
        return isCut || Number.parseFloat(getComputedStyle(element).fontSize) < min;
      })
      .map((element) => element.textContent);
  }, minSize);
}

test('the Store’s chart is readable, and works by keyboard, wheel and pointer', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openPage(page, { presentation: true });
  await openView(page, 'store');
  const chart = page.locator('[data-chart]');
  const grid = chart.getByRole('grid', { name: 'Versions of each key' });
  const ruler = chart.getByRole('slider');
  const keys = grid.locator('th code');
  const selected = grid.getByRole('gridcell', { selected: true });
  const column = (revision: number) => chart.locator(`[data-column="${revision}"]`);

  await test.step('four keys, four revisions and a watch are whole at 16 px, and the divider makes room for more', async () => {
    for (const key of [...JOBS, 'zone']) await runLine(page, `put ${key} daily`);
    await typeLine(page, 'watch /cron/jobs/ --prefix');
    await advanceBy(page, SECOND / 10);
    await newSessionButton(page).click();
    await runLine(page, `put ${JOBS[0]} hourly`);
    await expect(chart.locator('[data-lane]')).toContainText('1 event received');
    await expect(keys).toContainText(NAMES);
    await expect(chart.locator('[data-prefix]')).toHaveText('/cron/jobs/');
    // All seven keys are in view, so each revision has a change, and needs the width of a label.
    await expect(chart.locator('[data-column] b')).toContainText(['6', '7', '8', '9']);
    await expect.poll(() => unreadableTexts(chart, 16)).toEqual([]);
    await divider(page, 'column').press('End');
    await expect(chart.locator('[data-column] b')).toContainText(['5', '6', '7', '8', '9']);
    await expect.poll(() => unreadableTexts(chart, 16)).toEqual([]);
    await expectAccessibleInBothThemes(page, '[data-chart]');
    await runLine(page, 'get /cron/jobs/ --prefix --rev=6');
    await expect(chart.locator('[data-request]')).toContainText('3 keys · read at revision 6');
    await expect.poll(() => unreadableTexts(chart, 16)).toEqual([]);
  });

  await test.step('the arrow keys select bars, also beyond the window', async () => {
    await grid.press('Enter');
    await expect(selected).toHaveAccessibleName(/^hourly · version 2 · revision 9 · Raft index 20/);
    await grid.press('ArrowLeft');
    await expect(selected).toHaveAccessibleName('daily · version 1 · revision 4 · Raft index 15 · returned');
    for (let row = 0; row < 6; row++) await grid.press('ArrowDown');
    await expect(selected).toHaveAccessibleName(/revision 8/);
    await expect(keys.last()).toHaveText('zone');
  });

  await test.step('a new request brings its rows back, and the wheel scrolls', async () => {
    await selected.click();
    await expect(selected).toHaveCount(0);
    const keyCount = await keys.count();
    // In a lower window, not all keys have a row.
    await page.setViewportSize({ width: 1280, height: 520 });
    await expect.poll(() => keys.count()).toBeLessThan(keyCount);
    await runLine(page, `get ${JOBS[0]}`);
    await expect(keys.first()).toHaveText(/job1/);
    const { touch } = await pointersOf(page);
    const { x, y } = await boxOf(keys.first());
    await touch.down({ x, y });
    await touch.move({ x, y: y - 100 });
    await expect(keys.first()).not.toHaveText(/job1/);
    await touch.move({ x, y: y + 100 });
    await touch.up();
    await expect(keys.first()).toHaveText(/job1/);
    await grid.hover();
    await page.mouse.wheel(0, 600);
    await expect(keys.first()).not.toHaveText(/job1/);
    await page.mouse.wheel(0, 600);
    await expect(keys.last()).toHaveText('zone');
    // A version's fields leave the selected bar whole, and a finger reaches what they hide.
    await grid.getByRole('gridcell').filter({ hasText: 'daily' }).last().click();
    await expect(selected).toBeInViewport({ ratio: 0.99 });
    const hiddenPx = () => chart.evaluate((box) => Math.floor(box.scrollHeight - box.clientHeight - box.scrollTop));
    await expect.poll(hiddenPx).toBeGreaterThan(1);
    const lastKey = await boxOf(keys.last());
    await touch.down({ x: lastKey.x, y: lastKey.y });
    await touch.move({ x: lastKey.x, y: lastKey.y - 200 });
    await touch.up();
    await expect.poll(hiddenPx).toBeLessThanOrEqual(1);
    await page.keyboard.press('Escape');
    await page.setViewportSize({ width: 1280, height: 720 });
    await expect(keys).toHaveCount(keyCount);
  });

  await test.step('the ruler chooses an earlier revision', async () => {
    await column(8).hover();
    await page.mouse.down();
    const { x, y } = await boxOf(column(5));
    await page.mouse.move(x + 10, y);
    await page.mouse.up();
    await expect(ruler).toHaveAttribute('aria-valuetext', '5 of 9');
    await column(8).hover();
    await page.mouse.down();
    await expect(ruler).toHaveAttribute('aria-valuetext', '8 of 9');
    await page.keyboard.press('Escape');
    await page.mouse.up();
    await expect(ruler).toHaveAttribute('aria-valuetext', '5 of 9');
    await ruler.press('Home');
    await expect(chart.locator('[data-highlighted="2"]')).toBeVisible();
    await ruler.press('End');
    await expect(ruler).toHaveAttribute('aria-valuetext', '9, the latest');
  });

  await test.step('an older command is drawn until the next one is sent', async () => {
    await page.locator(ACTIVE_PANE).getByRole('log').getByText('--rev=6').click();
    await expect(chart.locator('[data-request]')).toContainText('--rev=6');
    await runLine(page, 'get zone');
    await expect(chart.locator('[data-request]')).toContainText('get zone');
  });

  await test.step('a question draws its request', async () => {
    await page.setViewportSize({ width: 1280, height: 900 });
    await page.locator(ACTIVE_PANE).getByRole('log').getByText('--rev=6').click();
    await openView(page, 'inspector');
    await page.getByRole('button', { name: /^Why did “get/ }).click();
    await expect(page.locator('[data-inspector-view] p[data-why]')).toBeVisible();
    await ready(page);
    await expect(chart.locator('[data-request]')).toContainText('--rev=6');
    await closeView(page, 'inspector');
    await page.setViewportSize({ width: 1280, height: 720 });
  });

  await test.step('a new value of 30 characters is whole', async () => {
    const value = 'registry.k8s.io/redis:7.4-slim';
    await runLine(page, `put ${JOBS[1]} ${value}`);
    await expect(grid.getByText(value, { exact: true })).toBeVisible();
    await expect.poll(() => unreadableTexts(chart, 16)).toEqual([]);
  });

  await test.step('the keys stay whole on a phone', async () => {
    await runLine(page, 'get /cron/jobs/ --prefix');
    await page.setViewportSize({ width: 390, height: 664 });
    await phoneTab(page, 'Store').click();
    await expect(keys).toContainText(NAMES);
    await expect.poll(() => unreadableTexts(chart, 12)).toEqual([]);
  });

  await test.step('on a small phone, a selected version does not overlap the list of keys', async () => {
    await grid.press('Enter');
    const store = page.locator('[data-region="store"]');
    await store.getByRole('button', { name: 'Keys', exact: true }).click();
    await store.getByRole('button', { name: /Raft index/ }).waitFor();
    await store.getByRole('button', { name: /^del/ }).waitFor();
    await store.getByRole('heading', { name: /^Keys/ }).waitFor();
    await page.setViewportSize({ width: 320, height: 568 });
    await store.evaluate(({ style }) => style.setProperty('max-height', '248px')); // as below a lesson's question
    await expect.poll(async () => (await page.evaluate(findTextDefects)).join('\n')).not.toMatch(/overlapping.* in store/);
  });
});

test('a read is not filled like a write, and its result stays in view while a version is selected', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 });
  await openPage(page);
  await openView(page, 'store');
  const chart = page.locator('[data-chart]');
  const fillOf = (emphasis: string) =>
    chart.locator(`[data-emphasis="${emphasis}"]`).evaluate((bar) => getComputedStyle(bar).getPropertyValue('--fill'));
  for (const key of 'abcdefgh') await runLine(page, `put ${key} 1`);
  await ready(page);
  const written = await fillOf('written');
  await runLine(page, 'get h');
  await ready(page);
  expect.soft(await fillOf('read')).not.toBe(written);

  await chart.locator('[data-emphasis="read"]').click();
  await expect(page.getByText('create_revision')).toBeVisible();
  await expect(chart.locator('[data-request]')).toBeInViewport({ ratio: 0.98 });
  const [bar, label] = await Promise.all([boxOf(chart.locator('[data-emphasis="read"]')), boxOf(chart.locator('[data-request]'))]);
  expect(bar.y + bar.height).toBeLessThanOrEqual(label.y + 1);
});
