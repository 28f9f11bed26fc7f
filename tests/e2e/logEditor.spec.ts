/**
 * The log editor: a link, verdicts from its worker, editing by keyboard, and a run from its logs.
 *
 * @covers src/ui/features/logEditor
 */
import { expect } from '@playwright/test';
import { ENGLISH } from '../../src/i18n/index.ts';
import { expectAccessible } from './axe.ts';
import { test } from './fixtures.ts';
import { advanceUntil, boxOf, inPage, logCell, openUnseeded, ready, replacing } from './helpers.ts';
import { chooseMenuItem, memberMenu, openView, phoneTab, toasts } from './navigation.ts';

test('the log editor judges the logs of a link as they are edited, keeps them, and runs them', async ({ page }) => {
  await openUnseeded(page, './?logs=1,1,2/1,1/1,3');
  const dialog = page.getByRole('dialog', { name: 'Log editor' });
  const rows = dialog.getByRole('textbox', { name: 'Logs as text' });
  const cell = (name: string) => dialog.getByRole('textbox', { name, exact: true });
  const run = dialog.getByRole('button', { name: 'Run from here' });

  await test.step('a broken rule marks its cells and prevents a run', async () => {
    await cell('S2, index 3').focus();
    await page.keyboard.type('2 1');
    await expect(cell('S2, index 4: breaks the rule')).toBeFocused();
    await expect(run).toBeDisabled();
    await expect(run).toHaveAccessibleDescription(/cannot start/);
  });

  await test.step('an emptied cell is removed, and the verdicts follow', async () => {
    await page.keyboard.press('Backspace');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.press('Backspace');
    await page.keyboard.press('ArrowUp');
    await expect(rows).toHaveValue(/^\D*1 1 2\n\D*1 1 2\n\D*1\s*$/);
    await expect(dialog).toContainText('S1, S2 can win.');
    await expect(cell('S1, index 3: safe')).toBeVisible();
    await dialog.getByText('Show a history').click();
    await dialog.getByRole('button', { name: 'Next step' }).click();
    await expect(dialog.getByRole('rowheader', { name: /leader/ })).toHaveCount(1);
    await expectAccessible(page, { within: 'dialog' });
  });

  await test.step('Undo takes back one change at a time', async () => {
    const changes = [
      () =>
        cell('S2, index 3: safe')
          .fill('')
          .then(() => page.keyboard.press('Tab')),
      () => dialog.getByRole('button', { name: 'Add a member' }).click(),
      () => cell('S4, index 1').fill('1'),
      () => cell('S4, index 2').fill('1'),
    ];
    const texts: string[] = [];
    for (const change of changes) {
      texts.unshift(await rows.inputValue());
      await change();
    }
    for (const text of texts) {
      await dialog.getByRole('button', { name: 'Undo' }).click();
      await expect(rows).toHaveValue(text);
    }
  });

  await test.step('rows pasted into a cell replace the figure, until Undo', async () => {
    await cell('S3, index 2').evaluate((input) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text', 'a：1，2\r\nb\t1');
      input.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
    });
    await expect(rows).toHaveValue('a: 1 2\nb: 1');
    await dialog.getByRole('button', { name: 'Undo' }).click();
  });

  await test.step('an unknown log leaves one verdict, and prevents a run and homework', async () => {
    await cell('S3, index 1: safe').fill('?');
    await expect(cell('S3: unknown log')).toBeFocused();
    await expect(dialog).toContainText('These logs can occur. This assumes a cluster of 3 members, with 1 unknown log.');
    await expect(dialog).not.toContainText('Who can win the next election?');
    await expect(dialog).toContainText('Homework needs every log.');
    await expect(run).toHaveAccessibleDescription(/needs every log/);
    await dialog.getByRole('button', { name: 'Undo' }).click();
  });

  await test.step('hidden answers look the same whether the logs can occur or not, and are revealed one by one', async () => {
    const text = await rows.inputValue();
    // The first typing disables Redo, which is in the snapshots.
    for (const typed of [`${text} `, text]) await rows.fill(typed);
    const withoutDigits = async () => (await dialog.ariaSnapshot()).replace(/\d/g, '');
    await dialog.getByRole('checkbox', { name: 'Hide answers' }).check();
    await expect(run).toBeEnabled();
    const hidden = await withoutDigits();
    await dialog.getByRole('button', { name: 'S3: can it win? Reveal' }).click();
    await expect(dialog).toContainText('S3 cannot win');
    await expect(dialog).not.toContainText('can win.');
    await expectAccessible(page, { within: 'dialog' });
    await rows.fill(text.replace('1 1 2', '1 2 1'));
    await expect.poll(withoutDigits).toBe(hidden);
    await run.click();
    await expect(run).toHaveAccessibleDescription(/cannot start/);
    await rows.fill(text);
  });

  await test.step('the rows outlast the dialog, and start a run', async () => {
    const text = await rows.inputValue();
    await page.keyboard.press('Escape');
    await chooseMenuItem(page, 'teach', 'logEditor');
    await expect(rows).toHaveValue(text);
    await expect(dialog.getByRole('checkbox', { name: 'Hide answers' })).toBeChecked();
    await run.click();
    await ready(page);
    await expect(logCell(page, 2, 3)).toBeVisible();
    await ready(page);
    await expect(page.locator('[data-region="statement"]')).not.toHaveAttribute('data-step');
    expect(await inPage(page, ({ scenario }) => scenario.logs?.[2]?.terms)).toEqual([1, 1, 2]);
  });

  await test.step('given logs can be stepped through in Simple too', async () => {
    await page.getByRole('button', { name: 'Simple', exact: true }).click();
    await expect(page.locator('[data-region="timeline"]')).toHaveCount(0);
    await expect(page.getByRole('button', { name: 'Next step' })).toBeVisible();
    await page.getByRole('button', { name: 'Detailed', exact: true }).click();
  });

  await test.step('a member’s menu begins with its timeout, and a changed setting keeps the logs', async () => {
    await page.getByRole('button', { name: /^n2/ }).first().click();
    await expect(memberMenu(page, 2).getByRole('menuitem').first()).toHaveText('Trigger election timeout');
    await page.keyboard.press('Escape');
    await chooseMenuItem(page, 'cluster', 'clusterSettings');
    const settings = page.getByRole('dialog', { name: 'Cluster settings' });
    await settings.getByRole('textbox', { name: 'Members' }).fill('5');
    await expect(settings).toContainText('starts without them');
    await settings.getByRole('button', { name: 'Defaults' }).click();
    await settings.getByRole('button', { name: 'Start new cluster' }).click();
    await ready(page);
    expect(await inPage(page, ({ scenario }) => [scenario.preVote, scenario.logs?.[2]?.terms])).toEqual([true, [1, 1, 2]]);
  });
});

test('a lab’s given logs leave room for Now on a laptop', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 });
  await openUnseeded(page, './?lab=commit-old-term-entries');
  await expect(logCell(page, 5, 2)).toBeInViewport({ ratio: 0.98 });
  await expect(page.locator('[data-now]')).toBeInViewport({ ratio: 0.9 });
});

test('given logs keep their tip, their legend and their marks clear in little room', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await openUnseeded(page, './?logs=1');
  await page.getByRole('button', { name: 'Figure 7' }).click();
  await replacing(page, () => page.getByRole('button', { name: 'Run from here' }).click());

  await test.step('on a phone, the tip leaves the small line whole', async () => {
    await expect(toasts(page)).toContainText(ENGLISH.logEditor.started);
    const smallLine = page.locator('[data-region="statement"] [style*="--letters"]');
    expect.soft(await smallLine.evaluate((line) => line.scrollHeight - line.clientHeight)).toBeLessThanOrEqual(2);
  });

  await inPage(page, (run) => run.act({ type: 'electionTimeout', members: [1] }));
  await advanceUntil(page, (run) => run.frame().members[0]?.role === 'leader', { stride: 2_000 });
  for (let step = 0; step < 2; step++) {
    await page.getByRole('button', { name: 'Next step' }).click();
    await ready(page);
  }

  await test.step('on a phone, the legend is in view', async () => {
    await phoneTab(page, 'Log').click();
    const legend = await boxOf(page.getByText(ENGLISH.log.nextIndexMeaning));
    expect.soft(legend.y + legend.height).toBeLessThan((await boxOf(page.getByRole('button', { name: 'Next step' }))).y);
  });

  await test.step('above a panel, a row is high enough for its terms and the mark of nextIndex', async () => {
    await page.setViewportSize({ width: 1366, height: 657 });
    await openView(page, 'rules');
    await ready(page);
    const mark = await boxOf(page.locator('[data-marker="next"]').last());
    const cell = await boxOf(logCell(page, 7, 4));
    expect(cell.height).toBeGreaterThan(2 * mark.height);
  });
});
