/** Measures builds of the page in turns, so that a change in the machine's load affects them alike, and prints a table. */
import { loadavg } from 'node:os';
import { parseArgs } from 'node:util';
import { type Browser, chromium, type Page } from 'playwright';
import { serve } from '../../src/cli/page/staticServer.ts';
import { CHROMIUM_ARGS, obtainChromium } from '../test/findChromium.ts';
import { OBSERVE_LATENCY } from './inputLatency.ts';
import { median } from './median.ts';

export type Figures = Readonly<Record<string, number>>;

export interface Subject {
  readonly name: string;
  /** The build's folder. */
  readonly root: string;
  readonly query: string;
}

type Measure = (browser: Browser, url: string, subject: Subject, turn: number) => Promise<Figures>;

const IS_READY = "window.etcdscope?.run().state().phase === 'ready'";

/** @param plan the argument of `etcdscope.open` */
export async function openPlan(browser: Browser, url: string, plan: object): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 657 }, locale: 'en-GB', bypassCSP: true });
  await page.addInitScript(OBSERVE_LATENCY);
  await page.goto(url);
  await page.waitForFunction(IS_READY);
  await page.evaluate(`void etcdscope.open(${JSON.stringify(plan)})`);
  await page.waitForFunction(IS_READY);
  return page;
}

/** Returns the main thread's CPU time and its number of layouts, each per second, from `begin` on. */
export async function sampleWork(
  page: Page,
  durationMs: number,
  begin?: () => Promise<void>,
): Promise<Readonly<Record<'cpuMs' | 'layouts', number>>> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  await begin?.();
  await page.waitForTimeout(durationMs);
  const { metrics } = await session.send('Performance.getMetrics');
  await session.detach();
  const perSecond = (metric: string) => ((metrics.find(({ name }) => name === metric)?.value ?? Number.NaN) * 1e3) / durationMs;
  return { cpuMs: 1e3 * perSecond('TaskDuration'), layouts: perSecond('LayoutCount') };
}

/** The median of each figure over the turns that have it, with its range. */
function summarize(turns: readonly Figures[]): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.keys(turns[0] ?? {}).map((name) => {
      const all = turns.flatMap((turn) => turn[name] ?? []).map((value) => Number(value.toPrecision(3)));
      return [name, `${median(all)} (${Math.min(...all)}–${Math.max(...all)})`];
    }),
  );
}

/** Reads `[--turns N] [FOLDER...]` from the command line, and adds those builds to `own`. */
export async function compareBuilds(own: readonly Subject[], measure: Measure): Promise<void> {
  const { values, positionals } = parseArgs({ options: { turns: { type: 'string', default: '3' } }, allowPositionals: true });
  const subjects = [...positionals.map((root) => ({ name: root, root, query: '' })), ...own];
  const results = new Map<string, readonly Figures[]>();
  const browser = await chromium.launch({ executablePath: obtainChromium().path, args: [...CHROMIUM_ARGS] });
  try {
    for (let turn = 0; turn < Number(values.turns); turn++) {
      for (const subject of subjects) {
        const { name, root } = subject;
        const server = await serve({ root });
        const figures = await measure(browser, server.url, subject, turn).finally(() => server.close());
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
}
