/**
 * Bounds the layouts and the list's elements while a script keeps sending puts. `scripts/bench/compareBusy.ts` measures the times.
 *
 * @covers src/ui/core/rendering
 * @covers src/ui/regions/changes
 * @covers src/ui/regions/console/output
 */
import { expect, type Page } from '@playwright/test';
import { PUT } from '../../scripts/bench/putWorkload.ts';
import { expectAccessibleInBothThemes } from './axe.ts';
import { test } from './fixtures.ts';
import { changeList } from './headline.ts';
import { advanceBy, advanceUntilAnswered, inPage, openPage, pause, ready, SECOND, typeLine } from './helpers.ts';
import { actionButton, branchList, closeView, menuItem, moreLinesButton, openView, panel, toasts } from './navigation.ts';

declare global {
  interface Window {
    layoutReads: { readonly inObserver: string[]; readonly elsewhere: string[] };
  }
}

const TICKS = 12;

/** Sends ten puts before each publish tick, so that the load does not depend on the machine's speed. */
function playTicks(page: Page, count: number): Promise<void> {
  return inPage(
    page,
    async (run, { count, action }) => {
      for (let tick = 0; tick < count; tick++) {
        const now = run.publishTicks();
        for (let i = 0; i < 10; i++) run.act({ ...action, call: 1_000 + 10 * now + i });
        while (run.publishTicks() === now) await new Promise(requestAnimationFrame);
      }
    },
    { count, action: PUT },
  );
}

/** An init script: records the reads that need a layout. It ignores scroll events, which precede a frame's changes. */
function recordLayoutReads(): void {
  let isInObserver = false;
  window.layoutReads = { inObserver: [], elsewhere: [] };
  window.ResizeObserver = class extends ResizeObserver {
    constructor(callback: ResizeObserverCallback) {
      super((...args) => {
        isInObserver = true;
        callback(...args);
        isInObserver = false;
      });
    }
  };
  const needsLayout = /^((offset|client|scroll)(Width|Height|Top|Left)|getBoundingClientRect|scrollIntoView|scrollTo)$/;
  for (const { prototype } of [Element, HTMLElement])
    for (const [name, descriptor] of Object.entries(Object.getOwnPropertyDescriptors(prototype))) {
      if (!needsLayout.test(name)) continue;
      const part = descriptor.get === undefined ? 'value' : 'get';
      const recorded = new Proxy(descriptor[part], {
        apply(original, element, args) {
          if (window.event?.type !== 'scroll') window.layoutReads[isInObserver ? 'inObserver' : 'elsewhere'].push(name);
          return Reflect.apply(original, element, args);
        },
      });
      Object.defineProperty(prototype, name, { [part]: recorded });
    }
}

test('a busy page has one layout for each publish tick, and renders only a part of its 200 changes', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 });
  await openPage(page);
  await advanceUntilAnswered(page);
  const list = changeList(page).getByRole('listbox');
  const row = (position: number) => list.locator(`[aria-posinset="${position}"]`);
  await inPage(
    page,
    async (run, action) => {
      for (let call = 100; call < 300; call++) {
        run.act({ ...action, call });
        if (call % 5 === 4) await run.advanceTo(run.live() + 2_000);
      }
      run.setSpeed(1 / 250);
      run.play();
    },
    PUT,
  );
  await playTicks(page, 3);

  const session = await page.context().newCDPSession(page);
  const publishTicks = () => inPage(page, (run) => run.publishTicks());
  const before = await publishTicks();
  await session.send('Performance.enable');
  await playTicks(page, TICKS);
  const { metrics } = await session.send('Performance.getMetrics');
  const layouts = metrics.find(({ name }) => name === 'LayoutCount')?.value;
  expect(layouts, 'the counter works').toBeGreaterThan(TICKS / 2);
  // A bar that is fitted again, or a lazy-loaded chunk, adds a few.
  expect.soft(layouts).toBeLessThanOrEqual(1.5 * ((await publishTicks()) - before));
  // The newest blocks have up to 33 rows. Up to three blocks that have just left the view stay until the next render.
  expect(await list.getByRole('option').count()).toBeLessThanOrEqual(63);
  expect(await list.locator('*').count()).toBeLessThanOrEqual(300);

  await inPage(page, (run) => run.pause());
  await ready(page);
  await expect(row(200)).toBeInViewport();
  await expectAccessibleInBothThemes(page, '[data-region="changes"]');

  await test.step('the keyboard reaches the oldest rows, and a screen reader their positions', async () => {
    await list.press('Home');
    await expect(row(1)).toBeInViewport();
    for (let i = 1; i < 25; i++) await page.keyboard.press('ArrowDown');
    await expect(row(25)).toBeInViewport();
    await expect(row(25)).toHaveAttribute('aria-setsize', '200');
    await expect(list).toHaveAttribute('aria-activedescendant', String(await row(25).getAttribute('id')));
  });

  await test.step('scrolling renders the rows in between', async () => {
    await expect(row(100)).toHaveCount(0);
    await list.evaluate((element) => element.scrollIntoView({ block: 'center' }));
    await expect(row(100)).toBeInViewport();
    await list.press('End');
    await expect(row(200)).toBeInViewport();
  });
});

test('during playback, the views read sizes and scroll positions only in observers', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.addInitScript(recordLayoutReads);
  await openPage(page);
  await advanceBy(page, SECOND);
  await inPage(page, (run) => run.seek(run.live() - 500_000));
  await actionButton(page, 'put').click();
  await expect(toasts(page).getByText('Started a new branch')).toBeVisible();
  await pause(page);

  async function expectReadsInObservers(view: string): Promise<void> {
    await ready(page);
    await inPage(page, async (run) => {
      // `useFocusInView` measures the page two frames after the focus has moved.
      for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
      window.layoutReads = { inObserver: [], elsewhere: [] };
      run.setSpeed(1 / 10);
      run.play();
    });
    await playTicks(page, 4);
    await pause(page);
    await ready(page);
    const { inObserver, elsewhere } = await page.evaluate(() => window.layoutReads);
    expect(inObserver.length, `${view}: the recorder works`).toBeGreaterThan(0);
    expect.soft(elsewhere, view).toEqual([]);
  }

  await openView(page, 'timeline');
  await expect(branchList(page)).toBeVisible();
  await expectReadsInObservers('branches');

  await openView(page, 'events');
  await openView(page, 'memberLog');
  await page.locator('[data-menu="lineLevel"] > button').click();
  await menuItem(page, 'debug').click();
  await expectReadsInObservers('events and server log');
  await expect(page.locator('[role="option"][aria-current="time"]')).toBeInViewport();
  await expect(panel(page, 'memberLog').getByRole('listitem').last()).toBeInViewport();

  await closeView(page, 'events');
  await closeView(page, 'memberLog');
  await openView(page, 'store');
  await typeLine(page, 'watch k');
  await expectReadsInObservers('Store and console');
});

test('a full scrollback keeps following a watch, and End resumes that', async ({ page }) => {
  await openPage(page);
  await typeLine(page, 'watch k');
  await advanceBy(page, SECOND);
  const scrollback = page.locator('[data-region="prompt"] [role="log"]');
  const printEvents = (firstCall: number, rounds: number, puts: number) =>
    inPage(
      page,
      async (run, { action, firstCall, rounds, puts }) => {
        for (let call = firstCall; call < firstCall + rounds * puts; call++) {
          run.act({ ...action, call });
          if ((call + 1) % puts === 0) await run.advanceTo(run.live() + 100_000);
        }
      },
      { action: PUT, firstCall, rounds, puts },
    );
  const lastLine = scrollback.locator('[data-line]').last();

  await printEvents(1_000, 3, 50);
  await expect(scrollback.locator('[data-line]')).toHaveCount(400);
  // On a busy page, the scroll event that following causes fires after the next output has been rendered.
  await scrollback.evaluate((element) =>
    new MutationObserver(() => element.dispatchEvent(new Event('scroll'))).observe(element, { childList: true }),
  );
  await printEvents(2_000, 4, 5);
  await ready(page);
  await expect(lastLine).toBeInViewport();

  await scrollback.evaluate((element) => element.scrollTo(0, 1_000));
  await expect(moreLinesButton(page)).toBeVisible();
  await printEvents(3_000, 1, 5);
  await ready(page);
  await expect(lastLine).not.toBeInViewport();
  await scrollback.press('End');
  await printEvents(4_000, 2, 5);
  await ready(page);
  await expect(lastLine).toBeInViewport();
});
