/**
 * Running programs go on after a branch and a reload, and the page says so if it ends one. A reload also keeps Undo, Again, a
 * cleared screen, and a command that waits for its branch.
 *
 * @covers src/ui/core/consoles
 * @covers src/ui/session/branches
 * @covers src/sim/consoleClients.ts
 */
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { changeList } from './headline.ts';
import {
  advanceBy,
  consoleLines,
  inPage,
  openUnseeded,
  pause,
  pauseWhenReady,
  prompt,
  runLine,
  SECOND,
  sessionTab,
  typeLine,
} from './helpers.ts';
import { actionButton, chooseMenuItem, newSessionButton, openConsole, toasts, undoButton } from './navigation.ts';

const leaseCount = (page: Page) => inPage(page, (run) => run.frame().leases.length);

async function reload(page: Page): Promise<void> {
  await page.reload();
  await pauseWhenReady(page);
}

test('a keep-alive and a lock survive a branch and a reload, and a script is reported as ended', async ({ page }) => {
  await openUnseeded(page);
  await advanceBy(page, SECOND);
  await openConsole(page);
  const [granted = ''] = await runLine(page, 'lease grant 10');
  await typeLine(page, `lease keep-alive ${granted.split(' ')[1]}`);
  await newSessionButton(page).click();
  await typeLine(page, 'lock job');
  await advanceBy(page, 12 * SECOND);
  await newSessionButton(page).click();
  await typeLine(page, 'echo begun; sleep 100');
  await expect.poll(() => consoleLines(page)).toContainEqual({ kind: 'stdout', text: 'begun' });
  await advanceBy(page, 2 * SECOND);

  await inPage(page, (run) => run.seek(run.live() - 1_000_000));
  await actionButton(page, 'stopLeader').click();
  await expect(toasts(page).getByText('Started a new branch')).toBeVisible();
  await pause(page);
  await advanceBy(page, 15 * SECOND);
  expect(await leaseCount(page)).toBe(2);
  const ended = page.locator('[data-row="ended"]');
  await expect(ended).toContainText('echo begun; sleep 100');
  expect((await consoleLines(page)).map(({ kind }) => kind)).toEqual(['echo', 'stdout', 'hint']);

  await reload(page);
  await advanceBy(page, 15 * SECOND);
  expect(await leaseCount(page)).toBe(2);
  await expect(ended).toHaveCount(1);
});

test('a reload keeps what the user has done', async ({ page }) => {
  await openUnseeded(page);
  await advanceBy(page, SECOND);
  await openConsole(page);
  await typeLine(page, 'watch k');
  await newSessionButton(page).click();
  await advanceBy(page, SECOND);
  await runLine(page, 'put k old');
  await typeLine(page, 'fault cut 1-2');
  await advanceBy(page, SECOND);

  await test.step('the list, Again, Undo and a cleared screen', async () => {
    await chooseMenuItem(page, 'view', 'clearScreen');
    const cards = page.locator('[data-client-at][data-state]');
    const shown = async () => [await changeList(page).innerText(), await cards.allInnerTexts()];
    await expect(changeList(page)).toContainText('You');
    await expect(cards).toHaveText([/watch/]);
    const before = await shown();
    await reload(page);
    await expect.poll(shown).toEqual(before);
    await expect(page.locator('[data-action="again"]')).toHaveAttribute('aria-disabled', 'false');
    await expect(page.getByRole('log').getByText('old')).toHaveCount(0);
    await undoButton(page).click();
    expect(await inPage(page, (run) => run.pendingActions())).toMatchObject([{ type: 'heal' }]);
  });

  await test.step('a closed console, and a command that is entered in the past as the page unloads', async () => {
    await sessionTab(page, 1).click();
    await page.getByRole('button', { name: /^Close client 1/ }).click();
    await advanceBy(page, SECOND);
    await reload(page);
    await inPage(page, (run) => run.seek(run.live() - 1_500_000));
    await prompt(page).fill('put k new');
    // The branch waits for a worker that never loads.
    await page.evaluate(() => Object.assign(Worker.prototype, { postMessage() {} }));
    await prompt(page).press('Enter');
    await page.reload();
    await expect(toasts(page).getByText('Started a new branch')).toBeVisible();
    await advanceBy(page, SECOND);
    await sessionTab(page, 1).click();
    await expect.poll(async () => (await consoleLines(page)).map(({ text }) => text)).toEqual(['PUT', 'k', 'new']);
  });

  await test.step('Undo leaves that branch, and then a new cluster', async () => {
    await reload(page);
    await undoButton(page).click();
    await expect(toasts(page).getByText('Returned to the previous branch')).toBeVisible();
    await chooseMenuItem(page, 'cluster', 'size', '3');
    await page.waitForFunction(() => window.etcdscope?.run().scenario.members === 3);
    await pauseWhenReady(page);
    await reload(page);
    await undoButton(page).click();
    await expect(toasts(page).getByText('Returned to the previous cluster')).toBeVisible();
    expect(await inPage(page, (run) => run.scenario.members)).toBe(5);
  });
});
