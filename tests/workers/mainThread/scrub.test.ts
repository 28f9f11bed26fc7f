/** A drag of the playhead publishes one frame in each animation frame. */
import { expect, it } from 'vitest';
import { SECOND } from '../../../src/sim/index.ts';
import { createSceneRun } from '../../ui/inlineRun.ts';

it('publishes only the last move before an animation frame, even if nothing but the time has changed', () => {
  const run = createSceneRun('open');
  run.scrub(1 * SECOND);
  run.scrub(2 * SECOND);
  expect(run.playhead()).toBe(2 * SECOND);
  expect(run.publishedFrame().time).toBe(run.live());
  run.animate(16);
  expect(run.publishedFrame().time).toBe(2 * SECOND);
  run.scrub(2 * SECOND + 1);
  run.animate(32);
  expect(run.publishedFrame().time).toBe(2 * SECOND + 1);
  expect(run.state()).toMatchObject({ isScrubbing: true, hasJumped: true, playing: false });
  run.dispose();
});

it.each(['seek', 'pause', 'play'] as const)('ends with %s', (method) => {
  const run = createSceneRun('open');
  run.scrub(2 * SECOND);
  run[method](2 * SECOND);
  expect(run.state().isScrubbing).toBe(false);
  run.dispose();
});
