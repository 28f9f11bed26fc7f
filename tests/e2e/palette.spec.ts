/**
 * The command palette: opened from the console, searched in both languages and with an input method, and used by keyboard.
 *
 * @covers src/ui/app/commands
 * @covers src/ui/features/help
 * @covers src/ui/features/goCode
 */
import { expect, type Page } from '@playwright/test';
import { ENGLISH } from '../../src/i18n/index.ts';
import { announcementsOf } from './announcements.ts';
import { test } from './fixtures.ts';
import { advanceBy, openPage, prompt, stageMember, typeLine } from './helpers.ts';

test('Ctrl+K finds a term and an action in either language, and returns the focus', async ({ page, context }) => {
  await openPage(page);
  const palette = page.getByRole('dialog');
  const first = palette.getByRole('option').first();
  await prompt(page).focus();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('quorum');
  await expect(palette.getByRole('combobox')).toHaveValue('quorum');
  await expect(palette.getByRole('listbox')).toContainText('More than half');
  await page.keyboard.press('Escape');
  await expect(palette).toBeHidden();
  await expect(prompt(page)).toBeFocused();
  await page.keyboard.type('get');
  await expect(prompt(page), 'it has the caret too, and none of the search').toHaveValue('get');

  // Text that is still being composed is not searched, and its Enter belongs to the input method.
  await page.keyboard.press('Control+k');
  await expect(palette.getByRole('combobox')).toBeFocused();
  await expect(palette.getByRole('combobox'), 'a screen reader meets the field first').not.toHaveAttribute('aria-activedescendant');
  const devtools = await context.newCDPSession(page);
  await devtools.send('Input.imeSetComposition', { text: 'tingzhi', selectionStart: 7, selectionEnd: 7 });
  await devtools.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', key: 'Enter', windowsVirtualKeyCode: 229 });
  await expect(first).toBeVisible();
  await page.keyboard.insertText('宕机');
  await page.keyboard.type(' Ｎ２');
  await expect(first).toHaveAttribute('data-command', 'members/stop-n2');
  await page.keyboard.press('Enter');
  await expect(palette).toBeHidden();
  await advanceBy(page, 1_000);
  await expect(stageMember(page, 2)).toHaveAttribute('data-health', /^(?!up)/);
});

test('Ctrl+K opens the palette again immediately after Esc', async ({ page }) => {
  await openPage(page);
  await page.keyboard.press('Control+k');
  const field = page.getByRole('dialog').getByRole('combobox');
  await field.fill('quorum');
  // The dialog's close event comes with the next frame. On a slow machine, another key precedes it.
  await page.getByRole('dialog').evaluate(async (dialog: HTMLDialogElement) => {
    dialog.requestClose();
    await Promise.resolve();
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'k', code: 'KeyK', ctrlKey: true, bubbles: true }));
  });
  await expect(field).toHaveValue('');
});

async function searchAndEnter(page: Page, query: string, key: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill(query);
  await expect(page.locator('[data-command][data-highlighted]')).toHaveAttribute('data-command', key);
  await page.keyboard.press('Enter');
}

test('what the user has searched for is in view: a disabled command, a part of Help, or a call in Go', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 551 });
  await openPage(page);
  const dialog = page.getByRole('dialog');

  await test.step('Enter on a disabled command leaves its reason on screen', async () => {
    await searchAndEnter(page, 'heal', 'quickActions/heal');
    await expect(dialog.getByRole('option').first()).toBeDisabled();
    await expect(dialog.getByRole('option').first()).toContainText(ENGLISH.commands.reasons.nothingCut);
    await page.keyboard.press('Escape');
  });

  await test.step('a switch says its new state', async () => {
    await searchAndEnter(page, 'single-key', 'view/singleKeyShortcuts');
    await expect.poll(() => announcementsOf(page)).toContain('Single-key shortcuts: off');
    await searchAndEnter(page, 'single-key', 'view/singleKeyShortcuts');
  });

  await test.step('Help opens with its legend, or at the section that was asked for', async () => {
    await searchAndEnter(page, 'help', 'page/help');
    await expect(dialog.locator('[data-legend]').first()).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('Escape');
    await searchAndEnter(page, 'shortcuts', 'help/keys');
    await expect(dialog.getByText(ENGLISH.help.shortcuts.play)).toBeInViewport();
    await page.keyboard.press('Escape');
  });

  await test.step('Go code opens at the call', async () => {
    await typeLine(page, 'get name');
    await advanceBy(page, 1_000_000);
    await searchAndEnter(page, 'go code', 'view/goCode');
    const isCallInView = (field: HTMLTextAreaElement) => {
      const lines = field.value.split('\n');
      const top = (field.scrollHeight * lines.findIndex((line) => line.includes('cli.Get('))) / lines.length;
      return top >= field.scrollTop && top < field.scrollTop + field.clientHeight;
    };
    await expect.poll(() => dialog.getByRole('textbox').evaluate(isCallInView)).toBe(true);
  });
});
