/**
 * Measures the Detailed and the Simple view of `dist/` in turns, beside another build if its folder is given.
 *
 *     tsx scripts/bench/compareViews.ts [--turns N] [FOLDER]
 *
 * Five members serve 10 requests a second at real time, and the main thread has a quarter of its speed. Work is the mean per frame,
 * because texts change in too few frames for the median to include them. The first load is that of `pageLoad.ts`.
 */
import type { Browser } from 'playwright';
import { DEFAULT_WORKLOAD, SECOND } from '../../src/sim/index.ts';
import { compareBuilds, type Figures, openPlan, type Subject } from './compareBuilds.ts';
import { TRACE_OPTIONS, workPerFrame } from './frameWork.ts';
import { CPU_SLOWDOWN, latencyOf, openMemberMenu } from './inputLatency.ts';
import { median } from './median.ts';
import { GOALS, load } from './pageLoad.ts';

const WARM_UP_MS = 2_000;
const TRACE_MS = 5_000;
const MENU_OPENINGS = 3;
const PLAN = {
  scenario: { seed: 1 },
  journal: [{ at: 3 * SECOND, order: 0, action: { type: 'workload', ...DEFAULT_WORKLOAD, rate: 10 } }],
  openAt: 8 * SECOND,
};

async function measure(browser: Browser, url: string, { query }: Subject): Promise<Figures> {
  const firstLoad = await load(browser, url, { ...GOALS.cluster, query });
  const page = await openPlan(browser, url + query, PLAN);
  await page.evaluate('etcdscope.run().setSpeed(1); etcdscope.run().play(); etcdscope.wake()');
  const closeMenu = () => page.press('[role="menu"]', 'Escape');
  // Loads the menu's chunks.
  await openMemberMenu(page);
  await closeMenu();
  await page.mouse.move(0, 0);
  await page.waitForTimeout(WARM_UP_MS);
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
  await browser.startTracing(page, TRACE_OPTIONS);
  await page.waitForTimeout(TRACE_MS);
  const work = workPerFrame((await browser.stopTracing()).toString());
  const menus: number[] = [];
  while (menus.length < MENU_OPENINGS) {
    menus.push(await latencyOf(page, openMemberMenu));
    await closeMenu();
  }
  await page.close();
  return {
    'work per frame, ms': work.reduce((sum, ms) => sum + ms, 0) / work.length,
    frames: work.length,
    'member’s menu, ms': median(menus),
    'first load, ms': firstLoad.ms,
  };
}

await compareBuilds(
  [
    { name: 'Detailed', root: 'dist', query: '' },
    { name: 'Simple', root: 'dist', query: '?view=simple' },
  ],
  measure,
);
