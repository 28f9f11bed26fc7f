/**
 * The canvases are painted, in the colours of each theme. The checks look for the colour of the leader's term in screenshots.
 *
 * @covers src/ui/regions/stage/canvas
 * @covers src/ui/regions/timeline
 * @covers src/ui/regions/sequence
 * @covers src/ui/core/theme
 */
import { expect, type Page } from '@playwright/test';
import { PNG } from 'pngjs';
import { termHue } from '../../src/ui/core/theme/termHue.ts';
import { test, whileVisible } from './fixtures.ts';
import { advanceBy, advanceUntil, type Box, boxOf, inPage, leaderOf, openPage, SECOND, stageMember } from './helpers.ts';
import { actionButton, openView, pressShortcut, timeline } from './navigation.ts';

/** The largest difference in a colour channel at which a pixel still matches. Thin lines are antialiased. */
const TOLERANCE = 24;
/** The side of the square in which a message is expected, px. */
const MESSAGE_SIDE = 40;

/** Counts the pixels of a colour (`#rrggbb`) in a part of the screen, and the rows and columns that have any. */
async function sample(page: Page, clip: Box, colour: string): Promise<Record<'pixels' | 'rows' | 'columns', number>> {
  const { data, width } = PNG.sync.read(await whileVisible(page, () => page.screenshot({ clip })));
  const channels = [...Buffer.from(colour.slice(1), 'hex')];
  const matches = Array.from({ length: data.length / 4 }, (_, pixel) => pixel).filter((pixel) =>
    channels.every((value, channel) => Math.abs(data.readUInt8(4 * pixel + channel) - value) <= TOLERANCE),
  );
  return {
    pixels: matches.length,
    rows: new Set(matches.map((pixel) => Math.floor(pixel / width))).size,
    columns: new Set(matches.map((pixel) => pixel % width)).size,
  };
}

/** The square halfway between two members on the stage. */
async function boxBetween(page: Page, from: number, to: number): Promise<Box> {
  const circleOf = (member: number) => boxOf(stageMember(page, member).locator('circle').first());
  const [a, b] = await Promise.all([circleOf(from), circleOf(to)]);
  const x = (a.x + a.width / 2 + b.x + b.width / 2 - MESSAGE_SIDE) / 2;
  const y = (a.y + a.height / 2 + b.y + b.height / 2 - MESSAGE_SIDE) / 2;
  return { x, y, width: MESSAGE_SIDE, height: MESSAGE_SIDE };
}

for (const theme of ['light', 'dark'] as const) {
  test(`messages, the timeline and the sequence diagram are painted in the ${theme} theme`, async ({ page }) => {
    await openPage(page, { theme });
    await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
    await advanceBy(page, 2 * SECOND);
    const { leader, term } = await leaderOf(page);
    const colour = await page.evaluate(
      (token) => getComputedStyle(document.documentElement).getPropertyValue(token),
      `--term-${termHue(term)}`,
    );
    expect(colour).toMatch(/^#[0-9a-f]{6}$/);
    const sampled = (box: Box, count: 'pixels' | 'rows' | 'columns') =>
      expect.poll(async () => (await sample(page, box, colour))[count]);

    await test.step('a heartbeat appears halfway along its link, and disappears', async () => {
      // The link to the other neighbour ends at that member's mini log, so its middle is not between the two circles.
      const follower = ((leader + 3) % 5) + 1;
      const box = await boxBetween(page, leader, follower);
      const advanceUntilQuiet = () => advanceUntil(page, (run) => run.frame().flights.length === 0, { stride: 5_000 });
      await advanceUntilQuiet();
      await advanceUntil(page, (run, to) => run.frame().flights.some((flight) => flight.to === to), {
        stride: 2_000,
        arg: follower,
      });
      await inPage(
        page,
        async (run, to) => {
          const flight = run.frame().flights.find((each) => each.to === to);
          if (flight !== undefined) await run.advanceTo(Math.round((flight.sentAt + flight.arrivesAt) / 2));
        },
        follower,
      );
      await sampled(box, 'pixels').toBeGreaterThan(20);
      await advanceUntilQuiet();
      await sampled(box, 'pixels').toBe(0);
    });

    await test.step("the scrubber has the term's band, and the timeline has the leader's bar", async () => {
      const scrubber = await boxOf(timeline(page).locator('canvas'));
      await sampled(scrubber, 'columns').toBeGreaterThan(scrubber.width / 10);
      await openView(page, 'timeline');
      const lanes = await boxOf(page.locator('[data-region="lanes"] canvas').first());
      await sampled(lanes, 'columns').toBeGreaterThan(lanes.width / 2);
      await expect(page.locator('[data-twin="chart"]')).toContainText('leader, term 2');
    });

    await test.step('the sequence diagram has arrows between its lifelines', async () => {
      await openView(page, 'sequence');
      const diagram = await boxOf(page.locator('[data-region="sequence"] canvas[width]'));
      await sampled(diagram, 'columns').toBeGreaterThan(diagram.width / 2);
      // The lifelines are horizontal, and fill few rows.
      await sampled(diagram, 'rows').toBeGreaterThan(diagram.height / 2);
    });
  });
}

test('every canvas follows the pixel ratio while the run is paused', async ({ page }) => {
  await openPage(page);
  await inPage(page, (run) => run.act({ type: 'workload', rate: 5, reads: 0, keys: 1 }));
  await advanceBy(page, 2 * SECOND);
  const devtools = await page.context().newCDPSession(page);
  const ratios = () =>
    page
      .locator('canvas:visible')
      .evaluateAll((canvases: HTMLCanvasElement[]) => [
        ...new Set(
          canvases.flatMap((canvas) => [canvas.width / canvas.clientWidth, canvas.height / canvas.clientHeight]).map(Math.round),
        ),
      ]);
  async function expectToFollow(selector: string): Promise<void> {
    await expect(page.locator(`${selector} canvas[width]`).first()).toBeVisible();
    for (const deviceScaleFactor of [2, 1]) {
      await devtools.send('Emulation.setDeviceMetricsOverride', {
        width: 0,
        height: 0,
        ...page.viewportSize(),
        deviceScaleFactor,
        mobile: false,
      });
      // The emulation sends no event. Another media type makes Chromium evaluate its media queries, as a real change would.
      await page.emulateMedia({ media: deviceScaleFactor === 1 ? null : 'screen' });
      await expect.poll(ratios, selector).toEqual([deviceScaleFactor]);
    }
  }

  await expectToFollow('[data-region="workload"]');
  for (const view of ['timeline', 'sequence', 'history'] as const) {
    await openView(page, view);
    await expectToFollow(`[data-region="${view === 'timeline' ? 'lanes' : view}"]`);
  }
  await pressShortcut(page, '?');
  await page.locator('[data-legend-section="messages"] summary').click();
  await expectToFollow('[data-legend-section]');
});

/** Blanks the canvases that were painted in this thread since the last call, as a lost context does, and counts them. */
function loseContexts(): number {
  const scope = globalThis as { painted?: Set<CanvasRenderingContext2D> };
  if (scope.painted === undefined) {
    const painted = new Set<CanvasRenderingContext2D>();
    scope.painted = painted;
    const { prototype } = globalThis.CanvasRenderingContext2D ?? OffscreenCanvasRenderingContext2D;
    const { setTransform } = prototype;
    prototype.setTransform = function (this: CanvasRenderingContext2D, ...values: unknown[]) {
      painted.add(this);
      Reflect.apply(setTransform, this, values);
    };
  }
  const contexts = [...scope.painted].filter(({ canvas }) => canvas.isConnected !== false);
  scope.painted.clear();
  for (const context of contexts) context.reset();
  for (const { canvas } of contexts) canvas.dispatchEvent(new Event('contextrestored'));
  return contexts.length;
}

test('every canvas is painted again when its context is restored while the run is paused', async ({ page }) => {
  await openPage(page);
  const findPainter = () => page.workers().find((worker) => worker.url().includes('painter'));
  await expect.poll(findPainter).toBeDefined();
  await findPainter()?.evaluate(loseContexts);
  await page.evaluate(loseContexts);
  await inPage(page, (run) => run.act({ type: 'workload', rate: 5, reads: 0, keys: 1 }));
  await advanceBy(page, 2 * SECOND);

  /** Each round blanks only the canvases that the round before has made the page paint. */
  async function expectRepaints(lose: () => Promise<number> | undefined, canvases: number): Promise<void> {
    for (let round = 0; round < 4; round++) await expect.poll(lose).toBeGreaterThanOrEqual(canvases);
  }

  await expectRepaints(() => findPainter()?.evaluate(loseContexts), 1);
  await expectRepaints(() => page.evaluate(loseContexts), 2);
  for (const view of ['timeline', 'sequence', 'history'] as const) {
    await openView(page, view);
    await expect(page.locator(`[data-region="${view === 'timeline' ? 'lanes' : view}"] canvas[width]`).first()).toBeVisible();
    await expectRepaints(() => page.evaluate(loseContexts), (await page.locator('canvas:visible').count()) - 1);
  }
  await pressShortcut(page, '?');
  await page.locator('[data-legend-section="messages"] summary').click();
  await expect(page.locator('[data-legend-section] canvas[width]').first()).toBeVisible();
  await expectRepaints(() => page.evaluate(loseContexts), (await page.locator('canvas:visible').count()) - 1);
});

test("forced colours keep the fills of entries and quorum dots, in the system's theme", async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active', colorScheme: 'dark' });
  await openPage(page, { theme: 'light' });
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await advanceBy(page, SECOND);
  await actionButton(page, 'split').click();
  await advanceBy(page, 3 * SECOND);
  const fillOf = (selector: string) =>
    page
      .locator(selector)
      .first()
      .evaluate((element) => getComputedStyle(element).backgroundColor);
  const background = await fillOf('body');
  expect(await fillOf('[data-island-label] i[data-filled="true"]')).not.toBe(background);
  expect(await fillOf('[data-region="log"] [data-fill="applied"] > *')).not.toBe(background);
});
