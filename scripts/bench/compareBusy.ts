/**
 * Measures a page on which a script sends ten puts a second, for `dist/` and any other builds in turns. CPU time and layouts are
 * measured at full speed, and frames and clicks at a quarter of the CPU.
 *
 *     tsx scripts/bench/compareBusy.ts [--turns N] [FOLDER]
 */
import type { Browser } from 'playwright';
import { compareBuilds, type Figures, sampleWork } from './compareBuilds.ts';
import { CPU_SLOWDOWN, measureInputLatency, openBusyPage } from './inputLatency.ts';

/** The list of changes is full after this time. */
const WARM_UP_MS = 13_000;
const SAMPLE_MS = 8_000;
const CLICK_ROUNDS = 3;

const FRAMES_PER_SECOND = `(async () => {
  let count = 0;
  for (const end = performance.now() + ${SAMPLE_MS}; performance.now() < end; count++) await new Promise(requestAnimationFrame);
  return count / ${SAMPLE_MS / 1_000};
})()`;

async function measure(browser: Browser, origin: string): Promise<Figures> {
  const url = `${origin}?seed=1`;
  const page = await openBusyPage(browser, url);
  await page.waitForTimeout(WARM_UP_MS);
  const { cpuMs, layouts } = await sampleWork(page, SAMPLE_MS);
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
  const frames = await page.evaluate<number>(FRAMES_PER_SECOND);
  await page.close();
  const clicks = await measureInputLatency(browser, url, CLICK_ROUNDS);
  return { 'CPU, ms/s': cpuMs, 'layouts/s': layouts, 'frames/s': frames, ...Object.fromEntries(clicks) };
}

await compareBuilds([{ name: 'dist', root: 'dist', query: '' }], measure);
