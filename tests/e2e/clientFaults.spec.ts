/**
 * Pausing a console's client from its menu, and resuming it from the list of active faults.
 *
 * @covers src/ui/regions/faults
 * @covers src/ui/regions/console/endpoint
 * @covers src/ui/regions/stage/clients
 */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { ACTIVE_PANE, advanceBy, openPage, prompt, SECOND, sessionTab, typeLine, waitForPrompt } from './helpers.ts';
import { actionButton, openSecondConsole } from './navigation.ts';

/** Writes only if the lock's key still exists, with the revision at which it was acquired. */
const FENCED_WRITE = String.raw`printf "create(\"%s\") = \"%s\"\n\nput data late\n\n\n" $ETCD_LOCK_KEY $ETCD_LOCK_REV | etcdctl txn`;

test('a paused lock holder loses its lock, and a fencing txn rejects its late write', async ({ page }) => {
  await openPage(page);
  const log = page.locator(`${ACTIVE_PANE} [role="log"]`);
  const advanceUntilPrinted = (text: RegExp) =>
    expect(async () => {
      await advanceBy(page, SECOND / 10);
      expect(await log.innerText()).toMatch(text);
    }).toPass({ intervals: [0] });
  await typeLine(page, `lock job --ttl 2 -- sh -c 'echo locked; sleep 3; ${FENCED_WRITE}'`);
  await advanceUntilPrinted(/^locked$/m);
  await page.locator('[data-menu="endpoint"] > button').click();
  await page.getByRole('menuitem', { name: /Pause this client/ }).click();
  await advanceBy(page, 5 * SECOND);
  await expect(sessionTab(page, 1)).toContainText('paused');

  await openSecondConsole(page);
  await typeLine(page, 'lock job etcdctl put data new');
  await advanceUntilPrinted(/^OK$/m);
  await waitForPrompt(page);
  await typeLine(page, 'fault cut 1>3');
  await expect(log).toContainText('Cut n1 → n3');
  await advanceBy(page, 1_000);

  await sessionTab(page, 1).click();
  await expect(prompt(page), 'the input takes the focus in the next frame').toBeFocused();
  const faults = actionButton(page, 'faults');
  await expect(faults).toHaveText('Faults 2');
  await faults.press('Enter');
  await page.getByRole('button', { name: 'Repair: Client 1 is paused' }).press('Enter');
  await advanceUntilPrinted(/^FAILURE$/m);
  await expect(page.locator('[data-popup="faults"] li > span')).toHaveText(['The link n1 → n3 is cut']);
  await page.keyboard.press('Escape');
  await expect(faults).toBeFocused();
});
