/**
 * Compares the page with RaftScope: alternately in one browser, with the same load and playback speed. Prints `{"figures": […]}`.
 * Run by `npm run bench -- ui --raftscope FOLDER`, where FOLDER is a checkout of ongardie/raftscope with its two submodules.
 * Results are in docs/dev/performance.md. A worker draws our messages, so the `main-thread` figures count the main thread's own
 * animation frames, in a second period in which a script requests every one.
 *
 *     tsx scripts/bench/compareRaftscope.ts FOLDER
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Browser, type CDPSession, chromium, type Page } from 'playwright';
import { build } from 'vite';
import type { BenchFigure } from '../../src/cli/bench/figure.ts';
import { serve } from '../../src/cli/page/staticServer.ts';
import { CHROMIUM_ARGS, obtainChromium } from '../test/findChromium.ts';
import { type DrawTimesScope, type Recorder, recordDrawTimes, recordMainThreadFrames } from './drawTimes.ts';
import { startPutWorkload } from './putWorkload.ts';
import { CASES, type Case, type FrameStats, frameFigures, startupFigures } from './raftscopeFigures.ts';
import { ETCDSCOPE, measureStartup } from './startupTime.ts';

const SECONDS = 8;
const ROUNDS = 3;
const SPEED = 1 / 100;

/** RaftScope's simulation runs from the load event on. */
const LOADED = "performance.getEntriesByType('navigation')[0].loadEventEnd";

interface Peer {
  readonly name: string;
  readonly url: string;
  /** Resolves once there is a leader and the playback speed is set. */
  begin(page: Page, members: number): Promise<void>;
  load(page: Page, perSecond: number): Promise<void>;
  /** Starts recording the frames of the worker that draws the stage. Undefined: the main thread draws it. */
  readonly recordPainter?: (page: Page) => Promise<Recorder>;
}

interface Measurement {
  readonly stage: FrameStats;
  readonly mainThread: FrameStats;
}

const log = (line: string) => process.stderr.write(`${line}\n`);

async function main(folder: string): Promise<void> {
  if (process.env.ETCDSCOPE_BUILT !== '1') await build({ logLevel: 'error' });
  const own = await serve({ root: 'dist' });
  const other = await serve({ root: folder });
  const peers = [raftscope(other.url), etcdscope(own.url)];
  const figures: BenchFigure[] = [];
  try {
    for (const each of CASES) {
      const found = new Map<string, Measurement[]>(peers.map(({ name }) => [name, []]));
      for (let round = 0; round < ROUNDS; round++) {
        await inBrowser(each.oneCore === true, async (browser) => {
          for (const peer of peers) {
            if (each.members !== undefined && peer.name === 'raftscope') continue;
            const stats = await measure(browser, peer, each);
            found.get(peer.name)?.push(stats);
            log(`${each.name}, ${peer.name}: ${JSON.stringify(stats)}, load ${loadavg()[0]?.toFixed(1)}`);
          }
        });
      }
      for (const [name, rounds] of found) {
        if (rounds.length === 0) continue;
        const stage = rounds.map((round) => round.stage);
        const mainThread = rounds.map((round) => round.mainThread);
        figures.push(...frameFigures(each, name, stage), ...frameFigures(each, `${name}/main-thread`, mainThread));
      }
    }
    for (const [name, times] of await measureStartup([
      ETCDSCOPE,
      { name: 'raftscope', root: folder, startTimeExpression: LOADED },
    ])) {
      figures.push(...startupFigures(name, times));
    }
    process.stdout.write(`${JSON.stringify({ figures })}\n`);
  } finally {
    await own.close();
    await other.close();
  }
}

async function measure(browser: Browser, peer: Peer, { requestsPerSecond, slower, members }: Case): Promise<Measurement> {
  const page = await openPage(browser);
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  await page.goto(peer.url);
  await peer.begin(page, members ?? 5);
  if (slower > 1) await session.send('Emulation.setCPUThrottlingRate', { rate: slower });
  if (requestsPerSecond > 0) await peer.load(page, requestsPerSecond);
  // Lets the number of requests in flight reach its steady state.
  await page.waitForTimeout(requestsPerSecond > 0 ? 10_000 : 1_500);
  // One after the other, because asking the main thread for every frame adds to its work.
  const painter = peer.recordPainter && (await sample(page, session, await peer.recordPainter(page)));
  const mainThread = await sample(page, session, await recordMainThreadFrames(page));
  await page.context().close();
  return { stage: painter ?? mainThread, mainThread };
}

async function sample(page: Page, session: CDPSession, scope: Recorder): Promise<FrameStats> {
  await scope.evaluate(() => {
    (globalThis as unknown as DrawTimesScope).drawn.length = 0;
  });
  const before = await taskTime(session);
  await page.waitForTimeout(SECONDS * 1_000);
  const stamps = await scope.evaluate(() => (globalThis as unknown as DrawTimesScope).drawn);
  const work = (await taskTime(session)) - before;
  const elapsed = (stamps.at(-1) ?? 0) - (stamps[0] ?? 0);
  const intervals = stamps.slice(1).map((stamp, i) => stamp - (stamps[i] ?? stamp));
  return {
    frames: round((1_000 * intervals.length) / elapsed),
    p99: round(intervals.sort((a, b) => a - b)[Math.floor(intervals.length * 0.99)] ?? Number.NaN),
    work: round((1_000 * work) / stamps.length),
  };
}

/** Total task time of the main thread, in seconds. */
async function taskTime(session: CDPSession): Promise<number> {
  const { metrics } = await session.send('Performance.getMetrics');
  return metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN;
}

async function openPage(browser: Browser): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 }, locale: 'en-GB', bypassCSP: true });
  const page = await context.newPage();
  // tsx wraps functions in a `__name` helper, which is missing when they are serialized into a page.
  await page.addInitScript({ content: 'globalThis.__name = (value) => value;' });
  await page.addInitScript(() => {
    localStorage.setItem('etcdscope.settings', JSON.stringify({ theme: 'light', language: 'en', visits: 9, chipsDone: [] }));
  });
  return page;
}

/** Launches through a wrapper script, so that the CPU affinity is set before the browser starts any thread. */
async function inBrowser<T>(oneCore: boolean, work: (browser: Browser) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'etcdscope-bench-'));
  const { path } = obtainChromium();
  const script = join(folder, 'chromium');
  writeFileSync(script, `#!/bin/sh\nexec ${oneCore ? 'taskset -c 0 ' : ''}'${path}' "$@"\n`, { mode: 0o755 });
  const browser = await chromium.launch({ executablePath: script, args: [...CHROMIUM_ARGS, '--disable-gpu'] });
  try {
    return await work(browser);
  } finally {
    await browser.close();
    rmSync(folder, { recursive: true, force: true });
  }
}

/** RaftScope redraws everything in every animation frame. */
function raftscope(url: string): Peer {
  return {
    name: 'raftscope',
    url,
    async begin(page) {
      const speed = (value: number) => page.evaluate(`$('#speed').slider('setValue', ${value})`);
      await speed(1); // a tenth
      await page.waitForFunction("state.current.servers.some((one) => one.state === 'leader')", undefined, { polling: 50 });
      await speed(-Math.log10(SPEED));
    },
    async load(page, perSecond) {
      await page.evaluate(`setInterval(() => {
        const key = new Event('keyup', { bubbles: true });
        key.keyCode = 67; // C: a request to the leader
        document.body.dispatchEvent(key);
      }, ${1_000 / perSecond})`);
    },
  };
}

function etcdscope(url: string): Peer {
  const ready = "window.etcdscope?.run().state().phase === 'ready'";
  return {
    name: 'etcdscope',
    url,
    async begin(page, members) {
      await page.waitForFunction(ready, undefined, { polling: 50 });
      if (members > 5) {
        await page.evaluate(`void window.etcdscope.open({ scenario: { members: ${members} }, openAt: 4e6 })`);
        await page.waitForFunction(ready, undefined, { polling: 50 });
      }
      await page.evaluate(`window.etcdscope.run().setSpeed(${SPEED})`);
    },
    load: startPutWorkload,
    recordPainter: recordDrawTimes,
  };
}

function round(value: number): number {
  return Math.round(value * 100) / 100;
}

const [folder] = process.argv.slice(2);
if (folder === undefined) throw new Error('usage: compareRaftscope.ts FOLDER');
await main(folder);
