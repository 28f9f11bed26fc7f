/**
 * Benchmarks the built page in headless Chromium without a GPU, and prints `{"figures": […]}`. Run by `npm run bench -- ui`;
 * results are in docs/dev/performance.md. Each function describes its method.
 *
 *     tsx scripts/bench/ui.ts [PART...]
 *
 * It measures the named `PARTS`, or all of them. With ETCDSCOPE_BUILT=1 it does not build the page first.
 */
import { loadavg } from 'node:os';
import { type Browser, type CDPSession, chromium, type Page } from 'playwright';
import { build } from 'vite';
import type { BenchFigure } from '../../src/cli/bench/figure.ts';
import { serve } from '../../src/cli/page/staticServer.ts';
import { DEFAULT_WORKLOAD } from '../../src/sim/index.ts';
import { BUDGETS, measureVisit, sum } from '../checks/checkSize.ts';
import { CHROMIUM_ARGS, obtainChromium } from '../test/findChromium.ts';
import { countCallsOfScenes } from './callCounts.ts';
import { type DrawTimesScope, framesPerSecond, recordDrawTimes } from './drawTimes.ts';
import { TRACE_OPTIONS, workPerFrame } from './frameWork.ts';
import { measureInputLatency } from './inputLatency.ts';
import { countCalls, loadedScripts, measureDiagram, measureInspector } from './inspection.ts';
import { measureLessonEdit } from './lessonEdit.ts';
import { measureMotion } from './motion.ts';
import { measurePageLoad } from './pageLoad.ts';
import { ETCDSCOPE, measureStartup } from './startupTime.ts';
import { measureRegionFrameRates, measureStoreOpening, snapshotWithKeys } from './storeView.ts';

/** The part of the scripting API (src/ui/app/scriptingApi.ts) that this benchmark uses. */
interface ScriptingApi {
  run(): Run;
  open(plan: object): Run;
  paints(): number;
}
interface Run {
  state(): { readonly phase: string; readonly failure: string; readonly replayCheck: string };
  frame(): { readonly flights: readonly unknown[]; readonly members: readonly { readonly role: string }[] };
  live(): number;
  play(): void;
  pause(): void;
  seek(time: number): void;
  backToLive(): void;
  setSpeed(speed: number): void;
  whenIdle(): Promise<void>;
  advanceTo(time: number): Promise<void>;
  verifyReplay(): Promise<void>;
}
interface PageCounters {
  /** Number of `requestAnimationFrame` calls. */
  frameRequests: number;
  /** Milliseconds from navigation to the first frame with a leader in it. */
  alive: number;
}
declare global {
  interface Window {
    bench: PageCounters;
  }
}

const SECOND = 1_000_000;
const RUNS = 3;
/** Duration of one run, ms. */
const RUN_MS = 10_500;
const SEEKS = 300;
const log = (line: string) => process.stderr.write(`${line}\n`);
const load = () =>
  loadavg()
    .map((value) => value.toFixed(1))
    .join(' ');

const PARTS: Readonly<Record<string, (browser: Browser, url: string) => BenchFigure[] | Promise<BenchFigure[]>>> = {
  size: firstView,
  load: (browser) => measurePageLoad(browser, log),
  start: measureStartTimes,
  answer: answers,
  calls,
  frames,
  motion: (browser, url) => measureMotion(browser, url, log),
  seek: tenMinutes,
  inspection,
  store,
  edit: lessonEdit,
};

async function main(names: readonly string[]): Promise<void> {
  const parts = (names.length > 0 ? names : Object.keys(PARTS)).map((name) => {
    const part = PARTS[name];
    if (part === undefined) throw new Error(`unknown part ${name}; the parts are ${Object.keys(PARTS).join(', ')}`);
    return part;
  });
  if (process.env.ETCDSCOPE_BUILT !== '1') await build({ logLevel: 'error' });
  const server = await serve({ root: 'dist' });
  const browser = await chromium.launch({ executablePath: obtainChromium().path, args: [...CHROMIUM_ARGS] });
  log(`${browser.version()}, load ${load()}`);
  try {
    const figures: BenchFigure[] = [];
    for (const measure of parts) figures.push(...(await measure(browser, server.url)));
    log(`load ${load()}`);
    process.stdout.write(`${JSON.stringify({ figures })}\n`);
  } finally {
    await browser.close();
    await server.close();
  }
}

/** Everything that is transferred without an action of the user, workers and fonts included; gzip. */
function firstView(): BenchFigure[] {
  const bytes = sum(measureVisit('dist', BUDGETS['the first view with fonts']));
  return [{ id: 'ui/first-view', value: bytes / 1_000, unit: 'kB' }];
}

async function calls(browser: Browser, url: string): Promise<BenchFigure[]> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, locale: 'en-GB', bypassCSP: true });
  const counts = await countCallsOfScenes(page, async () => {
    await page.goto(`${url}?seed=1&view=detailed`);
    await page.waitForFunction("window.etcdscope?.run().state().phase === 'ready'");
  });
  await page.close();
  return Object.entries(counts).map(([scene, value]) => ({ id: `ui/calls-${scene}`, value, unit: 'calls' }));
}

/** Startup times with a cold cache. */
async function measureStartTimes(): Promise<BenchFigure[]> {
  const starts = await measureStartup([ETCDSCOPE]);
  return [...starts.values()].flatMap(({ content, alive }) => [
    { id: 'ui/members=5/first-content', value: content, unit: 'ms' },
    { id: 'ui/members=5/alive', value: alive, unit: 'ms' },
  ]);
}

async function answers(browser: Browser, url: string): Promise<BenchFigure[]> {
  return [...(await measureInputLatency(browser, url))].map(([name, value]) => ({ id: `ui/answer/${name}`, value, unit: 'ms' }));
}

/**
 * Frame timing with five members, 200 ms links, and 100 puts a second from four clients. `frame-rate` is the number of redraws of
 * the stage, divided by the seconds of the run. `interval` is the time between two redraws, on whichever thread. `work` is the main
 * thread's CPU time per frame, summed over the tasks of a Chromium trace (bus messages, React, painters, style, layout, paint, and
 * the tracing itself). Wall time would also count waiting for a core: of two cores, one draws and one runs six workers.
 */
async function frames(browser: Browser, url: string): Promise<BenchFigure[]> {
  const figures: BenchFigure[] = [];
  const worst = { interval99: 0, work50: 0 };
  const pausedPaints: number[] = [];
  const pausedFrames: number[] = [];
  for (const [name, speed] of [
    ['1:50', 1 / 50],
    ['1', 1],
  ] as const) {
    const samples: Record<'rate' | 'interval50' | 'interval99' | 'work50' | 'work99' | 'inflight', number[]> = {
      rate: [],
      interval50: [],
      interval99: [],
      work50: [],
      work99: [],
      inflight: [],
    };
    for (let run = 0; run < RUNS; run++) {
      const page = await open(browser, url);
      const from = 6 * SECOND;
      const duration = (speed === 1 ? 30 : 2) * SECOND;
      await openPlannedRun(page, { latency: 200_000 }, workload(from, from + 3 * SECOND + duration, 100), from + 3 * SECOND);
      await browser.startTracing(page, TRACE_OPTIONS);
      const painter = await recordDrawTimes(page);
      const inFlight = await page.evaluate(
        async ({ speed, lasts }) => {
          const run = (window as unknown as { etcdscope: ScriptingApi }).etcdscope.run();
          run.setSpeed(speed);
          run.play();
          const flights: number[] = [];
          for (const end = performance.now() + lasts; performance.now() < end;) {
            await new Promise((resolve) => setTimeout(resolve, 100));
            flights.push(run.frame().flights.length);
          }
          run.pause();
          await run.whenIdle();
          if (run.state().phase === 'failed') throw new Error(run.state().failure);
          return flights;
        },
        { speed, lasts: RUN_MS },
      );
      const drawn = await painter.evaluate(() => (globalThis as unknown as DrawTimesScope).drawn);
      samples.rate.push(framesPerSecond(drawn, RUN_MS));
      // Drops the first half second, while playback starts, and the last redraws, which belong to the pause.
      const workTimes = workPerFrame((await browser.stopTracing()).toString()).slice(15);
      const stamps = drawn.slice(30, -3);
      const intervals = stamps.slice(1).map((stamp, i) => stamp - (stamps[i] ?? stamp));
      samples.interval50.push(quantile(intervals, 0.5));
      samples.interval99.push(quantile(intervals, 0.99));
      samples.work50.push(quantile(workTimes, 0.5));
      samples.work99.push(quantile(workTimes, 0.99));
      samples.inflight.push(median(inFlight));
      const paused = await whilePaused(page);
      pausedPaints.push(paused.paints);
      pausedFrames.push(paused.frameRequests);
      log(
        `speed ${name}, run ${run + 1}: ${intervals.length} frames, ${median(inFlight)} in flight, interval ${quantile(intervals, 0.5).toFixed(1)} / ` +
          `${quantile(intervals, 0.99).toFixed(1)} ms, work ${quantile(workTimes, 0.5).toFixed(2)} / ${quantile(workTimes, 0.99).toFixed(2)} ms, ` +
          `paused ${paused.paints} paints, ${paused.frameRequests} frames, load ${load()}`,
      );
      await page.context().close();
    }
    const id = `ui/members=5/inflight=200/speed=${name}`;
    figures.push(
      { id: `${id}/inflight`, value: median(samples.inflight), unit: 'count' },
      { id: `${id}/frame-rate`, value: median(samples.rate), unit: 'fps' },
      { id: `${id}/interval-p50`, value: median(samples.interval50), unit: 'ms' },
      { id: `${id}/interval-p99`, value: median(samples.interval99), unit: 'ms' },
      { id: `${id}/work-p50`, value: median(samples.work50), unit: 'ms' },
      { id: `${id}/work-p99`, value: median(samples.work99), unit: 'ms' },
    );
    worst.interval99 = Math.max(worst.interval99, median(samples.interval99));
    worst.work50 = Math.max(worst.work50, median(samples.work50));
  }
  return [
    ...figures,
    { id: 'ui/members=5/inflight=200/interval-p99', value: worst.interval99, unit: 'ms' },
    { id: 'ui/members=5/inflight=200/work-p50', value: worst.work50, unit: 'ms' },
    { id: 'ui/members=5/inflight=200/paused-paints', value: Math.max(...pausedPaints), unit: 'count' },
    { id: 'ui/members=5/inflight=200/paused-frames', value: Math.max(...pausedFrames), unit: 'count' },
  ];
}

/** Counts painter calls and requested animation frames during two paused seconds. */
async function whilePaused(page: Page): Promise<{ readonly paints: number; readonly frameRequests: number }> {
  return page.evaluate(async () => {
    const { etcdscope } = window as unknown as { etcdscope: ScriptingApi };
    const wait = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
    await wait(1_500); // the frame loop idles on briefly after a pause
    const before = { paints: etcdscope.paints(), frameRequests: window.bench.frameRequests };
    await wait(2_000);
    return { paints: etcdscope.paints() - before.paints, frameRequests: window.bench.frameRequests - before.frameRequests };
  });
}

/**
 * Seek time and memory after ten virtual minutes at 20 puts a second. Seeks go to random times and are measured from the call to
 * the end of the frame that shows the result. Heaps are measured after garbage collection, and include array buffers.
 */
async function tenMinutes(browser: Browser, url: string): Promise<BenchFigure[]> {
  const page = await open(browser, url);
  const end = 600 * SECOND;
  await openPlannedRun(page, {}, workload(2 * SECOND, end, 20), 2 * SECOND);
  const started = Date.now();
  for (let minute = 1; minute <= 10; minute++) {
    await page.evaluate(
      async (to) => {
        const run = (window as unknown as { etcdscope: ScriptingApi }).etcdscope.run();
        await run.advanceTo(to);
        await run.verifyReplay();
      },
      minute * 60 * SECOND,
    );
    log(`${minute} of 10 virtual minutes after ${((Date.now() - started) / 1_000).toFixed(0)} s`);
  }
  const replayCheck = await page.evaluate(
    () => (window as unknown as { etcdscope: ScriptingApi }).etcdscope.run().state().replayCheck,
  );
  if (replayCheck !== 'same') throw new Error(`the historian's run differs from the page's: ${replayCheck}`);
  const heaps = await heapsOf(page);
  log(`heaps: ${[...heaps].map(([name, bytes]) => `${name} ${(bytes / 1e6).toFixed(0)} MB`).join(', ')}`);
  const seeks = await page.evaluate(
    async ({ count, end }) => {
      const run = (window as unknown as { etcdscope: ScriptingApi }).etcdscope.run();
      const times: number[] = [];
      let random = 12_345;
      for (let seek = 0; seek < count; seek++) {
        random = (Math.imul(random, 1_103_515_245) + 12_345) >>> 1;
        const to = Math.floor((random / 2 ** 31) * end);
        const before = performance.now();
        run.seek(to);
        // The page's frame callback was registered first and runs before this one. The message arrives after the frame has ended.
        await new Promise((resolve) => requestAnimationFrame(resolve));
        await new Promise((resolve) => {
          const { port1, port2 } = new MessageChannel();
          port1.onmessage = resolve;
          port2.postMessage(undefined);
        });
        times.push(performance.now() - before);
      }
      run.backToLive();
      return times;
    },
    { count: SEEKS, end },
  );
  log(`seeks: ${quantile(seeks, 0.5).toFixed(1)} ms p50, ${quantile(seeks, 0.99).toFixed(1)} p99, load ${load()}`);
  await page.context().close();
  return [
    { id: 'ui/members=5/minutes=10/seek-p50', value: quantile(seeks, 0.5), unit: 'ms' },
    { id: 'ui/members=5/minutes=10/seek-p99', value: quantile(seeks, 0.99), unit: 'ms' },
    { id: 'ui/members=5/minutes=10/heap-page', value: (heaps.get('page') ?? Number.NaN) / 1e6, unit: 'MB' },
    { id: 'ui/members=5/minutes=10/heap-historian', value: (heaps.get('historian') ?? Number.NaN) / 1e6, unit: 'MB' },
    { id: 'ui/members=5/minutes=10/heap-bus', value: (heaps.get('bus') ?? Number.NaN) / 1e6, unit: 'MB' },
  ];
}

/** The sequence diagram and the inspector after ten virtual minutes at 5 puts a second, which send about 100,000 messages. */
async function inspection(browser: Browser, url: string): Promise<BenchFigure[]> {
  const page = await open(browser, url);
  const end = 600 * SECOND;
  await openPlannedRun(page, {}, workload(2 * SECOND, end, 5), end);
  await page.evaluate(() => (window as unknown as { etcdscope: ScriptingApi }).etcdscope.run().verifyReplay());
  const scriptsBefore = await loadedScripts(page);
  const { messages, open: openTime, pans } = await measureDiagram(page);
  const inspections = await measureInspector(page, end);
  log(`inspector: ${inspections.map((ms) => ms.toFixed(0)).join(' ')} ms, load ${load()}`);
  // The diagram's and the inspector's code is what opening them has loaded.
  const scripts = (await loadedScripts(page)).filter((url) => !scriptsBefore.includes(url));
  const openCalls = await countCalls(page, scripts);
  await page.click('[data-switch-to="log"]');
  const closedCalls = await countCalls(page, scripts);
  await page.context().close();
  return [
    { id: 'ui/diagram/messages', value: messages, unit: 'count' },
    { id: 'ui/diagram/open', value: openTime, unit: 'ms' },
    ...pans.flatMap(({ zoom, intervals }) => [
      { id: `ui/diagram/pan/zoom=${zoom}/interval-p50`, value: quantile(intervals, 0.5), unit: 'ms' },
      { id: `ui/diagram/pan/zoom=${zoom}/interval-p99`, value: quantile(intervals, 0.99), unit: 'ms' },
    ]),
    { id: 'ui/inspector/minutes=10/open-p50', value: quantile(inspections, 0.5), unit: 'ms' },
    { id: 'ui/inspector/minutes=10/open-max', value: Math.max(...inspections), unit: 'ms' },
    { id: 'ui/diagram/open/calls', value: openCalls, unit: 'count' },
    { id: 'ui/diagram+inspector/closed/calls', value: closedCalls, unit: 'count' },
  ];
}

/** The Store view with 10,000 keys and 100,000 revisions, and beside the log under a workload of 10 requests a second. */
async function store(browser: Browser, url: string): Promise<BenchFigure[]> {
  const large = await open(browser, url);
  await openPlannedRun(
    large,
    { snapshot: snapshotWithKeys('/jobs/', 10_000, 100_000) },
    workload(3 * SECOND, 4 * SECOND, 1),
    4 * SECOND,
  );
  const [first = Number.NaN, ...later] = await measureStoreOpening(large);
  await large.context().close();
  const busy = await open(browser, url);
  const action = { type: 'workload', ...DEFAULT_WORKLOAD, rate: 10 };
  await openPlannedRun(busy, {}, [{ at: 3 * SECOND, order: 0, action }], 8 * SECOND);
  const rates = await measureRegionFrameRates(busy);
  await busy.context().close();
  log(`frames a second: store ${rates.store.map(Math.round).join(' ')}, log ${rates.log.map(Math.round).join(' ')}`);
  return [
    { id: 'ui/store/keys=10000/first-open', value: first, unit: 'ms' },
    { id: 'ui/store/keys=10000/open', value: median(later), unit: 'ms' },
    { id: 'ui/store/requests=10/frame-rate', value: median(rates.store), unit: 'fps' },
    { id: 'ui/log/requests=10/frame-rate', value: median(rates.log), unit: 'fps' },
  ];
}

async function lessonEdit(browser: Browser, url: string): Promise<BenchFigure[]> {
  const page = await open(browser, url);
  const value = await measureLessonEdit(page);
  await page.context().close();
  return [{ id: 'ui/editor/edit', value, unit: 'ms' }];
}

/** Opens a fresh page that counts its animation frames, and waits for a leader. */
async function open(browser: Browser, url: string): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, locale: 'en-GB' });
  const page = await context.newPage();
  page.on('pageerror', (error) => log(`page: ${error.stack ?? error.message}`));
  // tsx wraps functions in a `__name` helper, which is missing when they are serialized into a page.
  await page.addInitScript({ content: 'globalThis.__name = (value) => value;' });
  await page.addInitScript(() => {
    // Poses as a returning user, so that first-visit hints are not measured.
    localStorage.setItem('etcdscope.settings', JSON.stringify({ theme: 'light', language: 'en', visits: 9, chipsDone: [] }));
    const counters: PageCounters = { frameRequests: 0, alive: 0 };
    window.bench = counters;
    const request = window.requestAnimationFrame.bind(window);
    window.requestAnimationFrame = (callback) => {
      counters.frameRequests++;
      return request(callback);
    };
    const poll = () => {
      const { etcdscope } = window as unknown as { etcdscope?: ScriptingApi };
      const run = etcdscope?.run();
      if (run?.state().phase === 'ready' && run.frame().members.some((member) => member.role === 'leader'))
        counters.alive = performance.now();
      else request(poll);
    };
    request(poll);
  });
  await page.goto(url);
  await page.waitForFunction(() => window.bench.alive > 0, undefined, { polling: 50 });
  return page;
}

/** Opens a run with the given journal, paused at `openAt`. */
async function openPlannedRun(page: Page, scenario: object, journal: readonly object[], openAt: number): Promise<void> {
  const failure = await page.evaluate(
    async (plan) => {
      const { etcdscope } = window as unknown as { etcdscope: ScriptingApi };
      const run = etcdscope.open(plan);
      run.pause();
      while (run.state().phase === 'starting') await new Promise((resolve) => setTimeout(resolve, 50));
      if (run.state().phase === 'ready' && !run.frame().members.some((member) => member.role === 'leader'))
        return 'there is no leader';
      return run.state().failure;
    },
    { scenario, journal, openAt },
  );
  if (failure !== '') throw new Error(failure);
}

/** Evenly spaced puts from four clients, round-robin over the members. */
function workload(from: number, to: number, perSecond: number): object[] {
  const journal: object[] = [];
  for (let at = from; at < to; at += SECOND / perSecond) {
    const call = journal.length + 1;
    const request = {
      type: 'put',
      key: `key${call % 50}`,
      value: `value ${call}`,
      lease: '0000000000000000',
      prevKv: false,
      ignoreValue: false,
      ignoreLease: false,
    };
    const endpoints = [1 + (call % 5)];
    const action = {
      type: 'call',
      client: 1 + (call % 4),
      call,
      endpoints,
      request,
      timeout: 5 * SECOND,
      requireLeader: false,
      text: '',
    };
    journal.push({ at, order: journal.length, action });
  }
  return journal;
}

/** Heap usage in bytes of the page and of each worker, by role, after garbage collection. */
async function heapsOf(page: Page): Promise<ReadonlyMap<string, number>> {
  const session = await page.context().newCDPSession(page);
  const heaps = new Map<string, number>();
  const used = (usage: { usedSize: number; backingStorageSize?: number }) => usage.usedSize + (usage.backingStorageSize ?? 0);
  await session.send('HeapProfiler.collectGarbage');
  heaps.set('page', used(await session.send('Runtime.getHeapUsage')));
  const workers: { readonly role: string; readonly sessionId: string }[] = [];
  session.on('Target.attachedToTarget', ({ sessionId, targetInfo }) => workers.push({ role: targetInfo.title, sessionId }));
  await session.send('Target.setAutoAttach', { autoAttach: true, waitForDebuggerOnStart: false, flatten: false });
  for (const { role, sessionId } of workers) {
    await sendToWorker(session, sessionId, 'HeapProfiler.collectGarbage');
    // The CDP documents the type of this result.
    heaps.set(role, used((await sendToWorker(session, sessionId, 'Runtime.getHeapUsage')) as Parameters<typeof used>[0]));
  }
  await session.detach();
  return heaps;
}

let lastMessageId = 0;

/** Sends a CDP command to a worker through its page's session. */
function sendToWorker(session: CDPSession, sessionId: string, method: string): Promise<unknown> {
  const id = ++lastMessageId;
  return new Promise((fulfil) => {
    const listen = (event: { readonly message: string }) => {
      const answer = JSON.parse(event.message) as { readonly id?: number; readonly result?: unknown };
      if (answer.id !== id) return;
      session.off('Target.receivedMessageFromTarget', listen);
      fulfil(answer.result);
    };
    session.on('Target.receivedMessageFromTarget', listen);
    void session.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id, method, params: {} }) });
  });
}

function median(values: readonly number[]): number {
  return quantile(values, 0.5);
}

/** The smallest value that at least `share` of the values do not exceed. */
function quantile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil(sorted.length * share) - 1)] ?? Number.NaN;
}

await main(process.argv.slice(2));
