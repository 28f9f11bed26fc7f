/**
 * The Store with its details, and the panels: what they show, how they highlight each other, and their place on a phone.
 *
 * @covers src/ui/regions/panels
 * @covers src/ui/regions/store
 */
import { expect, type Page, type Route } from '@playwright/test';
import { ZERO_ID } from '../../src/base/index.ts';
import { defaultPut } from '../../src/console/program/defaultRequests.ts';
import { expectAccessible, expectAccessibleInBothThemes } from './axe.ts';
import { test } from './fixtures.ts';
import {
  ACTIVE_PANE,
  advanceBy,
  advanceUntilAnswered,
  inPage,
  leaderOf,
  logCell,
  openPage,
  prompt,
  runLine,
  SECOND,
  sessionTab,
  typeLine,
} from './helpers.ts';
import { openSecondConsole, openView, panel, panelButton, phoneTab, pressShortcut } from './navigation.ts';

const store = (page: Page) => page.locator('[data-region="store"]');
const bar = (page: Page, revision: number) => store(page).locator(`[data-bar="${revision}"]`);
const column = (page: Page, revision: number) => store(page).locator(`[data-highlighted="${revision}"]`);
const selectedVersion = (page: Page) => page.getByRole('region', { name: 'Selected version' });

test('a click on a bar of the Store leaves every bar where it is', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 });
  await openPage(page);
  await prompt(page).focus();
  for (const key of ['a', 'b']) await runLine(page, `put ${key} 1`);
  await openView(page, 'store');
  await expect(store(page).getByRole('row')).toHaveCount(4);
  const bars = store(page).locator('[data-bar]');
  const boxes = () => bars.evaluateAll((all) => all.map((each) => JSON.stringify(each.getBoundingClientRect())));
  await bars.nth(1).hover();
  const before = await boxes();
  await bars.nth(1).click();
  await expect(selectedVersion(page)).toBeVisible();
  // A resize would be observed in the next frame, and rendered in the one after it.
  await page.evaluate(async () => {
    for (let frames = 0; frames < 3; frames++) await new Promise(requestAnimationFrame);
  });
  expect(await boxes()).toEqual(before);
});

test('keys: every version, the store at earlier revisions, and one revision highlighted everywhere', async ({ page }) => {
  await openPage(page);
  await expect(page.locator('[data-region="panel"]')).toHaveCount(0);
  await prompt(page).focus();
  await runLine(page, 'put fruit apple');
  await runLine(page, 'del fruit');
  await runLine(page, 'put fruit pear');
  const versions = await inPage(page, async (run) => (await run.query('store', run.live(), 1, 'fruit')).keys[0]?.versions ?? []);
  const [apple = 0, deletion = 0, pear = 0] = versions.map((version) => version.modRevision);
  await openView(page, 'keys');
  const keys = panel(page, 'keys');
  await expect(keys).toBeFocused();
  await expect(store(page).getByRole('grid').getByRole('row', { name: 'fruit' }).locator('[data-bar]')).toHaveCount(3);
  await expect(bar(page, deletion)).toContainText('deleted');
  const row = keys.getByRole('row').filter({ hasText: 'fruit' });
  await expect(row).toContainText('pear');

  const ruler = store(page).getByRole('slider');
  await ruler.press('ArrowLeft');
  await expect(row).toContainText(`deleted at rev ${deletion}`);
  await ruler.press('ArrowLeft');
  await expect(row).toContainText('apple');
  await ruler.press('End');

  await bar(page, apple).click();
  await expect(bar(page, apple)).toHaveAttribute('aria-selected', 'true');
  await expect(selectedVersion(page)).toContainText('fruit = apple');
  await expect(selectedVersion(page).locator('dl > div')).toHaveText([
    `create_revision ${apple}`,
    `mod_revision ${apple}`,
    'version 1',
    'lease none',
  ]);
  await expectAccessible(page, { within: '[data-region="store"]' });
  const index = await inPage(page, (run, revision) => run.frame().revisions.get(revision) ?? 0, apple);
  await test.step('from the bar to its log entry and back, by keyboard', async () => {
    await page.mouse.move(2, 2);
    await page.getByRole('button', { name: `Raft index ${index}` }).press('Enter');
    await expect(logCell(page, 1, index)).toBeFocused();
    await expect(logCell(page, 1, index)).toHaveAttribute('aria-selected', 'true');
    await expect(page.locator('td[data-related][data-kind="put"]')).toHaveCount(5);
    await page.getByRole('button', { name: `Back to revision ${apple}` }).press('Enter');
    await expect(store(page).getByRole('grid')).toBeFocused();
    await expect(bar(page, apple)).toHaveAttribute('aria-selected', 'true');
    await page.keyboard.press('ArrowRight');
    await expect(selectedVersion(page)).toContainText(`fruit deleted at revision ${deletion}`);
  });
  await test.step('from any entry to its bar, through the inspector', async () => {
    await openView(page, 'log');
    await logCell(page, 2, index).click();
    await page.getByRole('button', { name: `${apple} (show in the Store)` }).click();
    await expect(store(page).getByRole('grid')).toBeFocused();
    await expect(bar(page, apple)).toHaveAttribute('aria-selected', 'true');
    await page.getByRole('button', { name: 'Close Inspector' }).click();
    await page.mouse.move(2, 2);
  });
  await expect(page.getByRole('log').locator('[data-related]').first()).toContainText('put fruit apple');
  // Hovering over a console line highlights its revision.
  await page.getByRole('log').getByText('put fruit pear').hover();
  await expect(column(page, pear)).toBeVisible();

  await test.step('many keys are listed in parts, and an old entry is scrolled into view', async () => {
    await inPage(
      page,
      (run, requests) => {
        for (const [at, request] of requests.entries()) {
          run.act({
            type: 'call',
            client: 2,
            call: 1000 + at,
            endpoints: [1],
            request,
            timeout: undefined,
            requireLeader: false,
            text: '',
          });
        }
      },
      Array.from({ length: 60 }, (_, at) => defaultPut(`a${at}`, 'x', ZERO_ID)),
    );
    await advanceBy(page, SECOND);
    const rows = keys.locator('tr[data-key]');
    await expect(rows).toHaveCount(50);
    await keys.getByRole('button', { name: 'Show more' }).click();
    await expect(row).toBeAttached();
    await keys.getByRole('searchbox').fill('fr');
    await expect(rows).toHaveCount(1);
    await row.getByRole('button', { name: 'fruit', exact: true }).click();
    await expect(row).toHaveAttribute('data-followed');
    await row.getByRole('button', { name: `Select revision ${pear}` }).click();
    await expect(bar(page, pear)).toHaveAttribute('aria-selected', 'true');
    await page.getByRole('button', { name: `Raft index ${index + 2}` }).click();
    await expect(logCell(page, 1, index + 2)).toBeFocused();
    await expect(logCell(page, 1, index + 2)).toContainText('pear');
    await page.getByRole('button', { name: `Back to revision ${pear}` }).click();
    await expect(bar(page, pear)).toHaveAttribute('aria-selected', 'true');
  });

  await pressShortcut(page, 'Escape'); // the selection
  await expect(selectedVersion(page)).toHaveCount(0);
  await pressShortcut(page, 'Escape'); // the details
  await expect(keys).toHaveCount(0);
});

test('a command, its log entry, its revision and its watch event are highlighted together', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await openPage(page);
  await advanceUntilAnswered(page);
  // The first session watches, the second writes.
  await prompt(page).focus();
  await typeLine(page, 'watch fruit');
  await advanceBy(page, SECOND / 10);
  await openSecondConsole(page);
  await expect(prompt(page)).toBeFocused();
  await runLine(page, 'put fruit apple');
  await runLine(page, 'put stone flint');
  await runLine(page, 'put fruit pear');
  await advanceBy(page, SECOND / 10);
  const [apple = 0, pear = 0] = await inPage(page, async (run) =>
    ((await run.query('store', run.live(), 1, 'fruit')).keys[0]?.versions ?? []).map((version) => version.modRevision),
  );
  const index = await inPage(page, (run, revision) => run.frame().revisions.get(revision) ?? 0, apple);
  await openView(page, 'watches');

  const lines = page.locator(ACTIVE_PANE).getByRole('log').locator('[data-line]');
  const event = lines.and(page.locator(`[data-revision="${apple}"]`)).first();
  const command = lines.filter({ hasText: 'put fruit apple' });
  const cell = page.locator(`td[data-member="1"][data-index="${index}"]`);
  const watchItem = panel(page, 'watches').locator('li[data-call]');
  const asRow = panel(page, 'keys').locator(`tr[data-key="fruit"]`);

  const expectHighlighted = async (client: 1 | 2, region: 'log' | 'store' = 'store') => {
    if (region === 'log') await expect(cell).toHaveAttribute('data-related', 'true');
    else {
      await expect(column(page, apple)).toBeVisible();
      await expect(column(page, pear)).toHaveCount(0);
      await expect(watchItem).toHaveAttribute('data-related', 'true');
    }
    if (client === 1) await expect(lines.and(page.locator('[data-related]'))).toHaveText(['PUT', 'fruit', 'apple']);
    else await expect(lines.and(page.locator('[data-related]'))).toHaveText([/put fruit apple$/, 'OK']);
  };
  const moveAway = async () => {
    await page.mouse.move(2, 2);
    await expect(page.locator('td[data-related], [data-region="store"] [data-highlighted]')).toHaveCount(0);
  };

  await test.step('by hovering over any of them', async () => {
    for (const region of ['log', 'store'] as const) {
      await openView(page, region);
      for (const [client, item] of [
        [2, command],
        [2, region === 'log' ? cell : bar(page, apple)],
        [1, event],
      ] as const) {
        await sessionTab(page, client).click();
        await item.hover();
        await expectHighlighted(client, region);
        await moveAway();
      }
    }
  });

  await test.step('a selection stays until Esc', async () => {
    await event.click();
    await page.mouse.move(2, 2);
    await expectHighlighted(1);
    await event.evaluate(
      (line) => line.closest('[role="log"]') instanceof HTMLElement && line.closest<HTMLElement>('[role="log"]')?.focus(),
    );
    await page.keyboard.press('Escape');
    await expect(page.locator('td[data-related], [data-region="store"] [data-highlighted]')).toHaveCount(0);
    await expect(lines.first()).toBeVisible(); // the console is still open
  });

  await test.step('by keyboard', async () => {
    await prompt(page).press('Shift+Tab');
    for (let up = 0; up < 6; up++) await page.keyboard.press('ArrowUp');
    await expectHighlighted(1);
    await page.keyboard.press('Enter');
    await page.locator(ACTIVE_PANE).getByRole('log').blur();
    await expectHighlighted(1);
    await pressShortcut(page, 'Escape');
    await expect(page.locator('td[data-related], [data-region="store"] [data-highlighted]')).toHaveCount(0);
    // The watch's position is the store's latest revision.
    const position = watchItem.getByRole('button', { name: `Select revision ${pear}` });
    await position.hover();
    await expect(column(page, pear)).toBeVisible();
    await position.press('Enter');
    await expect(bar(page, pear)).toHaveAttribute('aria-selected', 'true');
    await openView(page, 'keys');
    await expect(asRow).toHaveAttribute('data-related', 'selected');
    await expect(lines.and(page.locator('[data-related]'))).toHaveText(['PUT', 'fruit', 'pear']);
  });
});

test('the server log keeps its member while there is no leader, and while the user reads earlier lines', async ({ page }) => {
  await openPage(page);
  const beforeCrash = await inPage(page, (run) => run.live());
  const { leader } = await leaderOf(page);
  await openView(page, 'memberLog');
  const log = panel(page, 'memberLog');
  const shownMember = log.locator('[data-member]');
  await expect(log.getByRole('listitem').last()).toBeInViewport();
  await inPage(page, (run, member) => void run.act({ type: 'crash', member }), leader);
  await advanceBy(page, SECOND / 10);
  await expect(shownMember).toHaveText(`n${leader}down`);

  await log.getByRole('list').hover();
  await page.mouse.wheel(0, -100_000);
  await expect(log.getByRole('listitem').first()).toBeInViewport();
  await advanceBy(page, 5 * SECOND);
  const { leader: successor } = await leaderOf(page);
  await expect(shownMember).toHaveText(`n${leader}down`);

  await page.mouse.wheel(0, 100_000);
  await expect(shownMember).toHaveAttribute('data-member', String(successor));

  await test.step('debug lines of Raft and the server are shown on request', async () => {
    await log.getByRole('button', { name: 'Member to inspect' }).click();
    await page.getByRole('menuitemradio', { name: 'Current leader' }).click();
    await expect(log.getByRole('listitem').filter({ hasText: 'became leader' }).first()).toBeAttached();
    await expect(log.locator('[data-level="debug"]')).toHaveCount(0);
    await log.getByRole('button', { name: 'Minimum level' }).click();
    await page.getByRole('menuitemradio', { name: 'debug' }).click();
    const debug = log.locator('[data-level="debug"]');
    await expect(debug.filter({ hasText: 'applyEntryNormal' }).first()).toBeAttached();
    await expect(debug.filter({ hasText: 'because it is unreachable' }).first()).toBeAttached();
  });

  await test.step('a stopped member has no store to show, but its earlier state is available', async () => {
    await openView(page, 'keys');
    const keys = panel(page, 'keys');
    await page.locator('[data-menu="storeMember"] > button').click();
    await page.getByRole('menuitemradio', { name: `n${leader}, down` }).click();
    await expect(keys.locator('[data-empty]')).toContainText(`n${leader} is down`);
    await openView(page, 'memberLog');
    await log.getByRole('button', { name: 'Minimum level' }).click();
    await page.getByRole('menuitemradio', { name: 'info' }).click();
    await log.getByRole('button', { name: 'Member to inspect' }).click();
    await page.getByRole('menuitemradio', { name: `n${leader}, down` }).click();
    await expect(log.getByRole('listitem').filter({ hasText: 'became leader' }).first()).toBeAttached();
    await inPage(page, (run, time) => run.seek(time - 1_000), beforeCrash);
    await expect(keys.locator('[data-key="color"]')).toBeVisible();
  });
});

test('each panel is accessible; watches and leases show their state, with and without a leader', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 900 });
  await openPage(page);
  await prompt(page).focus();
  await runLine(page, 'lease grant 60');
  await typeLine(page, 'watch color');
  await advanceBy(page, SECOND);
  for (const id of ['keys', 'watches', 'leases', 'invariants', 'memberLog'] as const) {
    await openView(page, id);
    await expect(panel(page, id)).toBeVisible();
    await expectAccessibleInBothThemes(page, `[data-details="${id}"], [data-region="panel"]`);
  }
  // The rest of the page is the same beside each panel.
  await expectAccessible(page);
  await openView(page, 'watches');
  const watches = panel(page, 'watches');
  await expect(watches.locator('li[data-state="synced"]')).toContainText('color');
  await openView(page, 'leases');
  const lease = panel(page, 'leases').locator('li[data-lease]');
  await expect(lease).toHaveAttribute('data-clock', 'running');
  await expect(lease).toContainText(/5[89] of 60 s/);
  // Without a leader, leases do not count down.
  await inPage(page, (run) => {
    for (const member of [1, 2, 3, 4]) run.act({ type: 'crash', member });
  });
  await advanceBy(page, 4 * SECOND);
  await expect(lease).toHaveAttribute('data-clock', 'paused');
  await openView(page, 'watches');
  await expect(watches.locator('li[data-state="reconnecting"]')).toContainText('Disconnected');
  await expect(watches.locator('[data-empty]')).toHaveCount(0);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });
  test('the Store and the invariants have their own tabs, and the other panels share one', async ({ page }) => {
    await openPage(page);
    await phoneTab(page, 'Store').tap();
    await panelButton(page, 'keys').tap();
    await expect(panel(page, 'keys').locator('[data-key="color"]')).toBeVisible();
    await expectAccessible(page);
    for (const id of ['leases', 'watches'] as const) {
      await panelButton(page, id).tap();
      await expect(panel(page, id)).toBeVisible();
      await expectAccessible(page, { within: '[data-details]' });
    }
    await test.step('a bar leads to the log’s tab and back', async () => {
      await bar(page, 2).tap();
      await page.getByRole('button', { name: 'Raft index' }).tap();
      await page.getByRole('button', { name: 'Back to revision 2' }).tap();
      await expect(selectedVersion(page)).toContainText('mod_revision 2');
    });
    await test.step('the buttons keep their size while a panel loads', async () => {
      const requested = new Promise<Route>((resolve) => void page.route('**/inspector-*.js', resolve, { times: 1 }));
      await phoneTab(page, 'Inspect').tap();
      const chunk = await requested;
      const whileLoading = await panelButton(page, 'memberLog').boundingBox();
      await chunk.continue();
      await expect(panel(page, 'inspector')).toBeVisible();
      expect((await panelButton(page, 'memberLog').boundingBox())?.height).toBe(whileLoading?.height);
    });
    await panelButton(page, 'memberLog').tap();
    await expect(panel(page, 'memberLog')).toBeVisible();
    await expectAccessible(page);
    await phoneTab(page, 'Invariants').tap();
    await expect(panel(page, 'invariants').locator('[data-holds="true"]')).toHaveCount(10);
  });
});
