/**
 * The client history: its verdict on a stale read, and the way to the inspector.
 *
 * @covers src/ui/regions/history
 */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { expectHeadline } from './headline.ts';
import { inPage, leaderOf, openPage, runLine } from './helpers.ts';
import { openView, panel } from './navigation.ts';

test('the client history shows a stale serializable read as allowed, and inspects the put that it missed', async ({ page }) => {
  await openPage(page);
  const follower = (await leaderOf(page)).leader === 5 ? 4 : 5;
  await inPage(
    page,
    (run, member) => {
      const links = [1, 2, 3, 4, 5].filter((other) => other !== member).map((other) => [other, member] as const);
      run.act({ type: 'cut', cause: 'hand', links });
    },
    follower,
  );
  await runLine(page, 'put color blue');
  expect(await runLine(page, `get color --consistency=s --endpoints=n${follower}:2379`)).toEqual(['color', 'red']);

  await openView(page, 'history');
  await page.getByRole('searchbox', { name: 'Key prefix' }).fill('col');
  const history = page.getByRole('listbox', { name: 'Client history' });
  await expect(history.getByRole('option')).toHaveText([/put color red → rev/, /put color blue → rev/, /get color → red/]);
  await expect(page.locator('[data-verdict]')).toContainText(/apart from serializable reads\..* all keys\./);
  const caption = page.locator('[data-region="history"] [data-described]');
  await expect(caption).toContainText(new RegExp(`n${follower}.*red.*blue.* That is allowed`));

  await history.press('ArrowLeft');
  await history.press('ArrowLeft');
  await expect(history.getByRole('option', { selected: true })).toContainText(/put color blue.* It took effect at/);
  await history.press('Enter');
  await expect(panel(page, 'inspector')).toContainText('put color blue');
  await expect(panel(page, 'inspector').locator('[data-result]')).toHaveText(/color.*blue.*revision \d.*version 2/);
  await expectHeadline(page, 'result', 'red', 'blue'); // only a stale read names both values
  await expect(page.locator(`[data-client-at="${follower}"]`)).toContainText('red (stale)');
});
