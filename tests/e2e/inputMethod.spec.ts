/**
 * Enter and Esc that an input method has processed do nothing else. Safari sends them after the composition has ended, with key
 * code 229.
 *
 * @covers src/ui/regions/console/prompt
 * @covers src/ui/regions/console/txnForm
 * @covers src/ui/regions/annotations
 */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { openPage, prompt } from './helpers.ts';
import { openMyRuns, pressShortcut, runNameField } from './navigation.ts';

test('the keys of an input method leave the console, a note and a form as they are', async ({ page, context }) => {
  await openPage(page);
  const devtools = await context.newCDPSession(page);
  const pressBoth = async (windowsVirtualKeyCode: (key: string) => number) => {
    for (const key of ['Escape', 'Enter'])
      await devtools.send('Input.dispatchKeyEvent', {
        type: 'keyDown',
        key,
        windowsVirtualKeyCode: windowsVirtualKeyCode(key),
        text: key === 'Enter' ? '\r' : '',
      });
  };
  const compose = async () => {
    await devtools.send('Input.imeSetComposition', { text: 'nihao', selectionStart: 5, selectionEnd: 5 });
    // With their own key codes, Chromium would close the dialog and submit the form.
    await pressBoth((key) => (key === 'Enter' ? 13 : 27));
    await page.keyboard.insertText('你好');
    await pressBoth(() => 229);
  };

  await prompt(page).focus();
  await compose();
  await expect(prompt(page)).toHaveValue('你好');
  await expect(prompt(page)).toBeFocused();

  await pressShortcut(page, 'm');
  const note = page.getByRole('textbox', { name: 'Note' });
  await expect(note).toBeFocused();
  await compose();
  await expect(note).toHaveValue('你好');
  await page.keyboard.press('Escape');
  await expect(note).toBeHidden();

  await openMyRuns(page);
  await runNameField(page).fill('');
  await page.evaluate(() => addEventListener('submit', () => document.body.setAttribute('data-submitted', ''), true));
  await compose();
  await expect(runNameField(page)).toHaveValue('你好');
  await expect(runNameField(page)).toBeVisible();
  await expect(page.locator('body')).not.toHaveAttribute('data-submitted');
  await page.keyboard.press('Enter');
  await expect(page.locator('body')).toHaveAttribute('data-submitted');
});
