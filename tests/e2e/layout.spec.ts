/**
 * Nothing overlaps, is clipped or is too small to read, and the ring keeps its room, at common window sizes and whatever is open.
 * Tests resize one page rather than load another. The project `fallback font` repeats those that are not tagged @bundled-fonts.
 *
 * @covers src/ui/components/styles
 * @covers src/ui/app/layouts
 * @covers src/ui/core/arrangement
 * @covers src/ui/regions/stage
 * @covers src/ui/regions/changes
 * @covers src/ui/regions/log
 */
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { largeLine, nowRow } from './headline.ts';
import {
  advanceBy,
  advanceUntil,
  boxOf,
  closeToast,
  inPage,
  leaderOf,
  openPage,
  pause,
  pauseWhenReady,
  prompt,
  ready,
  runLine,
  setInitialSettings,
  typeLine,
} from './helpers.ts';
import {
  coveredControls,
  coveredMenuItems,
  expectLayout,
  expectSpaceForRing,
  expectUnscrolled,
  lineCountOf,
  MIN_PRESENTATION_FONT_SIZE,
  recordCanvasFonts,
} from './layoutChecks.ts';
import { serveReleasedLesson } from './lessonFixtures.ts';
import {
  actionBar,
  actionButton,
  branchList,
  chooseClusterSize,
  chooseMenuItem,
  closeConsole,
  divider,
  dragDivider,
  maximizeButton,
  menuButton,
  menuItem,
  openConsole,
  openFromCatalog,
  openSideConsoles,
  openTutorialRow,
  openView,
  pressShortcut,
  splitConsole,
  switchLanguage,
  timeline,
  toasts,
  undoButton,
  viewTab,
} from './navigation.ts';

/** For tests that a wider font does not affect: Chinese always uses a system font, and box widths are fixed. */
const BUNDLED_FONTS = { tag: '@bundled-fonts' };

/** Partitions the cluster and waits for a new leader, which gives the most crowded stage. */
async function partitionAndElect(page: Page): Promise<void> {
  await actionButton(page, 'split').click();
  const { term } = await leaderOf(page);
  await advanceUntil(
    page,
    (run, before) => run.frame().members.some((member) => member.role === 'leader' && member.term > before),
    { arg: term },
  );
  await advanceBy(page, 60_000);
}

interface Size {
  readonly width: number;
  readonly height: number;
}

const SHORT: Size = { width: 1280, height: 600 };
const LAPTOP: Size = { width: 1366, height: 657 };
const DESKTOP: Size = { width: 1280, height: 720 };
const LARGE: Size = { width: 1920, height: 1080 };
const PHONE: Size = { width: 390, height: 664 };

test.use({ viewport: DESKTOP });

const region = (page: Page, name: string) => page.locator(`[data-region="${name}"]`);

/** Waits a few frames: a new size is measured in one frame and drawn in the next. */
async function resize(page: Page, size: Size): Promise<void> {
  await page.setViewportSize(size);
  await page.evaluate(async () => {
    await window.etcdscope?.whenIdle();
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
  });
}

/**
 * Checks the layout at each size.
 * @param unscrolledRegions the regions that must not need scrolling on a desktop
 */
async function expectLayoutAt(
  page: Page,
  state: string,
  sizes: readonly Size[],
  unscrolledRegions = ['task', 'log'],
): Promise<void> {
  await closeToast(page);
  const isPresenting = (await page.locator('html').getAttribute('data-mode')) === 'projector';
  for (const size of sizes) {
    await test.step(`${state}, ${size.width}×${size.height}`, async () => {
      await resize(page, size);
      await expectLayout(page, size, isPresenting ? MIN_PRESENTATION_FONT_SIZE : undefined);
      if (size === PHONE) return;
      await expectSpaceForRing(page);
      await expectUnscrolled(page, unscrolledRegions);
    });
  }
}

const outputLineCount = (page: Page) => lineCountOf(page.getByRole('log'));

async function expectPhoneTabs(page: Page): Promise<void> {
  await resize(page, PHONE);
  for (const tab of ['log', 'store', 'time', 'invariants', 'stage']) {
    await page.locator(`[role="tab"][data-tab="${tab}"]`).click();
    await expectLayoutAt(page, `the tab ${tab}`, [PHONE]);
  }
}

for (const language of ['en', 'zh'] as const) {
  test(`a partition beside each region, ${language}`, language === 'zh' ? BUNDLED_FONTS : {}, async ({ page }) => {
    await recordCanvasFonts(page);
    await openPage(page, { language });
    await expectLayoutAt(page, 'at rest', [SHORT]);
    await partitionAndElect(page);
    await expectLayoutAt(page, 'a partition', [LAPTOP]);
    await openConsole(page);
    await expectLayoutAt(page, 'the console', [SHORT, LAPTOP]);
    await openView(page, 'timeline');
    await openView(page, 'memberLog');
    await expectLayoutAt(page, 'the timeline and a panel', [DESKTOP, LARGE]);
    await closeConsole(page);
    await expectPhoneTabs(page);
  });
}

test(
  'from 900×460 on, the cluster, the log, the console, the actions and the menus show together',
  BUNDLED_FONTS,
  async ({ page }) => {
    await recordCanvasFonts(page);
    await openPage(page);
    await partitionAndElect(page);
    await closeToast(page);
    await runLine(page, 'get name');
    for (const size of [
      { width: 1280, height: 551 },
      { width: 900, height: 460 },
    ]) {
      await resize(page, size);
      // In the narrower window the console's tabs scroll, which this check takes for an overlap.
      if (size.width > 900) await expectLayout(page, size);
      await expectUnscrolled(page, ['task', 'log']);
      for (const part of [region(page, 'stage'), region(page, 'log'), actionBar(page), menuButton(page, 'teach'), prompt(page)])
        await expect(part).toBeInViewport({ ratio: 0.99 });
      expect(await outputLineCount(page)).toBeGreaterThanOrEqual(3);
    }
    await splitConsole(page);
    // An empty console gives a line to its suggestions.
    await typeLine(page, 'version');
    await expect(page.getByRole('log')).toHaveCount(2);
    await expect(region(page, 'log').getByRole('row').last(), 'two consoles leave the log').toBeInViewport({ ratio: 1 });
    expect((await boxOf(region(page, 'stage'))).height).toBeGreaterThanOrEqual(300);
    expect(
      await page
        .getByRole('log')
        .last()
        .evaluate((log) => log.clientHeight),
      'three lines of output',
    ).toBeGreaterThanOrEqual(3 * 18);
    await expect(prompt(page)).toBeInViewport({ ratio: 0.99 });
    for (const size of [
      { width: 899, height: 559 },
      { width: 1280, height: 459 },
    ]) {
      await resize(page, size);
      await expect(menuButton(page, 'teach'), 'the phone layout').toBeHidden();
      await resize(page, SHORT);
    }
  },
);

test('in presentation mode', async ({ page }) => {
  await recordCanvasFonts(page);
  await openPage(page, { presentation: true });
  await partitionAndElect(page);
  await expectLayoutAt(page, 'a partition', [DESKTOP, LARGE]);
  await openConsole(page);
  await typeLine(page, 'etcdctl help');
  await expectLayoutAt(page, 'the console', [DESKTOP]);
  const [stage, log] = await Promise.all(['stage', 'log'].map((name) => region(page, name).boundingBox()));
  expect(stage?.width).toBeGreaterThanOrEqual(670);
  expect(log?.width).toBeGreaterThanOrEqual(520);
  expect(await outputLineCount(page)).toBeGreaterThanOrEqual(5);
  await test.step('the console keeps its focus and its input under another view', async () => {
    await splitConsole(page);
    await page.keyboard.type('get na');
    await viewTab(page, 'store').dispatchEvent('click');
    await expect(region(page, 'store')).toBeVisible();
    await expect(prompt(page)).toBeFocused();
    await expect(prompt(page)).toHaveValue('get na');
    await chooseMenuItem(page, 'moreConsole', 'split');
    await openView(page, 'log');
  });
  await expectLayoutAt(page, 'the console', [LARGE]);
  await openView(page, 'timeline');
  await expect(page.getByRole('log'), 'the console stays below the timeline').toBeVisible();
  await expectLayoutAt(page, 'the console and the timeline', [LARGE]);

  await test.step('the Store takes the room of the log and the list, and its tab keeps the focus', async () => {
    await viewTab(page, 'store').press('Enter');
    await expect(page.getByRole('button', { name: 'Store', exact: true, pressed: true })).toBeFocused();
    await expect(region(page, 'log').or(region(page, 'changes'))).toHaveCount(0);
    await expect(page.locator('[data-stage-member]')).toContainText(Array(5).fill(/rev \d/));
    await expectLayoutAt(page, 'the Store', [DESKTOP]);
    const store = await boxOf(region(page, 'store'));
    expect(store.height).toBeGreaterThanOrEqual(290);
    expect(await outputLineCount(page)).toBeGreaterThanOrEqual(5);
    await page.keyboard.press('s');
    await expect(page.getByRole('button', { name: 'Raft log', pressed: true })).toBeVisible();
  });
});

test('seven and nine members', BUNDLED_FONTS, async ({ page }) => {
  await openPage(page);
  for (const count of [7, 9]) {
    await resize(page, DESKTOP);
    await chooseClusterSize(page, count);
    await expect(page.locator('[data-stage-member]')).toHaveCount(count);
    await pauseWhenReady(page);
    await partitionAndElect(page);
    await expectLayoutAt(page, `${count} members`, [DESKTOP, PHONE]);
    if (count === 9) break;
    await resize(page, DESKTOP);
    await openConsole(page);
    await expectLayoutAt(page, `${count} members and the console`, [SHORT]);
  }
});

test('the annotation editor and the companion leave the ring its room', BUNDLED_FONTS, async ({ page }) => {
  await openPage(page);
  await openConsole(page);
  await pressShortcut(page, 'm');
  await expect(region(page, 'writer')).toBeVisible();
  await expectLayoutAt(page, 'the editor', [SHORT]);
  await page.keyboard.press('Escape');

  await openTutorialRow(page, 22);
  await expect(page.locator('[data-row-action]')).toBeVisible();
  await pauseWhenReady(page);
  await openConsole(page);
  await divider(page, 'console').press('End');
  await expectLayoutAt(page, 'the companion and the tallest console', [SHORT]);
});

/** Desktops, phones in portrait and landscape, and 1280×720 at 200 % zoom. */
const WINDOWS = [PHONE, { width: 844, height: 340 }, { width: 320, height: 568 }, { width: 640, height: 360 }, SHORT];

test('nothing covers a member, a link or the input line, in any window', BUNDLED_FONTS, async ({ page }) => {
  await openPage(page);
  await partitionAndElect(page);
  await closeToast(page);
  for (const size of WINDOWS) {
    await resize(page, size);
    await expect.poll(() => coveredControls(page), `${size.width}×${size.height}`).toEqual([]);
    await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth), 'no sideways scrolling').toBe(size.width);
  }
  await actionButton(page, 'heal').click();
  await advanceBy(page, 1_000);
  await openConsole(page);
  for (const size of WINDOWS) {
    await resize(page, size);
    await expect.poll(() => coveredControls(page), `typing, ${size.width}×${size.height}`).toEqual([]);
    await expect(prompt(page)).toBeInViewport({ ratio: 1 });
  }
  await page.locator('[data-stage-member="3"]').click();
  await expect.poll(() => coveredMenuItems(page), 'a menu beside the open console').toEqual([]);
});

test('a wide table scrolls, and roles and terms stay readable beside it', BUNDLED_FONTS, async ({ page }) => {
  await openPage(page);
  await advanceBy(page, 6_000_000);
  await openConsole(page);
  const printed = await runLine(page, 'member list -w table');
  const log = page.getByRole('log');
  for (const size of [PHONE, DESKTOP]) {
    await resize(page, size);
    const lines = log.locator('[data-form="table"]');
    await expect(lines).toHaveCount(printed.length);
    const heights = await lines.evaluateAll((rows) => rows.map((row) => row.getBoundingClientRect().height));
    expect(Math.max(...heights), 'no row wraps').toBeLessThan(30);
    await expect(log.getByRole('button', { name: /more columns? →/ })).toBeVisible({ visible: size === PHONE });
    expect(await page.evaluate(() => document.documentElement.scrollWidth), 'the page does not scroll').toBe(size.width);
  }
  const { leader, term } = await leaderOf(page);
  await typeLine(page, 'member add n6 --peer-urls=http://n6:2380 --learner');
  await advanceUntil(page, (run) => (run.frame().members[5]?.term ?? 0) > 0);
  await expect(page.locator('[data-stage-member]').filter({ hasText: `term ${term}` })).toHaveCount(6);
  await expect(page.locator(`[data-stage-member="${leader}"]`)).toContainText(/leader/i);
  await expect(page.locator('[data-stage-member="6"]')).toContainText(/learner/i);
  await expectLayoutAt(page, 'a learner', [DESKTOP]);
});

test('neither output, the headline’s length nor pending actions move the ring or the buttons', BUNDLED_FONTS, async ({ page }) => {
  await openPage(page);
  const positions = async () => [
    Object.values((await region(page, 'stage').boundingBox()) ?? {}).map(Math.round),
    (await actionButton(page, 'stopLeader').boundingBox())?.y,
  ];
  await resize(page, LAPTOP);
  const before = await positions();
  await openConsole(page);
  await test.step('a bare help fits in a taller window, and a press on an example fills the prompt', async () => {
    await resize(page, { width: 1440, height: 780 });
    await typeLine(page, 'help');
    await page.getByRole('log').getByRole('button', { name: 'etcdctl help' }).click();
    for (const line of await page.locator('[role="log"] [data-line]').all()) await expect(line).toBeInViewport({ ratio: 0.98 });
    await page.keyboard.press('Enter');
    await expect(page.getByRole('log')).toContainText('alarm disarm');
    await resize(page, LAPTOP);
  });
  await expect(page.getByRole('log')).toContainText('lease');
  expect(await outputLineCount(page), 'under the log').toBeGreaterThanOrEqual(7);
  await expect(nowRow(page)).toBeInViewport({ ratio: 1 });
  await openView(page, 'store');
  expect(await outputLineCount(page), 'under the Store').toBeGreaterThanOrEqual(6);
  await openView(page, 'log');
  await inPage(page, (run) => {
    const members = [1, 2, 3, 4, 5];
    run.act({ type: 'cut', cause: 'hand', links: members.flatMap((a) => members.flatMap((b) => (a === b ? [] : [[a, b]]))) });
  });
  await advanceUntil(page, (run) => run.frame().members.every((member) => member.role === 'preCandidate'));
  for (let times = 1; times <= 2; times++) {
    await actionButton(page, 'put').click();
    await expect(page.locator('[data-waiting]').first()).toHaveAttribute('data-waiting', String(times));
  }
  expect(await positions()).toEqual(before);
  await closeConsole(page);
  await expect.poll(positions).toEqual(before);
  await expectLayoutAt(page, 'five pre-candidates', [DESKTOP, PHONE]);
});

test(
  'stored sizes apply, regions are resized by pointer and keys, and the layout is remembered',
  BUNDLED_FONTS,
  async ({ page }) => {
    // As release 7237d82 stored them.
    const sizes = { column: 400, panels: 500, console: 260 };
    await setInitialSettings(page, { theme: 'light', hall: false, language: 'en', visits: 9, chipsDone: [], sizes });
    await page.goto('./?seed=1');
    await pauseWhenReady(page);
    const expectSize = (name: string, size: number) => expect(divider(page, name)).toHaveAttribute('aria-valuenow', String(size));

    await expectSize('column', 400);
    await dragDivider(page, 'column', -100, 0);
    await expectSize('column', 500);
    await divider(page, 'column').press('Home');
    await expectSize('column', 320);
    await expectLayoutAt(page, 'the narrowest column', [DESKTOP]);
    await divider(page, 'column').press('End');
    await expectSize('column', 780);
    await openView(page, 'memberLog');
    await expect(region(page, 'panel'), 'the panel has loaded and taken the focus').toBeFocused();
    await expectSize('column', 780);
    await resize(page, LARGE);
    await expectSize('panels', 500);
    await resize(page, DESKTOP);

    await openView(page, 'timeline');
    await openConsole(page);
    await expectSize('console', 260);
    await dragDivider(page, 'console', 0, -300);
    await expectSize('console', 450);
    await divider(page, 'console').press('ArrowDown');
    await expectSize('console', 434);

    await page.reload();
    await ready(page);
    await expect(region(page, 'lanes')).toBeVisible();
    await openConsole(page);
    await expectSize('console', 434);
    await expectSize('column', 780);
    await expectSpaceForRing(page);
    await divider(page, 'column').dblclick();
    await expectSize('column', 640);
  },
);

test('each region is maximized and restored, and a new branch leaves the timeline closed', BUNDLED_FONTS, async ({ page }) => {
  await openPage(page);
  const expectMaximized = async (name: string, hidden: string) => {
    await expect(region(page, hidden)).toBeHidden();
    const box = await page.locator(`[data-maximizable="${name}"]`).last().boundingBox();
    expect(box?.width).toBeGreaterThan(DESKTOP.width - 70);
    await expect(timeline(page)).toBeVisible();
  };
  const miniCells = page.locator('[data-stage-member] g[data-index]');
  await maximizeButton(page, 'stage').click();
  await expectMaximized('stage', 'log');
  await miniCells.first().hover();
  await expect(miniCells.and(page.locator('[data-related]'))).toHaveCount(5);
  await page.keyboard.press('/');
  await expect(prompt(page)).toBeFocused();
  await expect(region(page, 'log')).toBeVisible();

  await maximizeButton(page, 'console').click();
  await expectMaximized('console', 'stage');
  await prompt(page).press('Escape');
  await expect(region(page, 'stage')).toBeVisible();
  await closeConsole(page);

  await region(page, 'log').hover({ position: { x: 30, y: 10 } });
  await page.keyboard.press('f');
  await expectMaximized('view', 'stage');
  await maximizeButton(page, 'view').click();
  await region(page, 'data').hover();
  await page.keyboard.press('f');
  await expect(region(page, 'stage'), 'the table belongs to the log').toBeHidden();
  await maximizeButton(page, 'view').click();
  await maximizeButton(page, 'quorum').click();
  await expectMaximized('quorum', 'log');
  await openView(page, 'rules');
  await expect(region(page, 'stage'), 'an opened panel restores the layout').toBeVisible();
  await maximizeButton(page, 'panel').click();
  await expectMaximized('panel', 'log');
  await page.keyboard.press('Escape');
  await expect(region(page, 'log')).toBeVisible();
  await expect(region(page, 'panel')).toBeVisible();

  await timeline(page).press('PageUp');
  await page.locator('[data-action="goOn"]').click();
  await expect(toasts(page).getByText('(see Timeline). Press Play')).toBeVisible();
  await inPage(page, (run) => run.play());
  await expect(toasts(page).getByText('Press Play')).toBeHidden();
  await pause(page);
  await expect(branchList(page)).toHaveCount(0);
  await menuButton(page, 'views').click();
  await menuItem(page, 'timeline').filter({ hasText: '2 branches' }).click();
  await expect(branchList(page).getByRole('listitem')).toHaveCount(2);
});

test('a toast covers no control, member or timeline, and does not resize the cluster', BUNDLED_FONTS, async ({ page }) => {
  await openPage(page);
  await partitionAndElect(page);
  await actionButton(page, 'stopLeader').click();
  await undoButton(page).click();
  const toast = toasts(page).locator('[data-tone]');
  async function expectClear(size: Size): Promise<void> {
    await resize(page, size);
    await expect(toast).toBeInViewport({ ratio: 1 });
    const covered = await toast.evaluate((element) => {
      const a = element.getBoundingClientRect();
      return [...document.querySelectorAll('button, input, [role="slider"], [data-region="stage"]')].flatMap((other) => {
        const b = other.getBoundingClientRect();
        const overlap = Math.min(a.right - b.left, b.right - a.left, a.bottom - b.top, b.bottom - a.top);
        return overlap > 1 && !element.contains(other) ? other.outerHTML.slice(0, 100) : [];
      });
    });
    expect(covered, `${size.width}×${size.height}`).toEqual([]);
  }
  const phones = [PHONE, { width: 844, height: 340 }];
  for (const size of [LAPTOP, { width: 900, height: 460 }, ...phones]) await expectClear(size);
  await openSideConsoles(page);
  for (const size of phones) await expectClear(size);
  const stage = await boxOf(region(page, 'stage'));
  await closeToast(page);
  await expect(toast).toBeHidden();
  expect(await boxOf(region(page, 'stage'))).toEqual(stage);

  await test.step('the collapsed console keeps its input and its buttons at every width', async () => {
    await resize(page, LAPTOP);
    await typeLine(page, 'watch a-key-with-a-long-name');
    await closeConsole(page);
    for (const language of ['zh', 'en'] as const) {
      await switchLanguage(page, language);
      for (const width of [320, 720, 820, 1024, 1366]) {
        await resize(page, { width, height: 900 });
        const where = `${language}, ${width} px`;
        expect((await boxOf(prompt(page))).width, where).toBeGreaterThan(40);
        expect(await region(page, 'prompt').evaluate((box) => box.scrollWidth - box.clientWidth), where).toBe(0);
      }
    }
  });
});

test('a lesson’s Next button keeps its place, and its question leaves the ring its room', BUNDLED_FONTS, async ({ page }) => {
  await openPage(page);
  await serveReleasedLesson(page, 'L02');
  await openFromCatalog(page, 'L02');
  const next = page.locator('[data-action="nextInLesson"]');
  const text = page.locator('[data-marked] h2');
  await expect(text).toHaveCSS('font-weight', '400');
  const first = await boxOf(next);
  await expect(async () => {
    await next.dispatchEvent('click');
    await expect(page.locator('[data-answer]').first()).toBeVisible({ timeout: 200 });
  }).toPass({ intervals: [0] });
  expect(await boxOf(next)).toEqual(first);
  const answer = await boxOf(page.locator('[data-answer]').last());
  expect(first.y).toBeGreaterThan(answer.y + answer.height);
  await expectLayoutAt(page, 'a question', [SHORT, DESKTOP]);

  await test.step('after taking over, the quick actions are below the cluster and keep their place', async () => {
    await pressShortcut(page, '/');
    await expect(actionButton(page, 'put')).toBeVisible();
    await expect(largeLine(page), 'the state could give the answer away').toHaveCount(0);
    await expectLayoutAt(page, 'a question and the console', [LAPTOP]);
    await resize(page, DESKTOP);
    const boxes = () => Promise.all([actionButton(page, 'cutLink'), region(page, 'stage')].map(boxOf));
    const before = await boxes();
    await actionButton(page, 'put').click();
    await expect(page.locator('[data-where="branch"]')).toBeVisible();
    await pauseWhenReady(page);
    await advanceUntil(page, (run) => run.frame().members.some(({ role, health }) => role === 'leader' && health === 'up'));
    await actionButton(page, 'stopLeader').click();
    await advanceBy(page, 1_200_000);
    await expect(actionButton(page, 'start')).toBeVisible();
    expect(await boxes()).toEqual(before);
    await expectLayoutAt(page, 'a lesson’s branch', [SHORT]);
  });
});
