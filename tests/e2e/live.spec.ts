/**
 * The live page, connected to our own server in place of a real cluster: members, console, the write switch and bulk deletes.
 *
 * @covers src/ui/pages/live
 */
import { expect } from '@playwright/test';
import { startLive } from '../../src/cli/live/server.ts';
import { startServer } from '../../src/cli/serve/server.ts';
import { test } from './fixtures.ts';

test('the live page shows a cluster, and writes to it only when allowed', async ({ page }) => {
  const server = await startServer({ members: 3, port: 0, seed: 1 });
  const live = await startLive({ endpoints: server.endpoints, security: undefined, login: undefined }, { root: 'dist' });
  try {
    await page.goto(live.address);
    const members = page.getByRole('region', { name: 'Members' });
    await expect(members.getByRole('listitem')).toHaveCount(3);
    await expect(members.getByText('leader', { exact: true })).toHaveCount(1);
    await expect(members).toContainText('are not visible through etcd’s client API');

    const line = page.getByRole('textbox', { name: 'etcdctl, real cluster' });
    const type = async (text: string) => {
      await line.fill(text);
      await line.press('Enter');
    };
    const printed = page.getByRole('log', { name: 'Console output' });
    await type('put app/a 1');
    await expect(printed).toContainText('this page is read-only');
    await page.getByRole('switch', { name: 'Allow writes' }).click();
    await type('put app/a 1');
    await type('put app/b 2');
    await expect(printed.getByText('OK', { exact: true })).toHaveCount(2);
    await expect(page.getByRole('row', { name: 'app/b 2' })).toBeVisible();

    await type('del app/ --prefix');
    await expect(page.getByRole('dialog', { name: 'Delete 2 keys?' })).toContainText('all keys with prefix app/');
    await page.getByRole('button', { name: 'Delete 2 keys' }).click();
    await expect(page.getByText('There are no keys.')).toBeVisible();
  } finally {
    await live.close();
    await server.close();
  }
});
