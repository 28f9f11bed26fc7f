/**
 * A short lecture in one tab: what belongs to the first demo goes quiet, and Clear the screen leaves the data and the programs.
 *
 * @covers src/ui/regions/console
 * @covers src/ui/regions/stage/clients
 * @covers src/ui/regions/store
 * @covers src/ui/app/commands
 */
import { expect } from '@playwright/test';
import { expectAccessible } from './axe.ts';
import { test } from './fixtures.ts';
import { changeRows } from './headline.ts';
import { advanceBy, advanceUntilAnswered, openPage, SECOND, typeLine } from './helpers.ts';
import { chooseMenuItem, openSecondConsole, openView } from './navigation.ts';

test('nothing of the first demo is at full strength at the end of a lecture', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 });
  await openPage(page);
  await advanceUntilAnswered(page);
  const enter = async (line: string, seconds = 0.3) => {
    await typeLine(page, line);
    await page.evaluate(() => window.etcdscope?.whenIdle());
    await advanceBy(page, seconds * SECOND);
  };
  const lines = page.locator('[data-region="prompt"] [data-line]');
  const loudLines = lines.and(page.locator(':not([data-quiet])'));
  const cards = page.locator('[data-client-at][data-state]');
  const loudCards = cards.and(page.locator(':not([data-quiet])'));
  const lanes = page.locator('[data-lane]');
  const marks = page.locator('[data-chart] [data-emphasis]');

  await test.step('the first demo is a watch, and a put that times out', async () => {
    await openView(page, 'store');
    await enter('watch old/ --prefix');
    await openSecondConsole(page);
    await enter('put old/a 1');
    await expect(lanes).toHaveCount(1);
    await expect(loudLines.filter({ hasText: /^PUT$/ })).toHaveCount(1);
    await enter('fault isolate 5');
    await enter('put old/b 2 --endpoints=n5:2379 --command-timeout=1s', 3);
    await expect(loudLines.filter({ hasText: 'Error: context deadline' })).toHaveCount(1);
    await expect(loudCards.filter({ hasText: 'timed out' })).toHaveCount(1);
  });

  await test.step('a later demo has the screen to itself', async () => {
    await enter('fault heal', 20);
    await enter('put new 1');
    await enter('get new');
    await expect(loudLines).toHaveText([/get new/, 'new', '1']);
    await expect(loudCards).toHaveText([/get new/]);
    await expect(lanes).toHaveCount(0);
    await expect(marks).toHaveCount(1);
    await expect(lines.filter({ hasText: 'Error: context deadline' })).toHaveCount(1);
    await expect(page.locator('[data-kind="hint"][data-folded="true"]')).not.toHaveCount(0);
    await expectAccessible(page, { within: '[data-region="prompt"]', rules: ['color-contrast'] });
  });

  await test.step('Clear the screen keeps the watch and the list', async () => {
    await chooseMenuItem(page, 'view', 'clearScreen');
    await expect(lines).toHaveCount(0);
    await expect(page.getByText('Type an etcdctl command'), 'only the idle console invites typing').toHaveCount(1);
    await expect(marks).toHaveCount(0);
    await expect(cards).toHaveText([/watch/]);
    await enter('put old/c 3');
    await expect(loudLines.filter({ hasText: /^PUT$/ })).toHaveCount(1);
    await expect(lanes).toHaveCount(1);
    await openView(page, 'log');
    await expect(changeRows(page, 'result').filter({ hasText: 'new = 1' })).not.toHaveCount(0);
  });
});
