/**
 * Another tab with a different release holds or upgrades the databases. `released.spec.ts` opens the data of released versions.
 *
 * @covers src/ui/persistence
 */
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { inPage, ready, storedKeys } from './helpers.ts';

const versions = (page: Page) =>
  page.evaluate(async () => Object.fromEntries((await indexedDB.databases()).map(({ name, version }) => [name, version])));

test('a blocked upgrade is explained and resumes; a tab that is locked out keeps its changes', async ({ page, context }) => {
  const older = await context.newPage();
  await older.goto('./run-1.schema.json'); // the same origin, without the app
  await older.evaluate(async () => {
    const opening = indexedDB.open('etcdscope', 2);
    opening.addEventListener('upgradeneeded', () => {
      opening.result.createObjectStore('places', { keyPath: 'tab' }).createIndex('savedAt', 'savedAt');
      for (const name of ['scenarios', 'journals', 'sessions', 'checkpoints']) opening.result.createObjectStore(name);
    });
    await new Promise((resolve) => opening.addEventListener('success', resolve));
    Object.assign(window, { held: opening.result }); // it ignores `versionchange`, as a frozen tab does
  });
  await page.goto('./');
  await ready(page);
  const banner = page.getByRole('alert').filter({ hasText: 'Autosave' });
  await expect(banner).toContainText('Reload or close that tab', { timeout: 20_000 });
  await older.close();
  await expect(banner).toBeHidden({ timeout: 20_000 });
  await expect.poll(() => storedKeys(page, 'etcdscope', 'places')).toHaveLength(1);
  await expect.poll(() => versions(page)).toMatchObject({ etcdscope: 5, 'etcdscope.branches': 3 });

  // From here on, this page's version is too low, as after an upgrade by a later release.
  await page.evaluate(() => {
    const open = indexedDB.open.bind(indexedDB);
    indexedDB.open = (name) => open(name, 1);
    IDBDatabase.prototype.transaction = () => {
      throw new DOMException('the connection is closed', 'InvalidStateError');
    };
  });
  await inPage(page, async (run) => {
    run.act({ type: 'disk', member: 2, syncTime: 'stall' });
    await run.advanceTo(run.live() + 100_000);
  });
  await expect(banner).toContainText('Reload this tab', { timeout: 20_000 });
  page.on('dialog', (dialog) => void dialog.accept());
  await page.reload();
  await ready(page);
  await expect.poll(() => inPage(page, (run) => run.journal().map(({ action }) => action.type))).toContain('disk');
});
