import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { advanceBy, inPage, leaderOf, openPage, runLine, SECOND } from './helpers.ts';
import { dockTab, panel } from './navigation.ts';

test('the client history shows a stale serializable read as allowed, and inspects the put that it missed', async ({ page }) => {
  await openPage(page);
  await runLine(page, 'put x old');
  await advanceBy(page, SECOND / 5);
  const follower = (await leaderOf(page)).leader === 5 ? 4 : 5;
  await inPage(
    page,
    (run, member) => {
      const links = [1, 2, 3, 4, 5].filter((other) => other !== member).map((other) => [other, member] as const);
      run.act({ type: 'cut', cause: 'hand', links });
    },
    follower,
  );
  await runLine(page, 'put x new');
  expect(await runLine(page, `get x --consistency=s --endpoints=n${follower}:2379`)).toEqual(['x', 'old']);

  await dockTab(page, 'history').click();
  await page.getByRole('searchbox', { name: 'Key prefix' }).fill('x');
  const history = page.getByRole('listbox', { name: 'Client history' });
  await expect(history.getByRole('option')).toHaveText([/put x old → rev/, /put x new → rev/, /get x → old/]);
  const caption = page.locator('[data-region="history"] [data-described]');
  await expect(caption).toContainText(/is stale, which is allowed.* 1 revision behind.* missed “put x new”/);

  await history.press('ArrowLeft');
  await history.press('ArrowLeft');
  await expect(history.getByRole('option', { selected: true })).toContainText(/put x new.* It took effect at/);
  await history.press('Enter');
  await expect(panel(page, 'inspector')).toContainText('put x new');
});
