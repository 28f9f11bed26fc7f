/**
 * Measures the main thread's CPU time during playback, and the time until a lesson plays, for `dist/` and any other builds in
 * turns.
 *
 *     tsx scripts/bench/compareWork.ts [--turns N] [FOLDER]
 */
import type { Browser, Page } from 'playwright';
import { DEFAULT_WORKLOAD, SECOND } from '../../src/sim/index.ts';
import { compareBuilds, type Figures, openPlan, sampleWork } from './compareBuilds.ts';
import { GOALS, load } from './pageLoad.ts';

const WARM_UP_MS = 3_000;
const SAMPLE_MS = 5_000;

/** ms of CPU time per second, from `begin` on. */
async function busyTime(page: Page, begin?: () => Promise<void>): Promise<number> {
  await page.waitForTimeout(WARM_UP_MS);
  return (await sampleWork(page, SAMPLE_MS, begin)).cpuMs;
}

async function measure(browser: Browser, url: string): Promise<Figures> {
  const lesson = await load(browser, url, GOALS.lesson);
  const page = await openPlan(browser, url, { scenario: { seed: 1 }, openAt: 4 * SECOND });
  const idle = await busyTime(page);
  const election = await busyTime(page, () =>
    page.locator('button[data-cluster-action]', { hasText: 'Crash leader' }).dispatchEvent('click'),
  );
  await page.evaluate(`etcdscope.run().act(${JSON.stringify({ type: 'workload', ...DEFAULT_WORKLOAD, rate: 10 })})`);
  const requests = await busyTime(page);
  await page.close();
  return { 'idle, ms/s': idle, 'election, ms/s': election, '10 requests/s, ms/s': requests, 'lesson plays, ms': lesson.ms };
}

await compareBuilds([{ name: 'dist', root: 'dist', query: '' }], measure);
