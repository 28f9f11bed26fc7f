/**
 * The cluster settings dialog: a refused value, the comparison with the current run, and a new cluster.
 *
 * @covers src/ui/features/clusterSettings
 * @covers src/ui/features/compare
 */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { inPage, openPage, ready, stageMember } from './helpers.ts';
import { actionButton, chooseMenuItem, helpButton } from './navigation.ts';

test('a changed setting is compared with the current run, and starts a new cluster', async ({ page }) => {
  await openPage(page);
  await chooseMenuItem(page, 'cluster', 'clusterSettings');
  const dialog = page.getByRole('dialog', { name: 'Cluster settings' });
  const fsync = dialog.getByRole('textbox', { name: 'fsync time' });
  await fsync.fill('-1');
  await dialog.getByRole('button', { name: 'Compare with current' }).click();
  await expect(fsync).toBeFocused();
  await expect(fsync).toHaveAccessibleDescription(/Enter 0 to 10000/);

  await test.step('the title and the actions stay while the body scrolls, unless they would leave it no room', async () => {
    const size = page.viewportSize() ?? { width: 1280, height: 720 };
    const body = dialog.locator('[data-dialog-body]');
    const close = dialog.getByRole('button', { name: 'Close' });
    const start = dialog.getByRole('button', { name: 'Start new cluster' });
    await page.setViewportSize({ width: 390, height: 664 });
    await close.press('End');
    await expect(dialog.getByRole('radio').last()).toBeInViewport();
    await close.press('Home');
    await expect(dialog.getByRole('radio').last()).not.toBeInViewport();
    await expect(start).toBeInViewport({ ratio: 1 });
    await fsync.focus();
    await expect(close).toBeInViewport({ ratio: 1 });

    await page.setViewportSize({ width: 320, height: 256 });
    await expect.poll(() => body.evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)).toBe(0);
    await start.focus();
    await expect(start).toBeInViewport();
    await expect(close).not.toBeInViewport();
    await page.setViewportSize(size);
  });

  await fsync.fill('５０');
  await test.step('a selection that ends on the backdrop leaves the dialog open', async () => {
    await fsync.hover();
    await page.mouse.down();
    await page.mouse.move(2, 2);
    await page.mouse.up();
    await expect(fsync).toBeVisible();
  });
  await dialog.getByRole('button', { name: 'Compare with current' }).click();
  const comparison = page.getByRole('dialog', { name: 'Side by side' });
  await expect(comparison).toContainText(/first differ after “put name etcd”.*With “[^”]* 50 ms”, the request takes 93\sms/);
  await expect(comparison.locator('header > time')).toHaveText('00:03.000');
  await comparison.getByRole('button', { name: 'Close' }).press('Enter');
  await expect(dialog.getByRole('button', { name: 'Compare with current' })).toBeFocused();

  await dialog.getByRole('radio', { name: 'Two sites' }).check();
  await dialog.getByRole('button', { name: 'Start new cluster' }).click();
  await ready(page);
  expect(await inPage(page, (run) => run.scenario.diskSync)).toBe(50_000);

  await test.step('members show their sites, and Partition separates them', async () => {
    await expect(page.locator('[data-badge="site"]')).toHaveText(['site 1', 'site 1', 'site 1', 'site 2', 'site 2']);
    await expect(stageMember(page, 4)).toHaveAccessibleName(/, site 2$/);
    await expect(actionButton(page, 'split')).toHaveAttribute('title', /leader’s site/);
    await actionButton(page, 'split').click();
    await expect(page.locator('[data-island][data-members="1 2 3"], [data-island][data-members="4 5"]')).toHaveCount(2);
  });

  await test.step('Close and the backdrop return the focus to the opener', async () => {
    for (const dismiss of [() => page.keyboard.press('Enter'), () => page.mouse.click(2, 2)]) {
      await helpButton(page).press('Enter');
      await expect(page.getByRole('dialog').getByRole('button', { name: 'Close' })).toBeFocused();
      await dismiss();
      await expect(helpButton(page)).toBeFocused();
    }
  });

  await test.step('a control that is disabled, hidden or removed leaves the focus to its container', async () => {
    const container = page.locator('[data-recovered-focus]');
    for (const change of ['disable', 'hide', 'remove']) {
      await helpButton(page).focus();
      await expect(container).toHaveCount(0);
      await helpButton(page).evaluate((help, how) => {
        const button = document.createElement('button');
        help.after(button);
        button.focus();
        if (how === 'disable') button.disabled = true;
        else if (how === 'hide') button.style.display = 'none';
        else button.remove();
      }, change);
      await expect(container.filter({ has: helpButton(page) }), change).toBeFocused();
    }
  });
});
