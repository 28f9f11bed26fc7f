/** Measures the Store view: how fast it opens on a large store, and the main thread's frame rate with it and with the log. */
import type { Page } from 'playwright';
import { assert, type Bytes, ZERO_ID } from '../../src/base/index.ts';
import { defaultPut } from '../../src/console/program/defaultRequests.ts';
import { beginWrite, endWrite, writePut } from '../../src/engine/kv/index.ts';
import { captureState, encodeSnapshotFile } from '../../src/engine/server/index.ts';
import { advanceInline, createInlineRun, freshScenario, SECOND } from '../../src/sim/index.ts';
import { HELPERS } from './inspection.ts';

const TURNS = 3;
const TURN_MS = 5_000;
const CONTENT = { log: '[data-region="log"]', store: '[data-region="store"] [data-bar]' } as const;

/** A snapshot file with numbered keys, which are written in turns. */
export function snapshotWithKeys(prefix: string, keyCount: number, revisionCount: number): Bytes {
  const run = createInlineRun(freshScenario(1, 1));
  advanceInline(run, 2 * SECOND);
  const member = run.hosts.get(1)?.member;
  assert(member !== undefined, 'the member has started');
  for (let i = 0; i < revisionCount; i++) {
    const write = beginWrite(member.kv);
    writePut(write, defaultPut(`${prefix}${i % keyCount}`, `v${i}`, ZERO_ID));
    endWrite(write);
  }
  return encodeSnapshotFile(captureState(member));
}

/** Milliseconds from the click to the end of the first frame with a bar. The first opening also loads the view's code. */
export async function measureStoreOpening(page: Page): Promise<number[]> {
  await page.evaluate(`${HELPERS}; etcdscope.run().verifyReplay().then(etcdscope.whenIdle)`);
  const times: number[] = [];
  for (let turn = 0; turn <= TURNS; turn++) {
    times.push(await switchTo(page, 'store'));
    await switchTo(page, 'log');
  }
  return times;
}

/** Animation frames per second at real time and a quarter of the CPU, with each region in turns. */
export async function measureRegionFrameRates(page: Page): Promise<Record<keyof typeof CONTENT, number[]>> {
  const session = await page.context().newCDPSession(page);
  await page.evaluate(`${HELPERS}; etcdscope.run().setSpeed(1); etcdscope.run().play(); etcdscope.wake()`);
  await session.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  const rates: Record<keyof typeof CONTENT, number[]> = { log: [], store: [] };
  for (let turn = 0; turn < TURNS; turn++)
    for (const region of ['store', 'log'] as const) {
      await switchTo(page, region);
      await page.waitForTimeout(1_000);
      rates[region].push(
        await page.evaluate<number>(`(async () => {
          const start = performance.now();
          let frames = 0;
          for (; performance.now() < start + ${TURN_MS}; frames++) await new Promise(requestAnimationFrame);
          return (1000 * frames) / (performance.now() - start);
        })()`),
      );
    }
  return rates;
}

function switchTo(page: Page, region: keyof typeof CONTENT): Promise<number> {
  return page.evaluate<number>(`(async () => {
    const start = performance.now();
    document.querySelector('[data-switch-to="${region}"]').click();
    await frameWhen(() => document.querySelector('${CONTENT[region]}') !== null);
    return performance.now() - start;
  })()`);
}
