/**
 * Bounds the work that a click or key causes on a paused page, in counts that do not depend on the machine's speed.
 * `scripts/bench/inputLatency.ts` measures the times.
 *
 * @covers src/ui/core/rendering
 * @covers src/ui/core/stores
 */
import { expect, type Page } from '@playwright/test';
import { countCallsOfScenes } from '../../scripts/bench/callCounts.ts';
import { test } from './fixtures.ts';
import { openPage, ready } from './helpers.ts';
import { openConsole, QUICK_ACTIONS } from './navigation.ts';

declare global {
  interface Window {
    renderCount: number;
  }
}

interface Work {
  /** Renders of React components. */
  readonly renders: number;
  /** Elements whose style was computed, summed over all recalculations. */
  readonly styledElements: number;
  /** Layouts that the page's own scripts waited for. */
  readonly forcedLayouts: number;
}

/** The parts of React's internal tree that are read here. */
interface Fiber {
  readonly flags: number;
  readonly child: Fiber | null;
  readonly sibling: Fiber | null;
  readonly alternate: Fiber | null;
}

interface TraceEvent {
  readonly name: string;
  readonly pid: number;
  readonly args: {
    readonly elementCount?: number;
    readonly beginData?: { readonly stackTrace?: readonly { readonly url: string }[] };
  };
}

/** An init script: counts renders as React's developer tools do, through the hook that production builds also call. */
function countRenders(): void {
  const PERFORMED_WORK = 1;
  const visit = (first: Fiber | null): void => {
    for (let fiber = first; fiber !== null; fiber = fiber.sibling) {
      window.renderCount += fiber.flags & PERFORMED_WORK;
      if (fiber.child !== fiber.alternate?.child) visit(fiber.child);
    }
  };
  const onCommitFiberRoot = (_renderer: number, root: { readonly current: Fiber }) => visit(root.current);
  Object.assign(window, {
    renderCount: 0,
    __REACT_DEVTOOLS_GLOBAL_HOOK__: { supportsFiber: true, inject: () => 1, onCommitFiberRoot },
  });
}

/**
 * Playwright measures an element that it waits for, which forces a layout if it comes before the next frame. Its scripts have no
 * URL.
 */
function isForcedByPage({ name, args }: TraceEvent): boolean {
  const [caller] = args.beginData?.stackTrace ?? [];
  return name === 'Layout' && Boolean(caller?.url);
}

/** Counts from `act` until the page is idle, so deferred work is included. */
async function measure(page: Page, act: () => Promise<void>): Promise<Work> {
  const browser = page.context().browser();
  await ready(page);
  await browser?.startTracing(page, {
    categories: ['blink.user_timing', 'devtools.timeline', 'disabled-by-default-devtools.timeline.stack'],
  });
  await page.evaluate(() => {
    window.renderCount = 0;
    performance.mark('input');
  });
  await act();
  await ready(page);
  const renders = await page.evaluate(() => window.renderCount);
  const trace: readonly TraceEvent[] = JSON.parse(String(await browser?.stopTracing())).traceEvents;
  // The trace also covers the browser's own pages.
  const pagePid = trace.find(({ name }) => name === 'input')?.pid;
  const events = trace.filter(({ pid }) => pid === pagePid);
  return {
    renders,
    styledElements: events.reduce((sum, { name, args }) => sum + (name === 'UpdateLayoutTree' ? (args.elementCount ?? 0) : 0), 0),
    forcedLayouts: events.filter(isForcedByPage).length,
  };
}

test('heartbeats, an election, a put, typing and a move of the scrubber make a bounded number of calls', async ({ page }) => {
  const counts = await countCallsOfScenes(page, () => openPage(page));
  const limits = { heartbeats: 450_000, election: 700_000, keys: 130_000, put: 1_200_000, scrub: 75_000 };
  for (const scene of ['heartbeats', 'election', 'keys', 'put', 'scrub'] as const) {
    expect(counts[scene], `${scene}: the counter works`).toBeGreaterThan(1_000);
    expect.soft(counts[scene], scene).toBeLessThan(limits[scene]);
  }
});

test('a click or key renders, restyles and measures only a bounded part of the page', async ({ page }) => {
  await page.addInitScript(countRenders);
  await openPage(page);
  const click = (selector: string) => () => page.locator(selector).first().click();
  const press = (key: string) => () => page.keyboard.press(key);

  /** @param result selects an element that exists between `act` and `undo` */
  async function expectWork(
    name: string,
    act: () => Promise<void>,
    result: string,
    limits: Work,
    undo = press('Escape'),
  ): Promise<Work> {
    const show = async () => {
      await act();
      await page.locator(result).first().waitFor({ state: 'attached' });
    };
    const hide = async () => {
      await ready(page);
      await undo();
      await expect(page.locator(result)).toHaveCount(0);
    };
    // The first time loads the lazy chunks.
    await show();
    await hide();
    const work = await measure(page, show);
    await hide();
    expect(Math.min(work.renders, work.styledElements), `${name}: the counters work`).toBeGreaterThan(0);
    for (const count of ['renders', 'styledElements', 'forcedLayouts'] as const)
      expect.soft(work[count], `${name}: ${count}`).toBeLessThanOrEqual(limits[count]);
    return work;
  }

  const item = '[role="menu"] [data-choice]';
  const cut = `button${QUICK_ACTIONS.cutLink}`;
  const switchLanguage = click('[data-action="language"]');
  const menuWork = await expectWork('member', click('[data-stage-member="2"]'), item, {
    renders: 210,
    styledElements: 200,
    forcedLayouts: 5,
  });
  expect(menuWork.forcedLayouts, 'the counter sees that a menu measures itself').toBeGreaterThan(0);
  await expectWork('view', click('[data-menu="view"] > button'), item, { renders: 190, styledElements: 170, forcedLayouts: 4 });
  await expectWork('cut', click(cut), `${cut}[aria-pressed="true"]`, { renders: 65, styledElements: 50, forcedLayouts: 1 });
  const scrollback = '[data-region="prompt"] [role="log"]';
  await expectWork('console', press('/'), scrollback, { renders: 140, styledElements: 50, forcedLayouts: 1 });
  await expectWork('help', press('?'), 'dialog h2', { renders: 260, styledElements: 1000, forcedLayouts: 3 });
  // Each bar is measured again, in its full and its short form.
  await expectWork(
    'language',
    switchLanguage,
    'html[lang="zh-CN"]',
    { renders: 570, styledElements: 800, forcedLayouts: 8 },
    switchLanguage,
  );

  // The trace does not count the styles that are computed during a container's layout.
  await test.step('opening the console changes no property that the regions inherit', async () => {
    const inherited = () =>
      page
        .locator('[data-region="stage"]')
        .evaluate((stage) => [...stage.computedStyleMap()].filter(([name]) => name.startsWith('--')).map(String));
    const before = await inherited();
    await openConsole(page);
    expect(before.length).toBeGreaterThan(10);
    expect(await inherited()).toEqual(before);
  });
});
