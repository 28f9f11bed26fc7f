/** A drag of the playhead publishes ten frames a second, and each change of a role at once. */
import { expect, it } from 'vitest';
import { SECOND } from '../../../src/sim/index.ts';
import { createSceneRun } from '../../ui/inlineRun.ts';

it('publishes only the last move before a tick, even if nothing but the time has changed', () => {
  const run = createSceneRun('open');
  run.scrub(1 * SECOND);
  run.scrub(2 * SECOND);
  expect(run.playhead()).toBe(2 * SECOND);
  expect(run.publishedFrame().time).toBe(run.live());
  run.animate(16);
  expect(run.publishedFrame().time).toBe(2 * SECOND);
  run.animate(32);
  run.scrub(2 * SECOND + 1);
  run.animate(48);
  expect(run.publishedFrame().time).toBe(2 * SECOND);
  run.animate(116);
  expect(run.publishedFrame().time).toBe(2 * SECOND + 1);
  expect(run.state()).toMatchObject({ isScrubbing: true, hasJumped: true, playing: false });
  run.dispose();
});

it('publishes a move at once if it passes an election, or follows a rest', () => {
  const run = createSceneRun('open');
  const publishedAfter = (time: number, nowMs: number) => {
    run.scrub(time);
    run.animate(nowMs);
    run.animate(nowMs + 16);
    return run.publishedFrame().time;
  };
  publishedAfter(3 * SECOND, 0);
  expect(publishedAfter(1_000, 32)).toBe(1_000);
  for (let nowMs = 64; nowMs < 400; nowMs += 16) run.animate(nowMs);
  expect(publishedAfter(2_000, 400)).toBe(2_000);
  run.dispose();
});

it.each(['seek', 'pause', 'play'] as const)('ends with %s', (method) => {
  const run = createSceneRun('open');
  run.scrub(2 * SECOND);
  run[method](2 * SECOND);
  expect(run.state().isScrubbing).toBe(false);
  run.dispose();
});
