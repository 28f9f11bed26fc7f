/**
 * Measures input latency, from a key press or click to the next paint, with the Event Timing API. The cluster is under load
 * meanwhile, and the main thread is throttled to a quarter of its speed.
 */
import type { Browser, Page } from 'playwright';
import { median } from './median.ts';
import { startPutWorkload } from './putWorkload.ts';

export const CPU_SLOWDOWN = 4;
const PUTS_PER_SECOND = 10;
const SPEED = 1 / 100;
const ROUNDS = 5;
/** Wait before and after each interaction, ms. */
const SETTLE_MS = 700;
/** How long a button or key is held down, ms. */
const PRESS_MS = 80;

/** Opens a page that plays in slow motion, and on which a script keeps sending puts. */
export async function openBusyPage(browser: Browser, url: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, locale: 'en-GB', bypassCSP: true });
  await page.addInitScript(OBSERVE_LATENCY);
  await page.goto(url);
  await page.waitForFunction("window.etcdscope?.run().state().phase === 'ready'");
  await page.waitForSelector(CONSOLE_INPUT);
  await page.evaluate(`window.etcdscope.run().setSpeed(${SPEED})`);
  await startPutWorkload(page, PUTS_PER_SECOND);
  return page;
}

/** Returns the median latency of each interaction, in ms. */
export async function measureInputLatency(browser: Browser, url: string, rounds = ROUNDS): Promise<ReadonlyMap<string, number>> {
  const page = await openBusyPage(browser, url);
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
  const samples = new Map<string, number[]>();
  // Round 0 is a warm-up that loads the lazy chunks.
  for (let round = 0; round <= rounds; round++)
    for (const [name, act, undo] of INTERACTIONS) {
      const longest = await latencyOf(page, act);
      if (round > 0) samples.set(name, [...(samples.get(name) ?? []), longest]);
      await undo?.(page);
    }
  await page.close();
  return new Map([...samples].map(([name, latencies]) => [name, median(latencies)]));
}

/** In ms, on a page that runs `OBSERVE_LATENCY`. */
export async function latencyOf(page: Page, act: Interaction): Promise<number> {
  await page.waitForTimeout(SETTLE_MS);
  await page.evaluate('answers.length = 0');
  await act(page);
  await page.waitForTimeout(SETTLE_MS);
  return page.evaluate<number>('Math.max(0, ...answers)');
}

export const CONSOLE_INPUT = '[data-region="prompt"] input';

type Interaction = (page: Page) => Promise<void>;

const press = (selector: string): Interaction => {
  return async (page) => {
    const box = await page.locator(selector).first().boundingBox();
    if (box === null) throw new Error(`${selector} is not visible`);
    await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2);
    await page.waitForTimeout(PRESS_MS);
    await page.mouse.down();
    await page.waitForTimeout(PRESS_MS);
    await page.mouse.up();
  };
};
const key = (name: string): Interaction => {
  return (page) => page.keyboard.press(name, { delay: PRESS_MS });
};

export const openMemberMenu = press('[data-stage-member="2"] circle');

const INTERACTIONS: readonly (readonly [name: string, act: Interaction, undo?: Interaction])[] = [
  // A script's `focus()` is not timed, so it would hide as much of the console's opening as the page does synchronously.
  ['console', press(CONSOLE_INPUT)],
  ['letter', key('k')],
  [
    'command',
    async (page) => {
      await page.locator(CONSOLE_INPUT).fill('get k1');
      await key('Enter')(page);
    },
    key('Escape'),
  ],
  ['member', openMemberMenu, key('Escape')],
  ['pause', key('Space'), key('Space')],
  ['cut', press('button[data-cluster-action="cut"]'), key('Escape')],
  ['split', press('button[data-cluster-action="split"]'), press('button[data-cluster-action="heal"]')],
  ['view', press('[data-menu="view"] > button'), key('Escape')],
  ['help', key('?'), key('Escape')],
  ['language', press('[data-action="language"]'), press('[data-action="language"]')],
];

/** Runs in the page and collects each interaction's duration (ms) in `answers`. Browsers report none below 16 ms. */
export const OBSERVE_LATENCY = `
  localStorage.setItem('etcdscope.settings', JSON.stringify({ theme: 'light', language: 'en', visits: 9, chipsDone: [] }));
  globalThis.answers = [];
  new PerformanceObserver((list) => {
    for (const { interactionId, duration } of list.getEntries()) if (interactionId > 0) answers.push(duration);
  }).observe({ type: 'event', durationThreshold: 16 });
`;
