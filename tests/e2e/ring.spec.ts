/**
 * The cluster stays a ring with clickable links, in every window and whatever is open, while a partition stands.
 *
 * @covers src/ui/regions/stage
 */
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { advanceBy, inPage, openPage, ready, SECOND, setInitialSettings } from './helpers.ts';
import { serveReleasedLesson } from './lessonFixtures.ts';
import { actionButton, chooseMenuItem, closeConsole, openConsole, openView, panel, pressShortcut } from './navigation.ts';
import { inspectRing } from './ringChecks.ts';

const SHORT = { width: 1280, height: 600 };
const LAPTOP = { width: 1366, height: 657 };
const DESKTOP = { width: 1280, height: 720 };
const PROJECTOR = { width: 1920, height: 1080 };
const PHONE = { width: 390, height: 664 };

test.use({ viewport: SHORT });

async function openCluster(page: Page, members: number): Promise<void> {
  await page.evaluate((plan) => window.etcdscope?.open(plan).pause(), { scenario: { members, seed: 7 }, openAt: 3 * SECOND });
  await ready(page);
}

/** Builds a wall as a script does, whose line is not between the groups, and runs until the majority has a leader. */
async function partition(page: Page, group: readonly number[]): Promise<void> {
  await inPage(
    page,
    (run, side) => {
      const others = run.frame().members.flatMap(({ ordinal }) => (side.includes(ordinal) ? [] : [ordinal]));
      const links = side.flatMap((a) => others.flatMap((b) => [[a, b] as const, [b, a] as const]));
      run.act({ type: 'cut', cause: 'wall:1', links, wall: { x1: 0.5, y1: 0, x2: 0.5, y2: 1 } });
    },
    group,
  );
  await advanceBy(page, 3 * SECOND);
}

/** Calls `check` in each window: the laptops, the phone, and a projector in presentation mode. */
async function inEachWindow(page: Page, check: (window: string, size: typeof SHORT) => Promise<void>): Promise<void> {
  for (const size of [SHORT, LAPTOP, DESKTOP, PHONE, PROJECTOR]) {
    await page.setViewportSize(size);
    if (size === PROJECTOR) await chooseMenuItem(page, 'view', 'presentationMode');
    await check(`${size.width}×${size.height}`, size);
  }
}

async function expectRing(page: Page, state: string, expected: object): Promise<void> {
  const ring = await inspectRing(page);
  expect.soft(ring, state).toMatchObject({ problems: [], ...expected });
  expect.soft(ring.height, `${state}: height of the stage`).toBeGreaterThanOrEqual(300);
}

test('partitioned members keep their places, and stay a ring with each region open', async ({ page }) => {
  await openPage(page);
  await openCluster(page, 7);
  const { centres } = await inspectRing(page);
  await partition(page, [2, 3, 4]);
  await expectRing(page, 'nothing open', { centres, walls: 1, shadings: 1 });
  await openView(page, 'timeline');
  await expectRing(page, 'timeline', { walls: 1 });
  await openConsole(page);
  await openView(page, 'memberLog');
  await expect(panel(page, 'memberLog'), 'its chunk has loaded').toBeFocused();
  await expectRing(page, 'console and panel', { walls: 1 });
  await pressShortcut(page, 'm');
  await expect(page.locator('[data-region="writer"]')).toBeVisible();
  await expectRing(page, 'console, panel and note editor', { walls: 1 });
});

test('the cluster of a lesson stays a ring, also with the console open', async ({ page }) => {
  await setInitialSettings(page, { language: 'en', visits: 9 });
  await serveReleasedLesson(page, 'L12');
  await page.goto('./?lesson=L12');
  await expect(page.locator('[data-lesson]').first()).toBeVisible();
  // The lesson plays up to its question, which changes the stage's size and adds a wall.
  await inPage(page, (run) => run.advanceTo(run.state().annotations.marks[0]?.at ?? 0));
  await expect(page.locator('[data-answer]').first()).toBeVisible();
  await ready(page);
  await inEachWindow(page, async (window, size) => {
    await expectRing(page, `${window}, lesson`, {});
    if (size === PHONE) return;
    await openConsole(page);
    await expectRing(page, `${window}, lesson and console`, {});
    await closeConsole(page);
  });
});

test('interleaved groups change seats, and a click heals or cuts exactly the link under it', async ({ page }) => {
  await openPage(page);
  await openCluster(page, 6);
  const [first, second, third, ...rest] = (await inspectRing(page)).centres;
  await partition(page, [1, 3]);
  await expectRing(page, 'interleaved', { walls: 1, shadings: 1, letters: '' });
  // The sides have also moved a little apart.
  const seats = [first, second, third, ...rest];
  const seatOf = ([x, y]: readonly [number, number]) =>
    seats.findIndex((seat = [0, 0]) => Math.hypot(seat[0] - x, seat[1] - y) < 40);
  expect((await inspectRing(page)).centres.map(seatOf)).toEqual([0, 2, 1, 3, 4, 5]);
  // The three diameters cross in the centre, so their scissors are elsewhere.
  for (const [a, b, action] of [
    [1, 4, 'heal'],
    [2, 6, 'cut'],
    [3, 5, 'heal'],
  ] as const) {
    await page.locator(`[data-link="${a}-${b}"]`).focus();
    const controls = await page.locator(`[data-offer="${a}-${b}"] > path`).first().boundingBox();
    if (controls === null) throw new Error('the link has no scissors');
    await page.mouse.click(controls.x + controls.height / 2, controls.y + controls.height / 2);
    const pending = await inPage(page, (run) => run.state().waiting.at(-1));
    expect(pending).toMatchObject({ type: action, links: expect.arrayContaining([[a, b]]) });
    await page.mouse.move(0, 0);
  }
});

test('a hint gives way to a tooltip, and "Waits for Play" goes once a request has been sent', async ({ page }) => {
  await openPage(page, { hints: true });
  await actionButton(page, 'put').click();
  const input = page.locator('[data-region="prompt"] input');
  await expect(input).toHaveAttribute('placeholder', /^Waits for Play/);
  await advanceBy(page, 500);
  await expect(input).toHaveAttribute('placeholder', /^running: put /);

  const { from, to } = await inPage(page, async (run) => {
    await run.advanceTo(run.live() + 2_000);
    const flight = run.frame().flights.at(-1);
    if (flight === undefined) throw new Error('no message is in flight');
    await run.advanceTo(Math.round((flight.sentAt + flight.arrivesAt) / 2));
    return flight;
  });
  const link = page.locator(`[data-link="${Math.min(from, to)}-${Math.max(from, to)}"]`);
  await link.focus();
  await expect(page.locator('[data-first-run-hint="cut"]')).toHaveCount(1);
  await link.hover({ force: true }); // another link may cross its middle
  await expect(page.getByRole('tooltip')).toBeVisible();
  await expect(page.locator('[data-first-run-hint="cut"]')).toHaveCount(0);
});
