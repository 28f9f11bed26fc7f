// @vitest-environment happy-dom
/**
 * An effect that depends on a frame value runs for its last value, however paints and renders interleave.
 *
 * @module-tag long
 */
import { act, useEffect } from 'react';
import { expect, test } from 'vitest';
import { AppProvider, createAppServices } from '../../../src/ui/core/appContext.tsx';
import { useFrameValue } from '../../../src/ui/core/hooks.ts';
import type { Painter } from '../../../src/ui/core/rendering/frameScheduler.ts';
import { createSettings } from '../../../src/ui/core/stores/settings.ts';
import { createSceneRun } from '../inlineRun.ts';
import { createTestRoot } from '../testRoot.ts';

test('the playhead moves between a paint that changed nothing and its render', async () => {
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
    const time = useFrameValue((frame) => frame.time);
    useEffect(() => void times.push(time), [time]);
    return null;
  }
  const root = createTestRoot(document.createElement('div'));
  await act(async () =>
    root.render(
      <AppProvider app={{ ...app, scheduler: { ...app.scheduler, register } }}>
        <Probe />
      </AppProvider>,
    ),
  );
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
