/** Playback may advance to `safeUntil` while a large line is being read, so the line must not change before that time. */
import { expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../src/sim/index.ts';
import { createFrameBuilder, largeLineOf, project } from '../../src/view/index.ts';
import { createSceneRun, put } from '../ui/inlineRun.ts';

test('a line is not safe beyond the instant at which a request counts as waiting', async () => {
  const run = createSceneRun('noquorum');
  const start = run.live();
  run.act(put(10, 3, 'color', 'blue'));
  await run.advanceTo(start + 50 * MILLISECOND);
  // This fault takes the line from the put.
  run.act({ type: 'clock', member: 4, rate: 0.5 });
  await run.advanceTo(start + SECOND);
  const waitsAt = run.frame().changeList.find(({ type }) => type === 'waits')?.at ?? expect.fail('the put waits');
  const builder = createFrameBuilder(run.recording());
  const lineAt = (time: number) => largeLineOf(builder, project(builder, time), { exampleCalls: 0, wording: () => [] }, Infinity);

  const before = lineAt(waitsAt - MILLISECOND);
  expect(lineAt(waitsAt + 1).key).not.toBe(before.key);
  expect(before.safeUntil).toBe(waitsAt);
});
