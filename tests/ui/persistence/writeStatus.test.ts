// @vitest-environment happy-dom
/** The warnings while writes to IndexedDB fail. */
import { beforeEach, expect, it, vi } from 'vitest';
import { ENGLISH } from '../../../src/i18n/index.ts';
import { createAppServices } from '../../../src/ui/core/appContext.tsx';
import { createSettings } from '../../../src/ui/core/stores/settings.ts';
import { reportWrite } from '../../../src/ui/persistence/writeStatus.ts';
import { createSceneRun } from '../inlineRun.ts';

beforeEach(() => void vi.useFakeTimers());

it('warns from the first edit until every kind of write succeeds again', { tags: 'long' }, () => {
  const run = createSceneRun('single');
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  const toast = () => app.toasts.getState().current?.text(ENGLISH);
  // The window is shared with other files, whose background writes may fail too.
  const events = new EventTarget();
  vi.spyOn(window, 'addEventListener').mockImplementation(events.addEventListener.bind(events));
  vi.spyOn(window, 'removeEventListener').mockImplementation(events.removeEventListener.bind(events));
  const warnings = () => ({
    banner: 'unsavedWork' in app.overlay.getState().opened,
    prompt: !events.dispatchEvent(new Event('beforeunload', { cancelable: true })),
  });
  reportWrite(app, 'run', 1, false);
  expect(toast()).toBeUndefined();
  reportWrite(app, 'run', 2, false);
  expect(toast()).toContain('not available yet');
  expect(warnings()).toEqual({ banner: false, prompt: false });

  run.act({ type: 'crash', member: 1 });
  vi.advanceTimersByTime(20_000);
  reportWrite(app, 'branches', 2);
  reportWrite(app, 'run', 0);
  expect(warnings()).toEqual({ banner: true, prompt: true });

  reportWrite(app, 'branches', 0);
  vi.advanceTimersByTime(20_000);
  expect(warnings()).toEqual({ banner: false, prompt: false });
  expect(toast()).toBe('Autosave resumed');

  reportWrite(app, 'run', 2);
  expect(toast()).toBeUndefined();
  reportWrite(app, 'run', 0);
});
