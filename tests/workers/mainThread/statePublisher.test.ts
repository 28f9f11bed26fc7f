/** Run state is published in throttled ticks during playback, and immediately while paused. */
import { describe, expect, test } from 'vitest';
import type { Frame } from '../../../src/view/index.ts';
import type { RunState } from '../../../src/workers/index.ts';
import { createStatePublisher } from '../../../src/workers/mainThread/statePublisher.ts';

/** A fake run whose frame changes on demand, and whose page takes `busy` ms to render each tick. */
function told(playing: boolean, busy = 17) {
  const picture = { frame: { time: 0 } as Frame, revision: 0 };
  const first = { phase: 'ready', playing, revision: 0 } as RunState;
  const teller = createStatePublisher(first, () => ({ ...picture }));
  const heard: number[] = [];
  let now = 0;
  let beats = 0;
  teller.subscribe(() => heard.push(now));
  const change = () => {
    picture.revision++;
    picture.frame = { time: picture.revision } as Frame;
    teller.publish();
  };
  /** Runs animation frames until then, with a change in each. */
  const run = (until: number) => {
    while (now < until) {
      change();
      teller.onAnimationFrame(now);
      now += teller.tickCount() === beats ? 17 : busy;
      beats = teller.tickCount();
    }
  };
  return { teller, picture, heard, change, run };
}

describe('during playback', () => {
  test('changes of many frames are published together, ten times a second', () => {
    const { heard, run, teller, picture } = told(true);
    run(1_000);
    expect(heard.length).toBeGreaterThanOrEqual(8);
    expect(heard.length).toBeLessThanOrEqual(10);
    expect(teller.publishedFrame().time).toBeLessThanOrEqual(picture.revision);
  });

  test('the result of an action is published in the next frame', () => {
    const { teller, change, heard, run } = told(true);
    run(200);
    teller.onAnimationFrame(210);
    const before = heard.length;
    teller.forceTick();
    change();
    teller.onAnimationFrame(215);
    expect(heard.length).toBe(before + 1);
    change();
    teller.onAnimationFrame(232);
    expect(heard.length).toBe(before + 1);
  });

  test('a page that renders slowly gets fewer ticks, and keeps most of its time for animation', () => {
    const { heard, run } = told(true, 100);
    run(4_000);
    expect(heard.length).toBeGreaterThanOrEqual(7);
    expect(heard.length).toBeLessThanOrEqual(10);
  });
});

test('while paused everything is published immediately', () => {
  const { heard, change, teller, picture } = told(false);
  change();
  change();
  expect(heard).toHaveLength(2);
  expect(teller.publishedFrame()).toBe(picture.frame);
});

test('a pause publishes the current frame', () => {
  const { teller, change, picture, run } = told(true);
  run(40);
  change();
  teller.pause();
  expect([teller.state().playing, teller.publishedFrame()]).toEqual([false, picture.frame]);
});

test('a fast-forward publishes only its final frame', async () => {
  const { teller, heard, change } = told(false);
  await teller.withhold(async () => {
    for (let step = 0; step < 5; step++) change();
    expect(heard).toEqual([]);
  });
  expect(heard.length).toBe(1);
  expect(teller.publishedFrame().time).toBe(5);
});
