/** Run state is published in throttled ticks during playback, and immediately while paused. */

import { describe, expect, test } from 'vitest';
import type { RunState } from '../../../src/workers/index.ts';
import { createStatePublisher } from '../../../src/workers/mainThread/statePublisher.ts';
import { createSceneRun } from '../../ui/inlineRun.ts';
import { frameOf, memberOf } from '../../view/buildFrame.ts';

/** A fake run whose frame changes on demand, and whose page takes `busy` ms to render each tick. */
function fakeRun(playing: boolean, busy = 17) {
  const current = { frame: { ...frameOf([]), time: 0 }, revision: 0 };
  const first = { phase: 'ready', playing, revision: 0 } as RunState;
  const publisher = createStatePublisher(first, () => ({ ...current }));
  const notifiedAt: number[] = [];
  let now = 0;
  let ticks = 0;
  publisher.subscribe(() => notifiedAt.push(now));
  const change = () => {
    current.revision++;
    current.frame = { ...current.frame, time: current.revision };
    publisher.publish();
  };
  /** Runs animation frames until then, with a change in each. */
  const run = (until: number, hasInput = false) => {
    while (now < until) {
      change();
      publisher.onAnimationFrame(now, hasInput);
      now += publisher.tickCount() === ticks ? 17 : busy;
      ticks = publisher.tickCount();
    }
  };
  return { publisher, current, notifiedAt, change, run };
}

describe('during playback', () => {
  test('changes of many frames are published together, ten times a second', () => {
    const { notifiedAt, run, publisher, current } = fakeRun(true);
    run(1_000);
    expect(notifiedAt.length).toBeGreaterThanOrEqual(8);
    expect(notifiedAt.length).toBeLessThanOrEqual(10);
    expect(publisher.publishedFrame().time).toBeLessThanOrEqual(current.revision);
  });

  test('in slow motion, constant changes are published within 70 ms, unless the clients are busy', () => {
    const lastIntervalWith = (workload: object | undefined) => {
      const { publisher, current, notifiedAt, run } = fakeRun(true);
      Object.assign(current.frame, { faults: { ...current.frame.faults, workload } });
      publisher.update({ factor: 1 / 50 });
      run(3_000);
      return (notifiedAt.at(-1) ?? 0) - (notifiedAt.at(-2) ?? 0);
    };
    expect(lastIntervalWith(undefined)).toBeLessThanOrEqual(70);
    expect(lastIntervalWith({})).toBeGreaterThanOrEqual(250);
  });

  test('busy clients slow the ticks to two a second, but do not delay an election', () => {
    const { publisher, current, notifiedAt, run } = fakeRun(true);
    Object.assign(current.frame, { members: [memberOf(1, '1', 1)], faults: { ...current.frame.faults, workload: {} } });
    run(1_000);
    const [before = 0, last = 0] = notifiedAt.slice(-2);
    expect(last - before).toBe(510);
    current.frame = { ...current.frame, members: [memberOf(1, '1', 1, { role: 'candidate' })] };
    run(1_017);
    expect(publisher.publishedFrame().members[0]?.role).toBe('candidate');
  });

  test('the result of an action is published in the next frame', () => {
    const { publisher, change, notifiedAt, run } = fakeRun(true);
    run(200);
    publisher.onAnimationFrame(210);
    const before = notifiedAt.length;
    publisher.forceTick();
    change();
    publisher.onAnimationFrame(215);
    expect(notifiedAt.length).toBe(before + 1);
    change();
    publisher.onAnimationFrame(232);
    expect(notifiedAt.length).toBe(before + 1);
  });

  test('a page that renders slowly gets fewer ticks, and keeps most of its time for animation', () => {
    const { notifiedAt, run } = fakeRun(true, 100);
    run(4_000);
    expect(notifiedAt.length).toBeGreaterThanOrEqual(7);
    expect(notifiedAt.length).toBeLessThanOrEqual(10);
  });

  test.each([
    [17, 255],
    [34, 272],
    [100, 814],
    [700, 1_907],
  ])('constant change that takes %i ms to render is published every %i ms', (busy, interval) => {
    const { notifiedAt, run } = fakeRun(true, busy);
    run(30_000);
    const [before = 0, last = 0] = notifiedAt.slice(-2);
    expect(last - before).toBe(interval);
  });

  test.each([
    [17, 255],
    [100, 1_307],
  ])('constant input delays only a slow page, and not for ever: %i ms to render give %i ms', (busy, interval) => {
    const { notifiedAt, run } = fakeRun(true, busy);
    run(30_000, true);
    const [before = 0, last = 0] = notifiedAt.slice(-2);
    expect(last - before).toBe(interval);
  });

  test.each([
    [false, 2],
    [true, 1],
  ])('a run passes on whether the user gives input (%s)', (hasInput, tickCount) => {
    const run = createSceneRun('open');
    run.setSpeed(1 / 1000);
    run.play();
    const before = run.publishTicks();
    // The first tick takes 200 ms to render, so the second is due at 700 ms.
    for (const nowMs of [0, 200, 800]) run.animate(nowMs, hasInput);
    expect(run.publishTicks() - before).toBe(tickCount);
  });

  test('a change of the speed does not show a new frame between two ticks', () => {
    const { publisher, change, current, run } = fakeRun(true);
    run(200);
    const shown = publisher.timedFrame();
    change();
    publisher.update({ factor: 1 });
    expect(publisher.timedFrame()).toBe(shown);
    publisher.onAnimationFrame(1_000);
    expect(publisher.timedFrame()).toBe(current.frame);
  });

  test('one tick without a change restores the full rate', () => {
    const { notifiedAt, run, publisher, change } = fakeRun(true);
    run(3_000);
    for (const now of [4_000, 4_017, 5_000, 5_017]) publisher.onAnimationFrame(now);
    change();
    const before = notifiedAt.length;
    publisher.onAnimationFrame(5_102);
    expect(notifiedAt.length).toBe(before + 1);
  });
});

test('while paused everything is published immediately', () => {
  const { notifiedAt, change, publisher, current } = fakeRun(false);
  change();
  change();
  expect(notifiedAt).toHaveLength(2);
  expect(publisher.publishedFrame()).toBe(current.frame);
});

test('a pause publishes the current frame', () => {
  const { publisher, change, current, run } = fakeRun(true);
  run(40);
  change();
  publisher.pause();
  expect([publisher.state().playing, publisher.publishedFrame()]).toEqual([false, current.frame]);
});

test('a fast-forward publishes only its final frame', async () => {
  const { publisher, notifiedAt, change } = fakeRun(false);
  await publisher.withhold(async () => {
    for (let step = 0; step < 5; step++) change();
    expect(notifiedAt).toEqual([]);
  });
  expect(notifiedAt.length).toBe(1);
  expect(publisher.publishedFrame().time).toBe(5);
});

test('a fast-forward in which only time passes is published once', async () => {
  const { publisher, notifiedAt, current } = fakeRun(false);
  await publisher.withhold(async () => {
    current.frame = { ...current.frame, time: current.frame.time + 9_000_000 };
  });
  expect(notifiedAt).toHaveLength(1);
  publisher.publish();
  expect(notifiedAt).toHaveLength(1);
});
