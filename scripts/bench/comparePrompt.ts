/**
 * Measures the prompt of `dist/`, in turns with another build if its folder is given.
 *
 *     tsx scripts/bench/comparePrompt.ts [--turns N] [FOLDER]
 *
 * A keystroke's cost is the main thread's CPU time, including the work that follows a worker's reply, and its latency is the time
 * to the end of the next frame. The waits at automatic speed follow the clock rather than the machine, so they are measured once.
 */
import type { Browser, Page } from 'playwright';
import { SECOND } from '../../src/sim/index.ts';
import { compareBuilds, type Figures, openPlan } from './compareBuilds.ts';
import { CONSOLE_INPUT } from './inputLatency.ts';
import { median } from './median.ts';
import { snapshotWithKeys } from './storeView.ts';

const LINE = 'get /some/key';
const KEY_INTERVAL_MS = 100;
/** Every key matches every prefix of the line, which is the most work for completion. */
const STORES = [5, 10_000].map((count) => ({ count, snapshot: snapshotWithKeys('/some/key', count, count) }));

/** The lease's wait includes the grant and the put. */
const WAITS = [
  { name: '30 puts', targetSeconds: 10, line: 'for i in $(seq 30); do etcdctl put k$i v; done', isOver: hasChanges('k30', 1) },
  {
    name: 'sleep 5',
    targetSeconds: 7,
    line: 'sleep 5',
    isOver: `document.querySelector('${CONSOLE_INPUT}[data-waiting]') === null`,
  },
  {
    name: 'lease of 10 s',
    targetSeconds: 20,
    line: "etcdctl put leased v --lease=$(etcdctl lease grant 10 | cut -d' ' -f2)",
    isOver: hasChanges('leased', 2),
  },
];

function hasChanges(key: string, count: number): string {
  return `etcdscope.run().frame().changes.get('${key}')?.length === ${count}`;
}

async function openPrompt(browser: Browser, url: string, scenario: object): Promise<Page> {
  const page = await openPlan(browser, url, { scenario: { seed: 1, ...scenario }, journal: [], openAt: 4 * SECOND });
  await page.evaluate('etcdscope.run().play(); etcdscope.wake(); etcdscope.run().verifyReplay().then(etcdscope.whenIdle)');
  await page.click(CONSOLE_INPUT);
  return page;
}

async function measureKeystroke(page: Page, keyCount: number): Promise<Figures> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const cpuMs = async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    return 1000 * (metrics.find(({ name }) => name === 'ThreadTime')?.value ?? Number.NaN);
  };
  // A warm-up, which loads the lazy chunks.
  await page.keyboard.type(LINE, { delay: KEY_INTERVAL_MS });
  await page.locator(CONSOLE_INPUT).selectText();
  // The Event Timing API rounds to 8 ms and reports nothing below 16 ms.
  await page.evaluate(`globalThis.latencies = [];
    addEventListener('keydown', ({ timeStamp }) =>
      requestAnimationFrame(() => setTimeout(() => latencies.push(performance.now() - timeStamp))), true)`);
  const before = await cpuMs();
  await page.keyboard.type(LINE, { delay: KEY_INTERVAL_MS });
  const cost = ((await cpuMs()) - before) / LINE.length;
  if ((await page.inputValue(CONSOLE_INPUT)) !== LINE) throw new Error('the prompt has lost keystrokes');
  const latency = median(await page.evaluate<number[]>('latencies'));
  return { [`${keyCount} keys: CPU, ms`]: cost, [`${keyCount} keys: latency, ms`]: latency };
}

/** In seconds; Infinity if it takes more than `maxSeconds`. */
async function measureWait(page: Page, { line, isOver }: (typeof WAITS)[number], maxSeconds: number): Promise<number> {
  await page.fill(CONSOLE_INPUT, line);
  const start = performance.now();
  const seconds = () => (performance.now() - start) / 1000;
  await page.keyboard.press('Enter');
  await page.waitForSelector(`${CONSOLE_INPUT}[data-waiting]`);
  while (!(await page.evaluate(isOver))) {
    if (seconds() > maxSeconds) {
      await page.keyboard.press('Control+c');
      return Number.POSITIVE_INFINITY;
    }
    await page.waitForTimeout(100);
  }
  return seconds();
}

await compareBuilds([{ name: 'dist', root: 'dist', query: '' }], async (browser, url, { root }, turn) => {
  const figures: Record<string, number> = {};
  for (const { count, snapshot } of STORES) {
    const page = await openPrompt(browser, url, { snapshot });
    Object.assign(figures, await measureKeystroke(page, count));
    await page.close();
  }
  if (turn > 0) return figures;
  const page = await openPrompt(browser, url, {});
  for (const wait of WAITS) {
    // Earlier builds would take minutes.
    figures[`${wait.name}, s`] = await measureWait(page, wait, wait.targetSeconds * (root === 'dist' ? 2 : 1));
    // The next wait starts from an idle cluster.
    await page.waitForSelector(`${CONSOLE_INPUT}:not([data-waiting])`);
    await page.waitForFunction('etcdscope.run().state().factor < 1');
  }
  await page.close();
  return figures;
});
