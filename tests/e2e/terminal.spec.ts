/**
 * The console as a terminal, with real key, wheel and clipboard events.
 *
 * @covers src/ui/regions/console
 */
import { expect, type Locator, type Page } from '@playwright/test';
import { ENGLISH } from '../../src/i18n/index.ts';
import { test } from './fixtures.ts';
import {
  advanceBy,
  advanceUntilAnswered,
  boxOf,
  inPage,
  openPage,
  prompt,
  runLine,
  SECOND,
  typeLine,
  waitForPrompt,
} from './helpers.ts';
import { backToLiveButton, moreLinesButton } from './navigation.ts';
import { settledView } from './scrolling.ts';

test.use({ viewport: { width: 1366, height: 657 } });

const LIST_ROWS = '[data-region="changes"] [data-row]';

/** A role locator would visit each of the thousands of lines. */
const scrollback = (page: Page) => page.locator('[role="log"]');
const lastOf = (page: Page, kind: string) => scrollback(page).locator(`[data-kind="${kind}"]`).last();
const expectWhole = (line: Locator) => expect(line).toBeInViewport({ ratio: 0.98 });
const viewOf = (page: Page, rows = '[role="log"] [data-line]') => page.evaluate(settledView, rows);

test('a tall answer rests at its command, and an error stays with its hint', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 830 }); // the console has room for a table of five members
  await openPage(page);
  await advanceUntilAnswered(page);
  await runLine(page, 'get color');
  await runLine(page, 'member list -w table');
  await expectWhole(lastOf(page, 'echo'));
  await expectWhole(lastOf(page, 'stdout'));
  await expect(moreLinesButton(page)).toBeHidden();

  // The first has more lines than the console renders at once.
  for (const line of ['seq 500', 'get --help']) {
    await typeLine(page, line);
    await waitForPrompt(page);
    expect((await viewOf(page)).text).toBe(`n1 $ ${line}`);
  }
  await moreLinesButton(page).click();
  await expect(lastOf(page, 'echo')).not.toBeInViewport();
  await page.keyboard.press('Shift+PageUp');
  await expectWhole(lastOf(page, 'echo'));
  await scrollback(page).hover();
  await page.mouse.wheel(0, 5_000);
  await expect(moreLinesButton(page)).toBeHidden();

  for (const line of ['get a --prefx', 'seq 30; etcdctl get a --rev=99', 'get a --rev=99⏎member list -w table⏎get color']) {
    await typeLine(page, line);
    await waitForPrompt(page);
    await expectWhole(
      scrollback(page)
        .getByText(/^Error/)
        .last(),
    );
    await expectWhole(lastOf(page, 'hint'));
  }
});

test('the reader’s position stays while lines are added and dropped, without scroll anchoring', async ({ page }) => {
  await openPage(page);
  await advanceUntilAnswered(page);
  const log = scrollback(page);

  await test.step('the list stays, and returns to its end with Back to live', async () => {
    for (let value = 0; value < 6; value++) await runLine(page, `put a ${value}`);
    const rows = page.locator(LIST_ROWS);
    await rows.last().hover();
    await page.mouse.wheel(0, -100);
    await expect(rows.last()).not.toBeInViewport();
    await log.hover();
    const before = await viewOf(page, LIST_ROWS);
    await runLine(page, 'put a last');
    expect(await viewOf(page, LIST_ROWS)).toEqual(before);
    await advanceBy(page, SECOND);
    await inPage(page, (run) => run.seek(run.live() - 1_000));
    await backToLiveButton(page).click();
    await expectWhole(rows.last());
  });

  await test.step('a full scrollback drops the lines above the reader', async () => {
    await typeLine(page, 'seq 5000');
    await waitForPrompt(page);
    await typeLine(page, 'fault workload 40/s reads 0%');
    await waitForPrompt(page);
    await typeLine(page, 'watch "" --prefix');
    await advanceBy(page, SECOND / 2);
    await expect(log).toHaveCSS('overflow-anchor', 'none');
    await expect(lastOf(page, 'echo')).not.toBeInViewport();
    await expectWhole(lastOf(page, 'stdout'));
    await log.hover();
    await Promise.all([advanceBy(page, SECOND / 4), page.mouse.wheel(0, -100)]);
    await expect(moreLinesButton(page)).toBeVisible();
    const before = await viewOf(page);
    await advanceBy(page, 4 * SECOND);
    expect(await viewOf(page), 'after more than 400 new lines').toEqual(before);

    const earlier = log.locator('> button', { hasText: ENGLISH.console.earlier });
    while ((await earlier.count()) > 0) await earlier.dispatchEvent('click');
    expect(await viewOf(page), 'below the earlier lines').toEqual(before);
    const oldest = log.locator('[data-line]').first();
    const oldestText = await oldest.innerText();
    await advanceBy(page, SECOND / 4);
    await expect(oldest).not.toHaveText(oldestText);
    expect(await viewOf(page)).toEqual(before);

    await moreLinesButton(page).click();
    await advanceBy(page, SECOND / 4);
    await expectWhole(lastOf(page, 'stdout'));
    await page.keyboard.press('Control+c');
    await expectWhole(lastOf(page, 'exit'));
  });
});

test('selection, the clipboard, typing ahead and the history', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read']);
  await openPage(page);
  await advanceUntilAnswered(page);
  const { keyboard, mouse } = page;

  await test.step('a lease id is copied into a half-typed command', async () => {
    const [granted = ''] = await runLine(page, 'lease grant 600');
    await keyboard.type('lease revoke ');
    await lastOf(page, 'stdout').dblclick({ position: { x: 100, y: 10 } });
    await keyboard.press('ControlOrMeta+c');
    await keyboard.press('ControlOrMeta+v');
    await expect(prompt(page)).toHaveValue(`lease revoke ${granted.split(' ')[1]}`);
    await keyboard.press('Alt+Backspace');
    await expect(prompt(page)).toHaveValue('lease revoke ');
  });

  await test.step('a drag from a prompt copies the command and its answer, and pasting runs the command', async () => {
    await runLine(page, 'put a 1');
    const from = await boxOf(lastOf(page, 'echo'));
    await mouse.move(from.x + 1, from.y + from.height / 2);
    await mouse.down();
    await mouse.move(from.x + 200, from.y + from.height * 1.5, { steps: 3 });
    await mouse.up();
    await keyboard.press('Control+Shift+c');
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('n1 $ put a 1\nOK');
    await keyboard.press('ControlOrMeta+v');
    await waitForPrompt(page);
    await expect(scrollback(page)).toContainText('n1 $ put a 1OKn1 $ put a 1OK');
  });

  await test.step('a line behind a watch is shown, and named when Ctrl-C discards it', async () => {
    await keyboard.type('watch color\nput color pink\n');
    await advanceBy(page, SECOND);
    await expectWhole(page.locator('[data-queued]', { hasText: 'put color pink' }));
    await lastOf(page, 'stdout').click();
    await keyboard.press('Control+c');
    await expect(lastOf(page, 'hint')).toContainText('put color pink');
    await lastOf(page, 'stdout').click();
    await keyboard.press('ArrowUp');
    await expect(prompt(page)).toHaveValue('put color pink');
    await keyboard.press('Control+u');
  });

  await test.step('Ctrl-R finds a line, Esc leaves it to be edited, and Enter runs it', async () => {
    await keyboard.press('Control+r');
    await keyboard.type('put');
    await expect(page.locator('[data-search]')).toHaveText('(reverse-i-search)`');
    await keyboard.press('Control+r');
    await keyboard.press('Escape');
    await expect(prompt(page)).toHaveValue('put a 1');
    await keyboard.press('ArrowDown');
    await expect(prompt(page)).toHaveValue('watch color');
    await keyboard.press('Control+r');
    await keyboard.type('lease\n');
    await expect(lastOf(page, 'echo')).toHaveText('n1 $ lease grant 600');
  });
});
