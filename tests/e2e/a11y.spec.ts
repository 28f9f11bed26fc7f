/**
 * axe finds no violations in the first visit of each theme, a partition with a menu, the split console, the timeline's lanes, the
 * command palette, the help, the share dialog, the dialogs for a rejected file and link, and the views of a phone.
 *
 * @covers src/ui/components/styles/tokens.css
 * @covers src/ui/core/theme
 * @covers src/ui/features/help
 * @covers src/ui/features/openRun
 */
import { expect } from '@playwright/test';
import { expectAccessible, expectAccessibleInBothThemes } from './axe.ts';
import { test } from './fixtures.ts';
import { advanceBy, openPage, prompt, runLine, stageMember } from './helpers.ts';
import {
  actionButton,
  chooseMenuItem,
  helpButton,
  memberMenu,
  openShare,
  openSideConsoles,
  openView,
  phoneTab,
  pressShortcut,
} from './navigation.ts';

for (const theme of ['light', 'black'] as const) {
  test(`the first visit, a partition and the dialogs, ${theme === 'light' ? 'light and dark' : 'black in presentation mode'}`, async ({
    page,
  }) => {
    const checkPage = () =>
      theme === 'light' ? expectAccessibleInBothThemes(page) : expectAccessible(page, { rules: ['color-contrast'] });
    // The page behind a dialog is inert, and has been checked already.
    const checkDialog = () => expectAccessibleInBothThemes(page, 'dialog[open]');
    await openPage(page, { theme, presentation: theme === 'black', firstVisit: true });
    // Presentation mode has no welcome bar.
    await expect(page.locator('[data-region="welcome"]')).toBeVisible({ visible: theme === 'light' });
    await expect(page.locator('html')).toHaveAttribute('data-theme', theme === 'light' ? 'light' : 'dark');
    await checkPage();

    await prompt(page).focus();
    expect(await runLine(page, 'get color')).toContain('color');
    const split = actionButton(page, 'split');
    await split.click();
    await advanceBy(page, 300_000);
    await stageMember(page, 1).click();
    await expect(memberMenu(page, 1)).toBeVisible();
    await checkPage();

    await page.keyboard.press('Escape');
    await openSideConsoles(page);
    await expect(page.locator('[data-pane="right"]')).toBeVisible();
    await openView(page, 'timeline');
    await pressShortcut(page, 'ArrowLeft');
    await expect(page.locator('[data-action="goOn"]')).toBeVisible();
    await checkPage();

    if (theme === 'black') return; // dialogs have the colours of the dark theme
    await page.keyboard.press('Control+k');
    await page.keyboard.type('leader');
    await expect(page.locator('[data-region="palette"] [data-definition="true"]').first()).toBeAttached();
    await checkDialog();
    await page.keyboard.press('Escape');

    const fileChooser = page.waitForEvent('filechooser');
    await chooseMenuItem(page, 'cluster', 'restore');
    await (await fileChooser).setFiles({ name: 'notes.txt', mimeType: 'text/plain', buffer: Buffer.from('notes') });
    await expect(page.getByRole('dialog', { name: 'notes.txt cannot be restored' })).toBeVisible();
    await checkDialog();
    await page.keyboard.press('Escape');

    await helpButton(page).click();
    await expect(page.getByRole('dialog')).toBeVisible();
    await checkDialog();
    await page.keyboard.press('Escape');

    await openShare(page);
    await expect(page.getByRole('button', { name: 'Copy link' })).toBeFocused();
    await checkDialog();
    await page.keyboard.press('Escape');

    await page.evaluate(() => {
      window.location.hash = '#run=1nothing';
    });
    await expect(page.getByRole('dialog', { name: 'This link cannot be opened' })).toBeVisible();
    await checkDialog();
  });
}

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });
  test('each view', async ({ page }) => {
    await openPage(page, { firstVisit: true });
    for (const name of ['Cluster', 'Log', 'Timeline']) {
      await phoneTab(page, name).tap();
      await expect(phoneTab(page, name)).toHaveAttribute('aria-selected', 'true');
      await expectAccessible(page);
    }
  });
});
