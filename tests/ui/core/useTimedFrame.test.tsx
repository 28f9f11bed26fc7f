// @vitest-environment happy-dom
/**
 * A value that changes with time alone follows the publish ticks, however paints and renders interleave.
 *
 * @module-tag long
 */
import { act, useEffect } from 'react';
import { expect, test } from 'vitest';
import { AppProvider, createAppServices } from '../../../src/ui/core/appContext.tsx';
import { useTimedFrame } from '../../../src/ui/core/hooks.ts';
import type { Painter } from '../../../src/ui/core/rendering/frameScheduler.ts';
import { createSettings } from '../../../src/ui/core/stores/settings.ts';
import { createSceneRun } from '../inlineRun.ts';
import { createTestRoot } from '../testRoot.ts';

/** Mounts a component with an effect that depends on the time. `times` lists the values for which that effect has run. */
async function mountProbe() {
  const run = createSceneRun('single');
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  app.scheduler.attach(undefined);
  const painters = new Set<Painter>();
  const register = (painter: Painter) => {
    painters.add(painter);
    return () => void painters.delete(painter);
  };
  const paint = () => {
    for (const painter of painters) painter(run, 0);
  };
  const times: number[] = [];
  function Probe() {
    const time = useTimedFrame((frame) => frame.time);
    useEffect(() => void times.push(time), [time]);
    return null;
  }
  const root = createTestRoot(document.createElement('div'));
  const services = { ...app, scheduler: { ...app.scheduler, register } };
  const render = () =>
    act(async () =>
      root.render(
        <AppProvider app={services}>
          <Probe />
        </AppProvider>,
      ),
    );
  await render();
  return { run, paint, render, times };
}

test('the playhead moves between a paint that changed nothing and its render', async () => {
  const { run, paint, times } = await mountProbe();
  await act(async () => {
    run.seek(1_000_000);
    paint();
  });
  await act(async () => {
    paint();
    run.seek(2_000_000);
  });
  await act(async () => paint());
  expect(times.slice(1)).toEqual([1_000_000, 2_000_000]);
});

test('a render between two publish ticks selects the value of the first', async () => {
  const { run, paint, render, times } = await mountProbe();
  const animate = (nowMs: number) =>
    act(async () => {
      run.animate(nowMs);
      paint();
    });
  await act(async () => {
    run.seek(1_000_000);
    run.setSpeed(1);
    run.play();
  });
  for (const nowMs of [1_000, 1_016, 1_032]) await animate(nowMs);
  await render();
  const playhead = run.playhead();
  expect(playhead).toBeGreaterThan(1_000_000);
  expect(times.at(-1)).toBe(1_000_000);

  await animate(1_200);
  expect(times.at(-1)).toBe(playhead);
});
