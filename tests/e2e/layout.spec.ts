// Nothing overlaps, nothing is clipped, nothing is too small to read: at the sizes that people have, in both languages, at rest and
// with a split on the stage.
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
import { coveredChoices, coveredThings, expectRoom, SMALLEST_IN_HALL, watchCanvases } from './layoutChecks.ts';

/** Two islands, a wall with its label, a new leader beside the old one or what has become of it: the fullest stage there is. */
async function splitUntilLed(page: Page): Promise<void> {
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

const DESK: Size = { width: 1280, height: 720 };
const SIZES: readonly Size[] = [DESK, { width: 1920, height: 1080 }, { width: 390, height: 844 }];

/** What stands on the page has room in every window and both languages. */
async function expectRoomEverywhere(page: Page, sizes: readonly Size[], smallest?: number): Promise<void> {
  for (const language of ['zh-CN', 'en']) {
    await page.setViewportSize(DESK);
    await page.locator('[data-action="language"]').click();
    await expect(page.locator('html')).toHaveAttribute('lang', language);
    for (const size of sizes)
      await test.step(`${size.width}×${size.height}, ${language}`, () => expectRoomAt(page, size, smallest));
  }
}

async function expectRoomAt(page: Page, size: Size, smallest?: number): Promise<void> {
  await page.setViewportSize(size);
  await settle(page);
  await expectRoom(page, size, smallest);
  if (size.width > 719) return;
  for (const tab of ['log', 'time', 'stage']) {
    await page.locator(`[role="tab"][data-tab="${tab}"]`).click();
    await settle(page);
    await expectRoom(page, size, smallest);
  }
}

/** A new size is measured in one frame and drawn in the next. */
async function settle(page: Page): Promise<void> {
  await page.evaluate(async () => {
    for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame);
  });
}

test('at rest, and with a split', async ({ page }) => {
  await watchCanvases(page);
  await openPage(page);
  await expect(page.locator('[data-stage-member]')).toHaveCount(5);
  await expectRoomEverywhere(page, SIZES);
  await page.setViewportSize(DESK);
  await splitUntilLed(page);
  await closeToast(page);
  await expectRoomEverywhere(page, SIZES);
});

test('all seek votes', async ({ page }) => {
  await openPage(page);
  await inPage(page, (run) => {
    const members = [1, 2, 3, 4, 5];
    run.act({ type: 'cut', cause: 'hand', links: members.flatMap((a) => members.flatMap((b) => (a === b ? [] : [[a, b]]))) });
  });
  await advanceUntil(page, (run) => run.frame().members.every((member) => member.role === 'preCandidate'));
  await expect(page.locator('[data-tally]')).toHaveCount(5);
  await expectRoomEverywhere(page, SIZES);
});

for (const count of ['Seven', 'Nine']) {
  test(`${count} members`, async ({ page }) => {
    await openPage(page);
    await page.getByRole('button', { name: /^Cluster:/ }).click();
    await page.getByRole('menuitemradio', { name: `${count} members` }).click();
    await page.waitForFunction(() => window.etcdscope?.run().state().phase === 'ready');
    await pause(page);
    await expect(page.locator('[data-stage-member]')).toHaveCount(count === 'Nine' ? 9 : 7);
    await closeToast(page);
    for (const size of SIZES) await expectRoomAt(page, size);
    await page.setViewportSize(DESK);
    await splitUntilLed(page);
    await closeToast(page);
    for (const size of SIZES) await expectRoomAt(page, size);
  });
}

test('in a hall', async ({ page }) => {
  const sizes = SIZES.filter(({ width }) => width > 719);
  await watchCanvases(page);
  await openPage(page, { hall: true });
  await expect(page.locator('html')).toHaveAttribute('data-mode', 'projector');
  await expectRoomEverywhere(page, sizes, SMALLEST_IN_HALL);
  await splitUntilLed(page);
  await closeToast(page);
  await expectRoomEverywhere(page, sizes, SMALLEST_IN_HALL);
});

/** Desks, a hall, phones upright and on their side, and a desk of 1280×720 at 200 % zoom. */
const WINDOWS = [
  { width: 1280, height: 720 },
  { width: 1920, height: 1080, hall: true },
  { width: 390, height: 844 },
  { width: 844, height: 390 },
  { width: 320, height: 568 },
  { width: 640, height: 360 },
];

test('nothing covers a member, a link or the line to type in, in any scene and window', async ({ page }) => {
  test.setTimeout(480_000);
  await openPage(page);
  const hall = page.getByRole('menuitemcheckbox');
  const toggleHall = async () => {
    await page.locator('[data-menu="theme"] > button').click();
    await hall.click();
  };
  const walk = async (scene: string) => {
    await closeToast(page);
    for (const size of WINDOWS) {
      await page.setViewportSize(size);
      if (size.hall) await toggleHall();
      await expect.poll(() => coveredThings(page), `${scene}, ${size.width}×${size.height}`).toEqual([]);
      if (size.hall) await toggleHall();
    }
    await page.setViewportSize({ width: 1280, height: 720 });
  };
  await walk('at rest');
  await prompt(page).focus();
  for (const size of WINDOWS.filter(({ hall }) => hall !== true)) {
    await page.setViewportSize(size);
    // On a phone the sheet lies over bar and words, and over nothing of the cluster.
    const covered = async () =>
      (await coveredThings(page)).filter((what) => /^(?:n\d|link .*|the cluster is not there)$/.test(what));
    await expect.poll(covered, `typing, ${size.width}×${size.height}`).toEqual([]);
    await expect(prompt(page)).toBeInViewport({ ratio: 1 });
  }
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.locator('[data-stage-member="3"]').click();
  await expect.poll(() => coveredChoices(page), 'a menu beside the open console').toEqual([]);
  await page.keyboard.press('Escape');
  await prompt(page).focus();
  await prompt(page).press('Escape');
  await splitUntilLed(page);
  await walk('split');
  await page.locator('button[data-verb="heal"]').click();
  await page.getByRole('button', { name: /^Cluster:/ }).click();
  await page.getByRole('menuitemradio', { name: 'Nine members' }).click();
  await page.waitForFunction(() => window.etcdscope?.run().state().phase === 'ready');
  await pause(page);
  await expect(page.locator('[data-stage-member]')).toHaveCount(9);
  await walk('nine members');
});

for (const size of SIZES) {
  test(`a table wider than the console scrolls, ${size.width}×${size.height}`, async ({ page }) => {
    await page.setViewportSize(size);
    await openPage(page);
    await prompt(page).focus();
    const printed = await runLine(page, 'endpoint status -w table');
    const lines = page.getByRole('log').locator('[data-form="table"]');
    await expect(lines).toHaveCount(printed.length);
    const heights = await lines.evaluateAll((rows) => rows.map((row) => row.getBoundingClientRect().height));
    expect(Math.max(...heights), 'no row breaks').toBeLessThan(30);
    const log = page.getByRole('log');
    expect(await log.evaluate((element) => element.scrollWidth > element.clientWidth)).toBe(true);
    expect(await page.evaluate(() => document.documentElement.scrollWidth), 'the page does not').toBe(size.width);
  });
}

test('regions take another size by dragging, by arrow keys, and their own again; the page remembers', async ({ page }) => {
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
  await expectRoom(page, size);
  await edge('column').press('ArrowRight');
  await expect(edge('column')).toHaveAttribute('aria-valuenow', '468');
  await edge('column').press('Home');
  await expect(edge('column')).toHaveAttribute('aria-valuenow', '320');
  await expectRoom(page, size);
  // The stage keeps half of the window.
  await edge('column').press('End');
  await expect(edge('column')).toHaveAttribute('aria-valuenow', '640');
  await expectRoom(page, size);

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
});

for (const size of [
  { width: 1280, height: 720 },
  { width: 1920, height: 1080, hall: true },
]) {
  test(`members and verbs stay where they are, however long the headline is, ${size.width}×${size.height}`, async ({ page }) => {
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
    // Nor does a sentence that needs two lines.
    await headline.evaluate((element) => {
      element.dataset.lines = '2';
    });
    expect(await tops()).toEqual(before);
  });
}

for (const size of [
  { width: 1280, height: 720 },
  { width: 1920, height: 1080, hall: true },
]) {
  for (const language of ['en', 'zh'] as const) {
    test(`who leads, who learns and each term are read beside an open console, ${size.width}×${size.height}, ${language}`, async ({
      page,
    }) => {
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
      const marks = page.locator('[data-stage-member]');
      await expect(marks).toHaveCount(6);
      const said = language === 'en' ? `term ${term}` : `任期 ${term}`;
      for (let member = 1; member <= 6; member++) await expect(page.locator(`[data-stage-member="${member}"]`)).toContainText(said);
      await expect(page.locator(`[data-stage-member="${leader}"]`)).toContainText(language === 'en' ? 'leader' : 'Leader');
      await expect(page.locator('[data-stage-member="6"]')).toContainText('learner');
      await expectRoom(page, size, size.hall ? SMALLEST_IN_HALL : undefined);
    });
  }
}

test('what waits for play takes no row of its own: the stage keeps its size', async ({ page }) => {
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
  await expectRoom(page, { width: 1280, height: 720 });
});
