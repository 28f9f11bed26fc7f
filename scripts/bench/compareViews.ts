/**
 * Measures the Detailed and the Simple view of `dist/` in turns, beside another build if its folder is given.
 *
 *     tsx scripts/bench/compareViews.ts [--turns N] [FOLDER]
 *
 * Five members serve 10 requests a second at real time, and the main thread has a quarter of its speed. Work is the mean per frame,
 * because texts change in too few frames for the median to include them. The first load is that of `pageLoad.ts`.
 */
import { loadavg } from 'node:os';
import { parseArgs } from 'node:util';
import { type Browser, chromium } from 'playwright';
import { serve } from '../../src/cli/page/staticServer.ts';
import { DEFAULT_WORKLOAD, SECOND } from '../../src/sim/index.ts';
import { CHROMIUM_ARGS, obtainChromium } from '../test/findChromium.ts';
import { TRACE_OPTIONS, workPerFrame } from './frameWork.ts';
import { CPU_SLOWDOWN, latencyOf, OBSERVE_LATENCY, openMemberMenu } from './inputLatency.ts';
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
const IS_READY = "window.etcdscope?.run().state().phase === 'ready'";

type Figures = Readonly<Record<string, number>>;

async function measure(browser: Browser, url: string, query: string): Promise<Figures> {
  const firstLoad = await load(browser, url, { ...GOALS.cluster, query });
  const page = await browser.newPage({ viewport: { width: 1366, height: 657 }, locale: 'en-GB', bypassCSP: true });
  await page.addInitScript(OBSERVE_LATENCY);
  await page.goto(url + query);
  await page.waitForFunction(IS_READY);
  await page.evaluate(`void etcdscope.open(${JSON.stringify(PLAN)})`);
  await page.waitForFunction(IS_READY);
  await page.evaluate('etcdscope.run().setPace(1); etcdscope.run().play(); etcdscope.wake()');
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

/** The median of each figure, with its range. */
function summarize(turns: readonly Figures[]): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.keys(turns[0] ?? {}).map((name) => {
      const all = turns.map((turn) => Number(turn[name]?.toPrecision(3)));
      return [name, `${median(all)} (${Math.min(...all)}–${Math.max(...all)})`];
    }),
  );
}

const { values, positionals } = parseArgs({ options: { turns: { type: 'string', default: '3' } }, allowPositionals: true });
const subjects = [
  ...positionals.map((root) => ({ name: root, root, query: '' })),
  { name: 'Detailed', root: 'dist', query: '' },
  { name: 'Simple', root: 'dist', query: '?view=simple' },
];
const results = new Map<string, readonly Figures[]>();
const browser = await chromium.launch({ executablePath: obtainChromium().path, args: [...CHROMIUM_ARGS] });
try {
  for (let turn = 0; turn < Number(values.turns); turn++) {
    for (const { name, root, query } of subjects) {
      const server = await serve({ root });
      const figures = await measure(browser, server.url, query).finally(() => server.close());
      process.stderr.write(`${name}: ${JSON.stringify(figures)}\n`);
      results.set(name, [...(results.get(name) ?? []), figures]);
    }
    // Each is first once.
    subjects.push(...subjects.splice(0, 1));
  }
} finally {
  await browser.close();
}
console.table(Object.fromEntries([...results].map(([name, turns]) => [name, summarize(turns)])));
process.stdout.write(`load average ${loadavg()[0]}\n`);
