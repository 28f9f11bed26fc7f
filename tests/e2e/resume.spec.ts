/**
 * Running programs go on after a branch and a reload, and the page says so if it ends one.
 *
 * @covers src/ui/core/consoles
 * @covers src/ui/session/branches
 * @covers src/sim/consoleClients.ts
 */
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { advanceBy, consoleLines, inPage, openUnseeded, pause, pauseWhenReady, runLine, SECOND, typeLine } from './helpers.ts';
import { actionButton, newSessionButton, openConsole, toasts, whenAutosaving } from './navigation.ts';

const leaseCount = (page: Page) => inPage(page, (run) => run.frame().leases.length);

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

  await whenAutosaving(page);
  await page.reload();
  await pauseWhenReady(page);
  await advanceBy(page, 15 * SECOND);
  expect(await leaseCount(page)).toBe(2);
  await expect(ended).toHaveCount(1);
});
