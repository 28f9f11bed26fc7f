/**
 * Measures the sequence diagram and the inspector on a page with a long, paused run. Times run to the end of the frame with the
 * result.
 */
import type { Page } from 'playwright';
import { ROW_KIND } from '../../src/sim/index.ts';

const SURFACE = '[data-region="sequence"] [role="application"]';
const INSPECTOR = 'section[data-panel="inspector"]';
const PAN_FRAMES = 120;
const INSPECTIONS = 20;

/** Key presses that zoom out from one write: to the densest view that still has arrows, and to a fifth of the run. */
const ZOOMS = [
  ['write', 0],
  ['arrows', 5],
  ['ticks', 6],
] as const;

/** Runs in the page. `frameWhen` resolves after the first frame in which the condition holds. */
export const HELPERS = `
  globalThis.frameWhen = async (holds) => {
    const deadline = performance.now() + 30000;
    for (let isDone = false; !isDone; ) {
      if (performance.now() > deadline) throw new Error('timed out: ' + holds);
      await new Promise(requestAnimationFrame);
      const { port1, port2 } = new MessageChannel();
      port2.postMessage(0);
      await new Promise((resolve) => (port1.onmessage = resolve));
      isDone = holds();
    }
  };
  globalThis.press = (key, selector = '${SURFACE}') =>
    document.querySelector(selector).dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
`;

/** The URLs of the scripts that the page has loaded. */
export function loadedScripts(page: Page): Promise<string[]> {
  return page.evaluate<string[]>(
    `performance.getEntriesByType('resource').map(({ name }) => name).filter((url) => url.endsWith('.js'))`,
  );
}

/** Plays a second of the run, and counts the calls of functions in the given scripts with V8's precise coverage. */
export async function countCalls(page: Page, scripts: readonly string[]): Promise<number> {
  await page.evaluate('etcdscope.run().seek(5_000_000); etcdscope.wake(); etcdscope.whenIdle()');
  const session = await page.context().newCDPSession(page);
  await session.send('Profiler.enable');
  await session.send('Profiler.startPreciseCoverage', { callCount: true });
  await page.evaluate(`(async () => {
    const run = etcdscope.run();
    run.setSpeed(1);
    run.play();
    await frameWhen(() => run.playhead() > 6_000_000);
    run.pause();
  })()`);
  const { result } = await session.send('Profiler.takePreciseCoverage');
  await session.detach();
  const functions = result.flatMap(({ url, functions }) => (scripts.includes(url) ? functions : []));
  return functions.reduce((sum, { ranges }) => sum + (ranges[0]?.count ?? 0), 0);
}

export interface DiagramTimes {
  readonly messages: number;
  /** From the click on its menu item, with loading its code and indexing the whole run, ms. */
  readonly open: number;
  /** The times between frames while it is panned in every frame, ms. */
  readonly pans: readonly { readonly zoom: string; readonly intervals: readonly number[] }[];
}

export async function measureDiagram(page: Page): Promise<DiagramTimes> {
  await page.evaluate(`${HELPERS} etcdscope.whenIdle()`);
  await page.waitForSelector('[data-switch-to="sequence"]');
  const open = await page.evaluate<number>(`(async () => {
    const start = performance.now();
    document.querySelector('[data-switch-to="sequence"]').click();
    await frameWhen(() => document.querySelector('${SURFACE} canvas[width]') !== null);
    return performance.now() - start;
  })()`);
  const messages = await page.evaluate<number>(
    `etcdscope.run().recording().batches.reduce((sum, { kind }) => sum + kind.filter((code) => code === ${ROW_KIND.send}).length, 0)`,
  );
  await page.getByRole('checkbox', { name: 'Details' }).check();
  const pans = [];
  for (const [zoom, presses] of ZOOMS) {
    const stamps = await page.evaluate<number[]>(`(async () => {
      for (let i = 0; i < ${presses}; i++) press('-');
      const stamps = [];
      while (stamps.length <= ${PAN_FRAMES}) {
        document.querySelector('${SURFACE}').dispatchEvent(new WheelEvent('wheel', { deltaX: -20, cancelable: true }));
        stamps.push(await new Promise(requestAnimationFrame));
      }
      return stamps;
    })()`);
    pans.push({ zoom, intervals: stamps.slice(1).map((stamp, i) => stamp - (stamps[i] ?? stamp)) });
  }
  return { messages, open, pans };
}

/**
 * Selects an AppendEntries in the open diagram at times all over the run, and measures from Enter until the inspector shows its
 * fields. The first sample includes loading the inspector's code.
 */
export async function measureInspector(page: Page, end: number): Promise<number[]> {
  const times: number[] = [];
  for (let i = 1; i <= INSPECTIONS; i++) {
    // Multiples of the golden ratio spread evenly, and never stay near the previous time.
    const time = Math.round((0.01 + 0.98 * ((i * 0.618_034) % 1)) * end);
    times.push(
      await page.evaluate<number>(`(async () => {
        const textOf = (selector) => document.querySelector(selector)?.textContent ?? '';
        etcdscope.run().seek(${time});
        press('End');
        await etcdscope.whenIdle();
        for (let presses = 0; !textOf('[data-region="sequence"] [data-caption]').includes('(MsgApp,'); presses++) {
          if (presses === 50) throw new Error('found no AppendEntries');
          press('ArrowRight');
          await etcdscope.whenIdle();
        }
        const start = performance.now();
        press('Enter');
        await frameWhen(() => textOf('${INSPECTOR}').includes('prevLogIndex'));
        const elapsed = performance.now() - start;
        press('Escape', '${INSPECTOR}');
        press('Escape');
        await frameWhen(() => document.querySelector('${INSPECTOR}') === null);
        return elapsed;
      })()`),
    );
  }
  return times;
}
