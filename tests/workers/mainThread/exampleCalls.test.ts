/** The page's last example put stays out of the user's scene. */
import { expect, onTestFinished, test } from 'vitest';
import { MILLISECOND } from '../../../src/sim/index.ts';
import { openPageRun } from '../../../src/workers/mainThread/runImplementation.ts';
import { freshRunSetup } from '../../../src/workers/shared/runSetup.ts';
import { startWorker } from './inlineWorkers.ts';

async function open() {
  const run = openPageRun(freshRunSetup(5, 1), startWorker);
  onTestFinished(() => run.dispose());
  await run.whenIdle();
  return run;
}

test.each([
  ['cancels it during playback', true, 2],
  ['keeps it while paused', false, 3],
])('a keystroke %s', async (_, isPlaying, calls) => {
  const run = await open();
  if (!isPlaying) run.pause();
  run.setTyping(true);
  await run.advanceTo(4_500 * MILLISECOND);
  expect(run.journal()).toHaveLength(calls);
});

test('an action during playback follows it once it is under way', async () => {
  const run = await open();
  await run.advanceTo(4_152 * MILLISECOND);
  run.play();
  run.act({ type: 'crash', member: 1 });
  for (let frame = 0; frame < 10; frame++) {
    run.animate(0);
    await run.whenIdle();
  }
  await run.advanceTo(run.live() + 1);
  expect(run.journal().at(-1)?.action.type).toBe('crash');
  const others = run.frame().members.slice(1);
  expect(others.map(({ appliedIndex }) => appliedIndex)).toEqual(others.map(({ log }) => log.end - 1));
  expect(run.frame().calls.filter(({ state }) => state === 'open')).toEqual([]);
});
