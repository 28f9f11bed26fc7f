/**
 * Two consoles side by side: a watch beside its writer during a partition, on a laptop.
 *
 * @covers src/ui/regions/console
 */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import {
  advanceBy,
  advanceUntilAnswered,
  inPage,
  leaderOf,
  openPage,
  openUnseeded,
  prompt,
  ready,
  runLine,
  SECOND,
  sessionTab,
  typeLine,
} from './helpers.ts';
import {
  actionButton,
  chooseEndpoint,
  chooseMenuItem,
  closeConsole,
  newSessionButton,
  openConsole,
  openFromCatalog,
  openSideConsoles,
  splitConsole,
} from './navigation.ts';

test.use({ viewport: { width: 1366, height: 657 } });

test('a watch on an isolated member stays beside its writer, catches up after healing, and survives a reload', async ({ page }) => {
  await openUnseeded(page);
  await advanceUntilAnswered(page);
  const { leader } = await leaderOf(page);
  const isolated = leader === 1 ? 3 : 1;
  const left = page.locator('[data-pane="left"]');
  const right = page.locator('[data-pane="right"]');

  await chooseEndpoint(page, `n${isolated}`);
  await typeLine(page, 'watch color');
  await advanceBy(page, SECOND / 5);
  await inPage(
    page,
    (run, member) => {
      const all = [1, 2, 3, 4, 5];
      const links = all
        .flatMap((a) => all.map((b): [number, number] => [a, b]))
        .filter(([a, b]) => (a === member) !== (b === member));
      run.act({ type: 'cut', cause: 'wall:1', links, wall: { x1: 0.3, y1: 0, x2: 0.4, y2: 1 } });
    },
    isolated,
  );
  await advanceBy(page, SECOND / 5);

  await page.getByRole('button', { name: 'Open a second console' }).click();
  await expect(right.getByRole('textbox', { name: 'etcdctl, n2' })).toBeFocused();
  expect(await runLine(page, 'put color gold')).toEqual(['OK']);
  await expect(right.getByText('OK', { exact: true })).toBeInViewport({ ratio: 1 });
  await expect(left.getByRole('log')).not.toContainText('gold');

  await actionButton(page, 'heal').click();
  await advanceBy(page, SECOND);
  await expect(left.getByText('gold', { exact: true })).toBeInViewport({ ratio: 1 });

  await right.getByRole('textbox').press('Control+\\');
  await expect(left.getByRole('textbox')).toBeFocused();

  await page.reload();
  await ready(page);
  await expect(left).toHaveAttribute('data-active');
  await expect(left.getByRole('log')).toContainText('gold');
  await chooseMenuItem(page, 'moreConsole', 'split');
  await expect(page.getByRole('log')).toHaveCount(1);
  await expect(page.getByRole('log')).toContainText('watch color');

  await test.step('the second console does not offer a second console', async () => {
    await page.getByRole('tab', { name: /n2/ }).click();
    await typeLine(page, 'watch other');
    await advanceBy(page, SECOND);
    await expect(page.locator('[data-region="prompt"]')).toHaveAttribute('data-busy');
    await expect(page.getByRole('button', { name: 'Open a second console' })).toHaveCount(0);
  });
});

test('three consoles in one of two panes leave each tab and + in view', async ({ page }) => {
  await openPage(page);
  await typeLine(page, 'watch k');
  await splitConsole(page);
  for (const line of ['watch k', 'watch k --prefix']) {
    await typeLine(page, line);
    await newSessionButton(page).click();
  }
  await typeLine(page, 'put k v');
  await advanceBy(page, SECOND);
  for (const client of [2, 3, 4]) await expect(sessionTab(page, client)).toBeInViewport({ ratio: 0.98 });
  for (const client of [2, 3]) await expect(sessionTab(page, client).getByText('watch')).toBeVisible();
  for (let more = 0; more < 3; more++) {
    await expect(newSessionButton(page)).toBeInViewport({ ratio: 0.98 });
    await newSessionButton(page).click();
  }
  await expect(sessionTab(page, 6), 'a mouse can reach the tab before the active one').toBeInViewport({ ratio: 0.4 });
});

test('a high window opens the console, and a watch that is left stays in view where there is room', async ({ page }) => {
  const logs = page.getByRole('log');
  const reload = async () => {
    await page.reload();
    await ready(page);
    await expect(prompt(page)).toBeVisible();
  };
  await page.setViewportSize({ width: 1920, height: 945 });
  await openUnseeded(page);
  await expect(logs).toBeVisible();
  await reload();
  await expect(logs).toBeVisible();
  await expect(prompt(page)).not.toBeFocused();
  await expect(page.getByText('/ to type')).toBeVisible();

  await test.step('once closed, it stays closed until a click', async () => {
    await closeConsole(page);
    await reload();
    await expect(logs).toBeHidden();
    await page.getByText('/ to type').click();
    await expect(prompt(page)).toBeFocused();
  });

  await test.step('a narrow console shows the newest event', async () => {
    await page.setViewportSize({ width: 760, height: 600 });
    await advanceUntilAnswered(page);
    await newSessionButton(page).click();
    await typeLine(page, 'watch /cron/ --prefix');
    await advanceBy(page, SECOND / 5);
    await sessionTab(page, 1).click();
    await runLine(page, 'put /cron/a 1');
    await advanceBy(page, SECOND / 5);
    await expect(page.locator('[data-hidden-output]')).toContainText('PUT /cron/a 1');
    await expect(logs).toHaveCount(1);
  });

  await test.step('a wide one splits', async () => {
    await page.setViewportSize({ width: 1366, height: 657 });
    await sessionTab(page, 2).click();
    await sessionTab(page, 1).click();
    await expect(page.locator('[data-pane="left"] input')).toBeFocused();
    await expect(page.locator('[data-pane="right"]').getByRole('log')).toContainText('/cron/a');
  });
});

test('a button reaches another member although ETCDCTL_ENDPOINTS names one that is down', async ({ page }) => {
  await openUnseeded(page);
  await advanceUntilAnswered(page);
  await typeLine(page, 'export ETCDCTL_ENDPOINTS=n1:2379');
  await typeLine(page, 'fault crash 1');
  await advanceBy(page, 5 * SECOND);
  await actionButton(page, 'put').click();
  await advanceBy(page, SECOND);
  await expect(page.getByRole('log')).toContainText(/ETCDCTL_ENDPOINTS=n[2-5]:2379 etcdctl put .*OK/s);
});

test('with two consoles, a failed command shows its whole hint', async ({ page }) => {
  // In a lower window the consoles give lines to the list of changes.
  await page.setViewportSize({ width: 1366, height: 780 });
  await openUnseeded(page);
  await advanceUntilAnswered(page);
  await actionButton(page, 'split').click();
  await advanceBy(page, SECOND / 5);
  await openSideConsoles(page);
  await typeLine(page, 'put color blue');
  await advanceBy(page, 6 * SECOND);
  const log = page.locator('[data-pane="left"]').getByRole('log');
  const hint = log.locator('[data-kind="hint"]');
  await expect(hint).toBeInViewport({ ratio: 1 });
  await expect(log.locator('[data-kind="stderr"]').last()).toBeInViewport({ ratio: 0.9 });

  await test.step('beside a cluster without a log, they fit the window', async () => {
    await page.setViewportSize({ width: 820, height: 1180 });
    await openFromCatalog(page, 'L01');
    await page.getByRole('button', { name: 'Try it yourself' }).click();
    await page.getByRole('button', { name: 'Back to the lesson' }).waitFor();
    await ready(page);
    await page.keyboard.press('/');
    await chooseMenuItem(page, 'moreConsole', 'split');
    await expect(page.getByRole('main')).toHaveAttribute('data-column', 'console');
    await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(820);
  });

  await test.step('beside the lesson editor, the column of a single console keeps its minimum width', async () => {
    await chooseMenuItem(page, 'moreConsole', 'split');
    await chooseMenuItem(page, 'teach', 'writeLesson');
    await page.getByRole('button', { name: 'Start with an example' }).waitFor();
    await expect(page.locator('[data-grid]')).toHaveCSS('grid-template-columns', '0px 213px 320px 0px');
  });
});

test('crowded tabs keep their client’s number, and a phone shows three of them', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await openPage(page);
  await typeLine(page, 'watch a');
  await advanceBy(page, SECOND / 10);
  await inPage(page, (run) =>
    run.act({ type: 'cut', cause: 'hand', links: [1, 2, 3, 5].flatMap((other) => [[4, other] as const, [other, 4] as const]) }),
  );
  await advanceBy(page, SECOND / 10);
  await openConsole(page);
  await openSideConsoles(page);
  for (const client of [1, 2, 3]) {
    await expect(sessionTab(page, client)).toHaveAccessibleName(new RegExp(`^#${client} n\\d`));
    await expect(sessionTab(page, client)).toBeInViewport({ ratio: 0.98 });
  }
});
