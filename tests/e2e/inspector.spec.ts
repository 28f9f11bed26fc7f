/**
 * The inspector answers six common questions, each in a few clicks and by keyboard. They are asked along one run.
 *
 * @covers src/ui/regions/panels/inspector
 */
import { expect, type Locator, type Page } from '@playwright/test';
import { expectAccessible } from './axe.ts';
import { test, whileVisible } from './fixtures.ts';
import {
  ACTIVE_PANE,
  advanceBy,
  advanceUntil,
  advanceUntilAnswered,
  allAgree,
  inPage,
  logCell,
  openPage,
  stageMember,
  typeLine,
} from './helpers.ts';
import { actionButton, chooseMenuItem, pressShortcut, putHereButton, tabTo, viewControls } from './navigation.ts';

test.use({ viewport: { width: 1366, height: 657 } });

interface Question {
  readonly clicks: readonly [Locator, Locator?, Locator?, Locator?];
  readonly byKeyboard: () => Promise<void>;
  readonly expectAnswer: () => Promise<void>;
}

/** Asks by keyboard and then by pointer, each time with the inspector closed and nothing selected. */
async function ask(page: Page, title: string, { clicks, byKeyboard, expectAnswer }: Question): Promise<void> {
  const byPointer = async () => {
    for (const target of clicks) await target?.click();
  };
  await test.step(title, async () => {
    for (const open of [byKeyboard, byPointer]) {
      await open();
      await expectAnswer();
      await page.locator('section[data-panel="inspector"]').getByRole('button', { name: 'Overview' }).click();
      await page.keyboard.press('Escape');
      await page.keyboard.press('l');
    }
  });
}

async function press(page: Page, target: Locator): Promise<void> {
  await tabTo(page, target);
  await page.keyboard.press('Enter');
}

test('six questions, by pointer and by keyboard', async ({ page }) => {
  // With this seed, n3 leads term 2.
  await openPage(page, { seed: 7 });
  await advanceUntilAnswered(page);
  const inspector = page.locator('section[data-panel="inspector"]');
  const button = (name: string | RegExp) => inspector.getByRole('button', { name });
  const fromOverview = async (...targets: readonly Locator[]) => {
    await pressShortcut(page, 'i');
    for (const target of targets) await press(page, target);
  };
  const leader = stageMember(page, 3).getByText('n3', { exact: true });
  const scrollback = page.locator(ACTIVE_PANE).getByRole('log');

  for (const line of ['txn', 'version("stock") > "0"', '', 'put stock 4', '', 'put refused yes', '']) await typeLine(page, line);
  await advanceUntilAnswered(page);
  await expect(scrollback).toContainText('FAILURE');
  await ask(page, 'which branch did this txn take?', {
    clicks: [scrollback.getByRole('button', { name: /txn$/ })],
    async byKeyboard() {
      await tabTo(page, scrollback, 'Shift+Tab');
      await page.keyboard.press('ArrowUp');
      await page.keyboard.press('Enter');
    },
    async expectAnswer() {
      await expect(inspector.locator('[data-branch="else"]')).toBeInViewport();
      await expect(inspector.locator('[data-holds="false"]')).toContainText('version("stock") > "0"');
      await expect(inspector.locator('[data-taken="true"]')).toContainText('put refused yes');
      // The console stays open, below the inspector.
      const box = await inspector.boundingBox();
      const output = await scrollback.boundingBox();
      if (box === null || output === null) throw new Error('the inspector or the console has no box');
      expect(box.y + box.height).toBeLessThan(output.y);
      expect(box.height).toBeGreaterThan(300);
    },
  });

  await advanceUntil(page, allAgree);
  const last = await inPage(page, (run) => run.frame().highestCommitIndex);
  await typeLine(page, 'put size large');
  await advanceUntil(page, (run) => run.frame().flights.some(({ kind, count }) => kind === 'append' && count === 1), {
    stride: 2_000,
  });
  await inPage(page, (run) => {
    const append = run.frame().flights.find(({ kind, to }) => kind === 'append' && to === 5);
    return append && run.advanceTo(Math.round((append.sentAt + append.arrivesAt) / 2));
  });
  await ask(page, 'what is in this message?', {
    clicks: [page.locator('[data-link="3-5"]')],
    byKeyboard: () => fromOverview(button(/^n3 → n5 · AppendEntries/)),
    async expectAnswer() {
      await expect(inspector.getByRole('heading', { name: 'AppendEntries' })).toBeVisible();
      await expect(inspector.getByText('leaderCommit')).toBeInViewport();
      await press(page, button('etcd’s fields'));
      await expect(inspector.locator('[data-field="index"]')).toContainText(`prevLogIndexindex${last}`);
      await expect(inspector.locator('[data-field="entries"]')).toContainText('put size large');
      await expect(inspector.locator('[data-field="commit"]')).toBeInViewport();
    },
  });

  await advanceUntilAnswered(page);
  await advanceUntil(page, allAgree);
  await inPage(page, (run) => {
    const links = [2, 3].flatMap((a) => [1, 4, 5].flatMap((b) => [[a, b] as const, [b, a] as const]));
    run.act({ type: 'cut', cause: 'wall:1', wall: { x1: 0.6, y1: 0, x2: 0.4, y2: 1 }, links });
  });
  await leader.click();
  await putHereButton(page).click();
  await advanceBy(page, 500_000);
  const stuck = last + 2;
  await ask(page, 'why is this put waiting?', {
    clicks: [
      page
        .locator(ACTIVE_PANE)
        .getByRole('button', { name: /^Why\? put/ })
        .last(),
    ],
    byKeyboard: () => fromOverview(button(/^put /), button(/^Why /)),
    async expectAnswer() {
      await expect(inspector.getByRole('heading', { name: /^Why .* waiting/ })).toBeVisible();
      await expect(inspector.getByRole('row', { name: 'on disk' })).toHaveText([/^n3/, /^n2/]);
      await expect(inspector.getByRole('row').last()).toBeInViewport();
    },
  });

  await ask(page, 'what are nextIndex and matchIndex?', {
    clicks: [leader, page.getByRole('menuitem', { name: 'Inspect n3' })],
    byKeyboard: () => fromOverview(button(/^n3\b(?! →)/).first()),
    async expectAnswer() {
      const row = (peer: number) => inspector.locator(`[data-peer="${peer}"] td`);
      await expect(row(2)).toHaveText([`${stuck + 1}`, `${stuck}`, 'every entry']);
      await expect(row(5)).toHaveText([`${stuck + 1}`, `${stuck - 1}`, 'all but 1 entry']);
      await expect(row(1).first()).toBeInViewport();
    },
  });

  await advanceUntil(page, (run) => run.frame().members.some(({ role, term }) => role === 'leader' && term === 3));
  await actionButton(page, 'heal').click();
  await advanceUntil(page, allAgree);
  const overwritten = button(/term 2.*put/i);
  await ask(page, 'why was this entry overwritten?', {
    clicks: [logCell(page, 3, stuck), overwritten, button(/^Why .* discarded/)],
    async byKeyboard() {
      await tabTo(page, page.locator('[role="grid"] td[tabindex="0"]'));
      await page.keyboard.press('End');
      await page.keyboard.press('Enter');
      await press(page, overwritten);
      await press(page, button(/^Why .* discarded/));
    },
    async expectAnswer() {
      await expect(inspector.getByRole('heading', { name: /^Why .* discarded/ })).toBeVisible();
      await expect(inspector.getByText(/term 3/).first()).toBeInViewport();
    },
  });

  // Term 2 is long over.
  const election = button('Why did n3 win term 2?');
  await ask(page, 'why did n3 win and not n2?', {
    clicks: [...viewControls(page, 'inspector'), election],
    byKeyboard: () => fromOverview(election),
    async expectAnswer() {
      await expect(inspector.getByRole('row', { name: /^n2 .* after n\d/ })).toBeInViewport();
      await button('All causes').click();
      await button('Why did n3 win term 2 and not n2?').click();
      await expect(inspector.getByText(/n3 timed out before n2.*n2’s timer/)).toBeInViewport();
    },
  });

  await test.step('Why? beside the headline keeps its answer during a rewind, and Back returns from a cause', async () => {
    const now = await inPage(page, (run) => run.playhead());
    await page.getByTitle('Explain this in the inspector').click();
    const question = inspector.getByRole('heading', { name: /^Why was .* discarded\?/ });
    await expect(question).toBeVisible();
    await whileVisible(page, () => expectAccessible(page));
    const events = inspector.getByTitle('Go to this moment');
    const evidence = await events.allTextContents();
    expect(evidence).toHaveLength(5);
    await events.first().click();
    await expect(events.first()).toHaveAttribute('aria-current', 'time');
    expect(await inPage(page, (run) => run.playhead())).toBeLessThan(now);
    await button('All causes').click();
    await expect(inspector.getByTitle('Go to this cause').first()).toBeVisible();
    await expect(events).toHaveText(evidence);
    await button(/^as of/).click();
    await inspector.getByTitle('Go to this cause').first().click();
    expect(await inPage(page, (run) => run.playhead())).toBeLessThan(now);
    await button('Back').click();
    await expect(question).toBeVisible();
    expect(await inPage(page, (run) => run.playhead())).toBe(now);
  });

  await test.step('in presentation mode the answer is fitted below the log, and Esc closes it and returns to live', async () => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await chooseMenuItem(page, 'view', 'presentationMode');
    const unusedHeight = () =>
      inspector
        .locator('[data-inspector-view]')
        .evaluate((view) => view.clientHeight - (view.firstElementChild?.clientHeight ?? 0));
    await expect(inspector).toHaveAttribute('data-fits-content');
    await expect.poll(unusedHeight).toBeLessThanOrEqual(1);
    await expect(page.locator('[data-region="log"]')).toBeInViewport({ ratio: 1 });
    await inspector.getByTitle('Go to this moment').first().click();
    await pressShortcut(page, 'Escape');
    await expect(inspector).toBeHidden();
    expect(await inPage(page, (run) => run.state().atLive)).toBe(true);
  });
});
