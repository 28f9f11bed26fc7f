// The command palette: opened from the console, searched in both languages and with an input method, and used by keyboard.
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { advanceBy, openPage, prompt, stageMember } from './helpers.ts';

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
  await expect(prompt(page)).toHaveValue('');

  // Text that is still being composed is not searched, and its Enter belongs to the input method.
  await page.keyboard.press('Control+k');
  await expect(palette.getByRole('combobox')).toBeFocused();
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
