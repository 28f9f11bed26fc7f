/**
 * Writing a lesson: the keys, a reload, and a preview with errors.
 *
 * @covers src/ui/learn/editor
 */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { openUnseeded, ready } from './helpers.ts';
import { chooseMenuItem, openShare } from './navigation.ts';

test('a lesson is typed key by key, survives a reload, and is never shared with a failed expect', async ({ page }) => {
  const source = page.getByRole('textbox', { name: 'The lesson’s YAML' });
  const stored = (key: string) => page.evaluate((name) => localStorage.getItem(`etcdscope.${name}.1`) ?? '', key);
  const draft = async () => JSON.parse(await stored('lessonDrafts'))[0].text;
  const caption = page.locator('[data-marked]');
  const tabState = () => page.evaluate(() => sessionStorage.getItem('etcdscope.tab.state'));
  await openUnseeded(page);

  await test.step('a reload keeps a half-typed note, until it is cancelled', async () => {
    await page.keyboard.press('m');
    await page.getByRole('textbox', { name: 'Note' }).fill('Half a thou');
    await page.reload();
    await expect(page.getByRole('textbox', { name: 'Note' })).toHaveValue('Half a thou');
    await page.getByRole('button', { name: 'Cancel' }).click();
    await expect.poll(tabState).not.toContain('Half a thou');
  });

  await test.step('Tab stays in the editor, and completes; after Escape it leaves', async () => {
    await chooseMenuItem(page, 'teach', 'writeLesson');
    await page.getByRole('button', { name: 'Start with an example' }).click();
    await expect(source).toBeFocused();
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.insertText('title: T\nsteps:\n  - until: leader()\n  - say: Good');
    await page.keyboard.press('Enter');
    await page.keyboard.press('Shift+Tab');
    await page.keyboard.type('- say: Second\nof: ti');
    await page.getByRole('option', { name: 'timeline' }).click();
    expect(await draft()).toMatch(/\n {2}- say: Second\n {4}of: timeline$/);
    await page.keyboard.press('Escape');
    await page.keyboard.press('Shift+Tab');
    await expect(page.getByRole('button', { name: 'Close and play' })).toBeFocused();
    await page.keyboard.press('Tab');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Shift+Tab');
    await expect(source).toBeFocused();
    await expect.poll(() => stored('ownLessons')).toContain('timeline');
  });

  await test.step('a reload returns to the cursor, where a failed expect does not stop the preview', async () => {
    await page.reload();
    await ready(page);
    await expect(source).toBeFocused();
    await page.keyboard.insertText('\n  - expect: voters() == 7\n  - say: Untrue');
    await expect(caption).toContainText('Untrue');
    await expect(page.locator('[data-problem]')).toHaveText('  - expect: voters() == 7');
    expect(await stored('ownLessons')).not.toContain('Untrue');
  });

  await test.step('sharing and closing use the last good version', async () => {
    await openShare(page);
    await expect(page.getByRole('dialog')).toContainText('its last version without errors');
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Close the editor' }).click();
    await expect(caption).toContainText('Good');
    await expect.poll(tabState).not.toContain('lessonEditor');
  });
});
