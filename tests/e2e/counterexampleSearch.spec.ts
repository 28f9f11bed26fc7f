/**
 * The lab's search: it finds a counterexample in workers of its own, and the result shows the contradiction.
 *
 * @covers src/ui/learn/lab/search
 */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { openPage } from './helpers.ts';
import { openFromCatalog } from './navigation.ts';

test('finds a counterexample, shows its contradiction, and compares it with the rule restored', async ({ page }) => {
  const search = page.getByRole('region', { name: 'Counterexample search' });
  const press = (name: string) => search.getByRole('button', { name }).click();
  await openPage(page);
  await openFromCatalog(page, 'lab');
  await page.getByRole('checkbox', { name: 'count-only-own-vote' }).check();
  await press('Find a counterexample');
  await expect(search.getByRole('status')).toContainText('1 action on 3 members', { timeout: 60_000 });
  const searchWorkers = async () => {
    const names = await Promise.all(page.workers().map((worker) => worker.evaluate(() => self.name).catch(() => '')));
    return names.filter((name) => name === 'search');
  };
  await expect.poll(searchWorkers).toEqual([]);

  await press('Open the counterexample');
  await expect(page.getByRole('region', { name: 'Unsafe: count-only-own-vote' })).toBeVisible();
  const facts = page.locator('[data-violation="electionSafety"] [data-fact]');
  await expect(facts).toHaveText([/n\d .*term 1/, /n\d .*term 1/]);
  await page.getByRole('button', { name: 'Compare with the rule restored' }).click();
  await expect(page.getByRole('dialog')).toContainText('With the rule: all invariants hold');
});
