// Nothing overlaps, is clipped or is too small to read, at common window sizes, in both languages, with and without a partition.
// The project `fallback font` repeats the tests that are not tagged @bundled-fonts.
import { expect, type Page, test } from '@playwright/test';
import {
  advanceBy,
  advanceUntil,
  advanceUntilAnswered,
  closeToast,
  inPage,
  leaderOf,
  openPage,
  pause,
  prompt,
  runLine,
} from './helpers.ts';
import { coveredControls, coveredMenuItems, expectLayout, MIN_PRESENTATION_FONT_SIZE, recordCanvasFonts } from './layoutChecks.ts';

/** For tests that a wider font does not affect: Chinese always uses a system font, and box widths are fixed. */
const BUNDLED_FONTS = { tag: '@bundled-fonts' };

/** Partitions the cluster and waits for a new leader, which gives the most crowded stage. */
async function partitionAndElect(page: Page): Promise<void> {
  const split = page.locator('button[data-verb="split"]');
  await split.click();
  await split.click();
  const { term } = await leaderOf(page);
  await advanceUntil(
    page,
    (run, before) => run.frame().members.some((member) => member.role === 'leader' && member.term > before),
    { given: term },
  );
  await advanceBy(page, 60_000);
}

interface Size {
  readonly width: number;
  readonly height: number;
}

const DESKTOP: Size = { width: 1280, height: 720 };
const SIZES: readonly Size[] = [DESKTOP, { width: 1920, height: 1080 }, { width: 390, height: 844 }];

/** Checks the layout at each size, in both languages. */
async function expectLayoutAtSizes(page: Page, sizes: readonly Size[], smallest?: number): Promise<void> {
  for (const language of ['zh-CN', 'en']) {
    await page.setViewportSize(DESKTOP);
    await page.locator('[data-action="language"]').click();
    await expect(page.locator('html')).toHaveAttribute('lang', language);
    for (const size of sizes)
      await test.step(`${size.width}×${size.height}, ${language}`, () => expectLayoutAt(page, size, smallest));
  }
}

async function expectLayoutAt(page: Page, size: Size, smallest?: number): Promise<void> {
  await page.setViewportSize(size);
  await settle(page);
  await expectLayout(page, size, smallest);
  if (size.width > 719) return;
  for (const tab of ['log', 'time', 'stage']) {
    await page.locator(`[role="tab"][data-tab="${tab}"]`).click();
    await settle(page);
    await expectLayout(page, size, smallest);
  }
}

/** Waits a few frames: a new size is measured in one frame and drawn in the next. */
async function settle(page: Page): Promise<void> {
  await page.evaluate(async () => {
    for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame);
  });
}

test('with and without a partition', async ({ page }) => {
  await recordCanvasFonts(page);
  await openPage(page);
  await expect(page.locator('[data-stage-member]')).toHaveCount(5);
  await expectLayoutAtSizes(page, SIZES);
  await page.setViewportSize(DESKTOP);
  await partitionAndElect(page);
  await closeToast(page);
  await expectLayoutAtSizes(page, SIZES);
});

test('all members are pre-candidates', BUNDLED_FONTS, async ({ page }) => {
  await openPage(page);
  await inPage(page, (run) => {
    const members = [1, 2, 3, 4, 5];
    run.act({ type: 'cut', cause: 'hand', links: members.flatMap((a) => members.flatMap((b) => (a === b ? [] : [[a, b]]))) });
  });
  await advanceUntil(page, (run) => run.frame().members.every((member) => member.role === 'preCandidate'));
  await expect(page.locator('[data-tally]')).toHaveCount(5);
  await expectLayoutAtSizes(page, SIZES);
});

for (const count of ['Seven', 'Nine']) {
  test(`${count} members`, count === 'Seven' ? BUNDLED_FONTS : {}, async ({ page }) => {
    await openPage(page);
    await page.getByRole('button', { name: /^Cluster:/ }).click();
    await page.getByRole('menuitemradio', { name: `${count} members` }).click();
    await page.waitForFunction(() => window.etcdscope?.run().state().phase === 'ready');
    await pause(page);
    await expect(page.locator('[data-stage-member]')).toHaveCount(count === 'Nine' ? 9 : 7);
    await closeToast(page);
    for (const size of SIZES) await expectLayoutAt(page, size);
    await page.setViewportSize(DESKTOP);
    await partitionAndElect(page);
    await closeToast(page);
    for (const size of SIZES) await expectLayoutAt(page, size);
  });
}

test('in presentation mode', async ({ page }) => {
  const sizes = SIZES.filter(({ width }) => width > 719);
  await recordCanvasFonts(page);
  await openPage(page, { hall: true });
  await expect(page.locator('html')).toHaveAttribute('data-mode', 'projector');
  await expectLayoutAtSizes(page, sizes, MIN_PRESENTATION_FONT_SIZE);
  await partitionAndElect(page);
  await closeToast(page);
  await expectLayoutAtSizes(page, sizes, MIN_PRESENTATION_FONT_SIZE);
});

/** A desktop, presentation mode, phones in portrait and landscape, and 1280×720 at 200 % zoom. */
const WINDOWS = [
  { width: 1280, height: 720 },
  { width: 1920, height: 1080, hall: true },
  { width: 390, height: 844 },
  { width: 844, height: 390 },
  { width: 320, height: 568 },
  { width: 640, height: 360 },
];

test('nothing covers a member, a link or the input line, in any scene and window', async ({ page }) => {
  await openPage(page);
  const hall = page.getByRole('menuitemcheckbox', { name: 'Presentation mode' });
  const togglePresentation = async () => {
    await page.locator('[data-menu="view"] > button').click();
    await hall.click();
  };
  const checkWindows = async (scene: string) => {
    await closeToast(page);
    for (const size of WINDOWS) {
      await page.setViewportSize(size);
      if (size.hall) await togglePresentation();
      await expect.poll(() => coveredControls(page), `${scene}, ${size.width}×${size.height}`).toEqual([]);
      if (size.hall) await togglePresentation();
    }
    await page.setViewportSize({ width: 1280, height: 720 });
  };
  await checkWindows('at rest');
  await prompt(page).focus();
  for (const size of WINDOWS.filter(({ hall }) => hall !== true)) {
    await page.setViewportSize(size);
    // On a phone the console sheet covers the top bar and the headline, but not the cluster.
    const covered = async () =>
      (await coveredControls(page)).filter((what) => /^(?:n\d|link .*|the cluster is not there)$/.test(what));
    await expect.poll(covered, `typing, ${size.width}×${size.height}`).toEqual([]);
    await expect(prompt(page)).toBeInViewport({ ratio: 1 });
  }
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.locator('[data-stage-member="3"]').click();
  await expect.poll(() => coveredMenuItems(page), 'a menu beside the open console').toEqual([]);
  await page.keyboard.press('Escape');
  await prompt(page).focus();
  await prompt(page).press('Escape');
  await partitionAndElect(page);
  await checkWindows('split');
  await page.locator('button[data-verb="heal"]').click();
  await page.getByRole('button', { name: /^Cluster:/ }).click();
  await page.getByRole('menuitemradio', { name: 'Nine members' }).click();
  await page.waitForFunction(() => window.etcdscope?.run().state().phase === 'ready');
  await pause(page);
  await expect(page.locator('[data-stage-member]')).toHaveCount(9);
  await checkWindows('nine members');
});

test('a table wider than the console scrolls', BUNDLED_FONTS, async ({ page }) => {
  await openPage(page);
  await prompt(page).focus();
  const printed = await runLine(page, 'endpoint status -w table');
  for (const size of SIZES) {
    await test.step(`${size.width}×${size.height}`, async () => {
      await page.setViewportSize(size);
      await settle(page);
      await prompt(page).focus();
      const log = page.getByRole('log');
      const lines = log.locator('[data-form="table"]');
      await expect(lines).toHaveCount(printed.length);
      const heights = await lines.evaluateAll((rows) => rows.map((row) => row.getBoundingClientRect().height));
      expect(Math.max(...heights), 'no row wraps').toBeLessThan(30);
      expect(await log.evaluate((element) => element.scrollWidth > element.clientWidth)).toBe(true);
      expect(await page.evaluate(() => document.documentElement.scrollWidth), 'the page does not scroll').toBe(size.width);
    });
  }
});

test(
  'regions are resized by dragging and by keys, keep their size after a reload, and can be reset',
  BUNDLED_FONTS,
  async ({ page }) => {
    const size = { width: 1280, height: 720 };
    await page.setViewportSize(size);
    await openPage(page);
    const edge = (region: string) => page.locator(`[data-edge="${region}"]`);
    const width = async (region: string) => Number(await edge(region).getAttribute('aria-valuenow'));
    const drag = async (region: string, by: { readonly x: number; readonly y: number }) => {
      const box = await edge(region).boundingBox();
      if (box === null) throw new Error(`no edge of ${region}`);
      const [x, y] = [box.x + Math.min(4, box.width / 2), box.y + Math.min(4, box.height / 2)];
      await page.mouse.move(x, y);
      await page.mouse.down();
      await page.mouse.move(x + by.x, y + by.y, { steps: 4 });
      await page.mouse.up();
    };

    await expect(edge('column')).toHaveAttribute('aria-valuenow', '384');
    await drag('column', { x: -100, y: 0 });
    await expect(edge('column')).toHaveAttribute('aria-valuenow', '484');
    await expectLayout(page, size);
    await edge('column').press('ArrowRight');
    await expect(edge('column')).toHaveAttribute('aria-valuenow', '468');
    await edge('column').press('Home');
    await expect(edge('column')).toHaveAttribute('aria-valuenow', '320');
    await expectLayout(page, size);
    // The stage keeps half of the window.
    await edge('column').press('End');
    await expect(edge('column')).toHaveAttribute('aria-valuenow', '640');
    await expectLayout(page, size);

    await page.keyboard.press('1');
    await expect(edge('panels')).toHaveAttribute('aria-valuenow', '516');
    await drag('panels', { x: 80, y: 0 });
    await expect(edge('panels')).toHaveAttribute('aria-valuenow', '436');

    await prompt(page).focus();
    await runLine(page, 'get color');
    const height = await width('console');
    await drag('console', { x: 0, y: -40 });
    await expect.poll(() => width('console')).toBe(height + 40);
    await edge('console').press('ArrowDown');
    await expect.poll(() => width('console')).toBe(height + 24);

    await page.reload();
    await page.waitForFunction(() => window.etcdscope?.run().state().phase === 'ready');
    await expect(edge('column')).toHaveAttribute('aria-valuenow', '640');
    await edge('column').dblclick();
    await expect(edge('column')).toHaveAttribute('aria-valuenow', '384');
    await page.keyboard.press('1');
    await expect(edge('panels')).toHaveAttribute('aria-valuenow', '436');
    await edge('panels').press('Enter');
    await expect(edge('panels')).toHaveAttribute('aria-valuenow', '516');
  },
);

for (const size of [
  { width: 1280, height: 720 },
  { width: 1920, height: 1080, hall: true },
]) {
  test(
    `the length of the headline moves neither members nor buttons, ${size.width}×${size.height}`,
    BUNDLED_FONTS,
    async ({ page }) => {
      await page.setViewportSize(size);
      await openPage(page, { hall: size.hall === true });
      const tops = () =>
        page.evaluate(() =>
          ['[data-region="stage"]', '[data-verb="put"]'].map((thing) => document.querySelector(thing)?.getBoundingClientRect().top),
        );
      const before = await tops();
      const { leader } = await leaderOf(page);
      await inPage(page, (run, member) => void run.act({ type: 'crash', member }), leader);
      await advanceBy(page, 10_000);
      const headline = page.locator('[data-region="statement"] h2');
      await expect(headline).toContainText('The others wait for their timers.');
      expect(await tops()).toEqual(before);
      // The same with a headline of two lines.
      await headline.evaluate((element) => {
        element.dataset.lines = '2';
      });
      expect(await tops()).toEqual(before);
    },
  );
}

for (const size of [
  { width: 1280, height: 720 },
  { width: 1920, height: 1080, hall: true },
]) {
  for (const language of ['en', 'zh'] as const) {
    const title = `roles and terms stay readable beside an open console, ${size.width}×${size.height}, ${language}`;
    test(title, language === 'zh' ? BUNDLED_FONTS : {}, async ({ page }) => {
      await page.setViewportSize(size);
      await openPage(page, { hall: size.hall === true, language });
      await advanceBy(page, 6_000_000);
      const { leader, term } = await leaderOf(page);
      const line = page.locator('[data-region="prompt"] input');
      await line.fill('member add n6 --peer-urls=http://n6:2380 --learner');
      await line.press('Enter');
      await advanceUntil(page, (run) => (run.frame().members[5]?.term ?? 0) > 0);
      await closeToast(page);
      await expect(page.getByRole('log')).toBeVisible(); // the console is open
      const members = page.locator('[data-stage-member]');
      await expect(members).toHaveCount(6);
      const termLabel = language === 'en' ? `term ${term}` : `任期 ${term}`;
      for (let member = 1; member <= 6; member++)
        await expect(page.locator(`[data-stage-member="${member}"]`)).toContainText(termLabel);
      await expect(page.locator(`[data-stage-member="${leader}"]`)).toContainText(language === 'en' ? 'leader' : 'Leader');
      await expect(page.locator('[data-stage-member="6"]')).toContainText('learner');
      await expectLayout(page, size, size.hall ? MIN_PRESENTATION_FONT_SIZE : undefined);
    });
  }
}

test('pending actions do not change the size of the stage', BUNDLED_FONTS, async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openPage(page);
  await advanceUntilAnswered(page);
  const { leader } = await leaderOf(page);
  await inPage(page, (run, member) => void run.act({ type: 'crash', member }), leader);
  await advanceBy(page, 1_000);
  const height = () => page.locator('[data-region="stage"]').evaluate((stage) => stage.clientHeight);
  const before = await height();
  const put = page.locator('button[data-verb="put"]');
  for (let times = 1; times <= 3; times++) {
    await put.click();
    await expect(page.locator('[data-waiting]').first()).toHaveAttribute('data-waiting', String(times));
    expect(await height()).toBe(before);
  }
  await closeToast(page);
  await expectLayout(page, { width: 1280, height: 720 });
});
