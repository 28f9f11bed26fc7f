// The cluster settings dialog: a refused value, the comparison with the current run, and a new cluster.
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { inPage, openPage, ready } from './helpers.ts';
import { chooseMenuItem } from './navigation.ts';

test('a changed setting is compared with the current run, and starts a new cluster', async ({ page }) => {
  await openPage(page);
  await chooseMenuItem(page, 'cluster', 'clusterSettings');
  const dialog = page.getByRole('dialog', { name: 'Cluster settings' });
  const fsync = dialog.getByRole('textbox', { name: 'fsync time' });
  await fsync.fill('-1');
  await dialog.getByRole('button', { name: 'Compare with current' }).click();
  await expect(fsync).toBeFocused();
  await expect(fsync).toHaveAccessibleDescription(/Enter 0 to 10000/);

  await fsync.fill('５０');
  await dialog.getByRole('button', { name: 'Compare with current' }).click();
  const comparison = page.getByRole('dialog', { name: 'Side by side' });
  await expect(comparison).toContainText(/first differ after “put name etcd”.*other settings, the request takes 93\sms/);
  await expect(comparison.locator('header > time')).toHaveText('00:03.000');
  await comparison.getByRole('button', { name: 'Close' }).click();

  await dialog.getByRole('button', { name: 'Start new cluster' }).click();
  await ready(page);
  expect(await inPage(page, (run) => run.scenario.diskSync)).toBe(50_000);
});
