// @vitest-environment happy-dom
/** How often autosave writes while only the playhead moves. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { createAppServices } from '../../../src/ui/core/appContext.tsx';
import { createSettings } from '../../../src/ui/core/stores/settings.ts';
import { autosave } from '../../../src/ui/persistence/autosave.ts';
import type { AutosaveDb } from '../../../src/ui/persistence/autosaveDb.ts';
import { createSceneRun } from '../inlineRun.ts';

it('saves a drag of the scrubber every two seconds, and its end at the next poll', async () => {
  const run = createSceneRun('open');
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  vi.useFakeTimers({ toFake: ['setInterval', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const saved: number[] = [];
  const write = async () => void saved.push(run.playhead());
  autosave(app, { write, writeOnUnload() {}, setDigests() {} } as unknown as AutosaveDb, true); // it never reads
  for (let poll = 1; poll <= 9; poll++) {
    run.scrub(poll * 1000);
    await vi.advanceTimersByTimeAsync(400);
  }
  run.pause();
  await vi.advanceTimersByTimeAsync(400);
  expect(saved).toEqual([1000, 7000, 9000]);
});
