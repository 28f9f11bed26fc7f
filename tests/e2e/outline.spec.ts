/**
 * The page for a keyboard and a screen reader: its summary, skip links and headings, every Tab stop, and the switch for shortcuts.
 *
 * @covers src/ui/app/summary src/ui/components/outline src/ui/core/keyboard/singleKeyShortcuts.ts
 */
import { expect, type Page } from '@playwright/test';
import { ENGLISH } from '../../src/i18n/index.ts';
import { expectAccessible } from './axe.ts';
import { test } from './fixtures.ts';
import { advanceBy, inPage, openPage, openUnseeded, prompt, ready, runLine, SECOND } from './helpers.ts';
import {
  actionButton,
  chooseMenuItem,
  helpButton,
  menuButton,
  openConsole,
  openView,
  phoneTab,
  viewContent,
  viewTab,
} from './navigation.ts';
import { walkTabStops } from './tabStops.ts';

const { outline } = ENGLISH;
const { headings, skipTo, advice } = outline;
const summary = (page: Page) => page.getByRole('region', { name: outline.summary, exact: true });
const skipLinks = (page: Page) => summary(page).getByRole('link');

async function expectOutline(page: Page, names: readonly string[]): Promise<void> {
  await expect(page.getByRole('main')).toHaveCount(1);
  await expect(page.getByRole('heading', { level: 1 })).toHaveCount(1);
  for (const name of names) await expect(page.getByRole('heading', { level: 2, name, exact: true })).toHaveCount(1);
}

async function expectGoodTabStops(page: Page): Promise<void> {
  expect.soft(await walkTabStops(page)).toEqual([]);
}

test('the first visit begins with a summary and skip links, and a lesson has its own', async ({ page }) => {
  await openPage(page, { seed: 31, firstVisit: true });
  await expect(summary(page)).toContainText(outline.members(5));
  await expect(summary(page)).toContainText(advice.free);
  const { start } = ENGLISH.topbar.welcome;
  await expect(skipLinks(page)).toHaveText([start, skipTo.cluster, skipTo.quickActions, skipTo.log, skipTo.console]);
  const { topBar, cluster, quickActions, log, data, console, timeline } = headings;
  await expectOutline(page, [topBar, cluster, quickActions, log, data, ENGLISH.changes.title, console, timeline]);
  await expectGoodTabStops(page);
  await expectAccessible(page);

  await test.step('a skip link shows the heading of its region, and Tab continues from there', async () => {
    await skipLinks(page).getByText(skipTo.quickActions).press('Enter');
    const heading = page.getByRole('heading', { name: quickActions });
    await expect(heading).toBeFocused();
    expect((await heading.boundingBox())?.width).toBeGreaterThan(20);
    await page.keyboard.press('Tab');
    await expect(page.getByRole('toolbar', { name: quickActions }).getByRole('button').first()).toBeFocused();
  });

  await test.step('the introduction starts from the first link, and takes the focus', async () => {
    await skipLinks(page).first().press('Enter');
    await expect(summary(page)).toContainText(advice.lesson);
    await expect(page.locator('[data-action="nextInLesson"]')).toBeFocused();
    await expect(skipLinks(page).first()).toHaveText(skipTo.task);
    await expect(skipLinks(page).getByText(skipTo.console)).toHaveCount(0);
    await expectOutline(page, [headings.task, cluster]);
    await expectGoodTabStops(page);
  });
});

test('every Tab stop can be seen and heard, with a console and a partition, and in other views', async ({ page }) => {
  await openPage(page);
  await runLine(page, 'put color blue');
  await test.step('Esc leaves the console for its button, and Space still plays', async () => {
    await page.keyboard.press('Escape');
    await expect(page.getByRole('button', { name: ENGLISH.console.open })).toBeFocused();
    await page.keyboard.press('Space');
    expect(await inPage(page, (run) => run.state().playing)).toBe(true);
    await page.keyboard.press('Space');
  });
  await openConsole(page);
  await runLine(page, 'get color');
  await actionButton(page, 'split').click();
  await advanceBy(page, 3 * SECOND);
  await expectGoodTabStops(page);
  for (const view of ['store', 'sequence', 'timeline', 'events', 'rules'] as const) {
    await openView(page, view);
    await ready(page);
    expect(await viewContent(page, view).textContent(), 'an idle page has its answers').not.toContain(ENGLISH.panels.loading);
    if (view === 'events') await expectOutline(page, [headings.view, ENGLISH.workbench.tabs.events]);
    await expectGoodTabStops(page);
  }
});

test('a challenge and a drill have their own advice, and a drill hides the state', async ({ page }) => {
  await openUnseeded(page, './?lesson=L01');
  const tryIt = page.getByRole('button', { name: 'Try the challenge' });
  await expect(async () => {
    await page.keyboard.press('PageDown');
    await expect(tryIt).toBeVisible({ timeout: 100 });
  }).toPass({ intervals: [0] });
  await tryIt.click();
  await expect(summary(page)).toContainText(advice.challenge);
  await expectOutline(page, [headings.task, headings.cluster, headings.console]);
  await expectGoodTabStops(page);

  await openUnseeded(page, './?drill=oneWayPartition');
  await expect(summary(page)).toContainText(advice.drill);
  await expect(summary(page)).toContainText(outline.withheld);
  await expect(skipLinks(page)).toHaveText([skipTo.task, skipTo.console]);
  await expectOutline(page, [headings.task, headings.console]);
  await expectGoodTabStops(page);
});

test('a phone and an embed link only to the regions that they show', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await openPage(page, { firstVisit: true });
  await expectOutline(page, [headings.topBar, headings.quickActions, headings.cluster, headings.console, headings.playback]);
  await expectGoodTabStops(page);
  await phoneTab(page, 'Log').click();
  await expect(skipLinks(page)).toHaveText([ENGLISH.topbar.welcome.start]);
  await expectGoodTabStops(page);

  await openUnseeded(page, './?embed=stage,log');
  await expect(summary(page)).toContainText(advice.embed);
  await expect(skipLinks(page)).toHaveText([skipTo.cluster]);
  await expectOutline(page, [headings.cluster, headings.playback]);
  await expectGoodTabStops(page);
});

test('single-key shortcuts can be switched off, with all their hints', async ({ page }) => {
  const storedSettings = () => page.evaluate(() => localStorage.getItem('etcdscope.settings'));
  const hints = () =>
    page.evaluate(() => {
      const keys = [...document.querySelectorAll('kbd, [aria-keyshortcuts], [title]')].flatMap((element) => [
        element.matches('kbd') ? element.textContent : element.getAttribute('aria-keyshortcuts'),
        /\((.)\)$/.exec(element.getAttribute('title') ?? '')?.[1],
      ]);
      return keys.filter((key) => /^[!-~]$/.test(key ?? ''));
    });
  await openPage(page);
  expect(await hints()).toContain('/');
  await helpButton(page).click();
  await page.getByRole('checkbox', { name: ENGLISH.help.singleKeys }).uncheck();
  await expect(page.getByRole('dialog')).not.toContainText(ENGLISH.help.shortcuts.toggleStore);
  expect(await storedSettings()).toContain('"singleKeyShortcuts":false');

  await page.reload();
  await ready(page);
  for (const key of ['s', '/', '?']) await page.keyboard.press(key);
  await expect(viewTab(page, 'log')).toHaveAttribute('aria-pressed', 'true');
  await expect(prompt(page)).not.toBeFocused();
  await expect(summary(page)).not.toContainText(outline.consoleKey);
  await menuButton(page, 'view').click();
  await page.getByRole('menu').waitFor();
  expect(await hints()).toEqual([]);
  await page.keyboard.press('Escape');
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('option').first().waitFor();
  expect(await hints()).toEqual([]);
  await page.keyboard.press('Escape');

  await chooseMenuItem(page, 'view', 'singleKeyShortcuts');
  expect(await storedSettings()).not.toContain('singleKeyShortcuts');
  await expect.poll(hints).toContain('/');
});
