/**
 * Counts the function calls on the page's main thread with V8's precise coverage. Unlike a time, a count hardly depends on the
 * machine.
 */
import type { Page } from 'playwright';

const STEPS = 40;
const SECOND = 1_000_000;

export type CallCounts = Readonly<Record<'heartbeats' | 'election' | 'keys' | 'put' | 'scrub', number>>;

/**
 * Steps a paused page through heartbeats, an election and a put, and types the ten keys of that put. `scrub` is the mean
 * of the moves that then drag the scrubber backwards through 20 s of a workload.
 *
 * @param open loads the page in English and in Detailed. Counting begins before it, because optimized code is not counted.
 */
export async function countCallsOfScenes(page: Page, open: () => Promise<unknown>): Promise<CallCounts> {
  const session = await page.context().newCDPSession(page);
  await session.send('Profiler.enable');
  await session.send('Profiler.startPreciseCoverage', { callCount: true });
  await open();
  const whenIdle = () => page.evaluate('etcdscope.whenIdle()');
  const advanceTo = (time: string) => page.evaluate(`etcdscope.run().advanceTo(${time})`).then(whenIdle);
  async function count(play: () => Promise<void>): Promise<number> {
    await whenIdle();
    await session.send('Profiler.takePreciseCoverage');
    await play();
    const { result } = await session.send('Profiler.takePreciseCoverage');
    const functions = result.flatMap(({ url, functions }) => (url.includes('/assets/') ? functions : []));
    return functions.reduce((sum, { ranges }) => sum + (ranges[0]?.count ?? 0), 0);
  }
  const countSteps = (duration: number) =>
    count(async () => {
      for (let step = 0; step < STEPS; step++) await advanceTo(`etcdscope.run().live() + ${duration / STEPS}`);
    });

  await advanceTo(String(7 * SECOND));
  const heartbeats = await countSteps(SECOND / 5);
  await page
    .getByRole('button', { name: /^Crash leader/ })
    .first()
    .click();
  const election = await countSteps(2 * SECOND);
  await page.keyboard.press('/');
  const keys = await count(async () => {
    for (const key of 'put /a/b 1') await page.keyboard.type(key).then(whenIdle);
  });
  await page.keyboard.press('Enter');
  const put = await countSteps(80_000);

  await advanceTo(`etcdscope.run().live() + ${SECOND}`);
  await page.keyboard.type('fault workload 10/s\n').then(whenIdle);
  await advanceTo(`etcdscope.run().live() + ${20 * SECOND}`);
  const box = await page.locator('[data-region="timeline"] canvas').first().boundingBox();
  if (box === null) throw new Error('The scrubber is not visible.');
  const moveTo = (share: number) => page.mouse.move(box.x + share * box.width, box.y + box.height - 6).then(whenIdle);
  await moveTo(0.8);
  await page.mouse.down();
  const drag = await count(async () => {
    for (let step = 1; step <= STEPS; step++) await moveTo(0.8 - (0.4 * step) / STEPS);
  });
  await page.mouse.up();
  await session.detach();
  return { heartbeats, election, keys, put, scrub: Math.round(drag / STEPS) };
}
