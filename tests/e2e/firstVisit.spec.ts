/**
 * The first visit's invitation, and links that name a lesson or scene.
 *
 * @covers src/ui/learn/welcome
 * @covers src/ui/app/firstVisit.ts
 * @covers src/ui/app/urlParams.ts
 */
import { expect } from '@playwright/test';
import { ENGLISH } from '../../src/i18n/index.ts';
import { expectMemberWorkers, MEMBER_WORKERS, test } from './fixtures.ts';
import { advanceBy, boxOf, inPage, openPage, pauseWhenReady, ready } from './helpers.ts';
import { actionButton } from './navigation.ts';

test('a first visit offers a start, and links open a scene or lesson that a reload continues', MEMBER_WORKERS, async ({ page }) => {
  const welcome = page.getByRole('region', { name: 'Welcome' });
  const task = page.getByRole('region', { name: 'Scene task' });
  const isCrashed = () => inPage(page, (run) => run.journal().some(({ action }) => action.type === 'crash' && action.member === 4));
  await page.goto('./');
  await expect(welcome).toBeVisible();
  await expectMemberWorkers(page, 5);
  // The run plays by itself, in the workers.
  const started = await inPage(page, (run) => run.live());
  await expect.poll(() => inPage(page, (run) => run.live())).toBeGreaterThan(started);
  await expect(welcome.getByRole('button')).toHaveText(['Start the introduction']);
  await actionButton(page, 'put').click();
  await expect(welcome).toBeHidden();

  await page.goto('./?scene=TWOleaders');
  await expect(task).toContainText('two leaders');
  await expect(welcome).toBeHidden();
  await pauseWhenReady(page);
  await inPage(page, async (run) => {
    run.act({ type: 'crash', member: 4 });
    await run.advanceTo(run.live() + 1_000);
  });
  await ready(page);
  await page.reload();
  await pauseWhenReady(page);
  await expect(task).toBeVisible();
  expect(await isCrashed()).toBe(true);

  await page.goto('./?lesson=L99');
  const unknown = page.getByRole('dialog', { name: 'There is no lesson “L99”' });
  await unknown.getByRole('button', { name: 'L05' }).click();
  await expect(page.locator('[data-lesson="L05"]')).toBeVisible();
  await expect(task).toBeHidden();
  expect(new URL(page.url()).search).toBe('');
  await page.locator('[data-action="backToMyRun"]').click();
  await expect(task).toBeVisible();
  await task.getByRole('button', { name: 'Hide the task' }).click();
  await expect(task).toBeHidden();
});

test('a first visit has every control from the start, at most 35, and no action moves a button', async ({ page }) => {
  await openPage(page, { firstVisit: true });
  await advanceBy(page, 3_000_000);
  await expect(page.locator('[data-region="prompt"] input')).toBeVisible();
  await page.mouse.move(0, 0);
  const controls = await page.locator('button, input, select, [role="button"], [role="tab"]').evaluateAll((all) =>
    all
      .filter((control) => control.checkVisibility({ visibilityProperty: true }) && getComputedStyle(control).opacity !== '0')
      // The two halves of the switch are one control.
      .filter((control) => !control.matches('[data-view-mode="detailed"]'))
      // Members and links are drawn in SVG.
      .filter((control) => control.closest('svg') === null)
      // The cells of the table are data, like those of the log.
      .filter((control) => control.closest('[data-region="data"]') === null)
      .map((control) => control.ariaLabel ?? control.textContent)
      // The log's rows begin with a member.
      .filter((name) => !/^n\d(leader)?$/.test(name))
      // The start-up cells of all rows are one control.
      .filter((name, i, names) => name !== 'start-up' || names.indexOf(name) === i),
  );
  expect(controls).toEqual(
    expect.arrayContaining(['Put a key', 'Faults', 'Undo', 'Store', ENGLISH.topbar.search, ENGLISH.workbench.maximize.view]),
  );
  expect(controls.length, controls.join(' | ')).toBeLessThanOrEqual(35);

  const actions = page
    .getByRole('toolbar')
    .locator('[data-bar-item]:not([data-bar-item="start"], [data-bar-item="heal"]) > button');
  const boxes = () => actions.evaluateAll((all) => all.map((button) => JSON.stringify(button.getBoundingClientRect())));
  await page.evaluate(() => document.fonts.ready);
  const before = await boxes();
  expect(before).toHaveLength(6);
  for (const action of ['split', 'put', 'stopLeader', 'heal', 'start'] as const) {
    await actionButton(page, action).click();
    await advanceBy(page, 2_500_000);
    expect(await boxes(), `after ${action}`).toEqual(before);
  }
});

test.describe('by touch', () => {
  test.use({ hasTouch: true });

  test('the invitation never moves the cluster after a tap', async ({ page }) => {
    const welcome = page.getByRole('region', { name: 'Welcome' });
    const stage = page.locator('[data-region="stage"]');
    for (const width of [1024, 390]) {
      await page.setViewportSize({ width, height: 700 });
      await openPage(page, { firstVisit: true });
      await expect(welcome.getByRole('button').first()).toBeInViewport({ ratio: 1 });
      const before = await boxOf(stage);
      await actionButton(page, 'stopLeader').tap();
      await advanceBy(page, 100_000);
      await expect(welcome).toBeVisible({ visible: width === 390 });
      expect(await boxOf(stage)).toEqual(before);
      await page.evaluate(() => localStorage.clear());
    }
    await welcome.getByRole('button', { name: 'Dismiss' }).tap();
    await expect(welcome).toBeHidden();
  });
});

test('a link sets the storage quota and the view', async ({ page }) => {
  await page.goto('./?quota=4194304&view=simple');
  await pauseWhenReady(page);
  expect(await inPage(page, (run) => run.scenario.quotaBytes)).toBe(4_194_304);
  await expect(page.getByRole('button', { name: 'Simple', pressed: true })).toBeVisible();
});
