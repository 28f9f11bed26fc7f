// @vitest-environment happy-dom
/** Which movements of the playhead animate the changes that they cross. */
import { act } from 'react';
import { expect, it } from 'vitest';
import { AppProvider, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { useAnimatesChanges } from '../../../../src/ui/core/playhead/useAnimatesChanges.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { createSceneRun, put } from '../../inlineRun.ts';
import { createTestRoot } from '../../testRoot.ts';

it('animates steps and slow playback, but no jump, high speed or busy cluster', async () => {
  const run = createSceneRun('open');
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  const page = document.createElement('div');
  const root = createTestRoot(page);
  const Probe = () => String(useAnimatesChanges());
  const after = async (action: () => unknown) => {
    await act(async () => action());
    return page.textContent === 'true';
  };
  const probe = (
    <AppProvider app={app}>
      <Probe />
    </AppProvider>
  );
  const step = () => run.step('decision');
  expect(await after(() => root.render(probe))).toBe(false);
  for (const jump of [
    () => run.advanceTo(3_100_000),
    () => run.seek(1_500_000),
    () => run.seek(3_000_000),
    run.stepBack,
    run.backToLive,
  ]) {
    expect(await after(step)).toBe(true);
    expect(await after(jump)).toBe(false);
  }
  await after(step);
  expect(await after(run.play)).toBe(true);
  expect(await after(() => run.setSpeed(1))).toBe(false);
  expect(await after(() => run.setSpeed(0.01))).toBe(true);
  for (let call = 10; call < 15; call++) await after(() => run.act(put(call, 1, 'k', 'v')));
  expect(await after(run.pause)).toBe(false);
});
