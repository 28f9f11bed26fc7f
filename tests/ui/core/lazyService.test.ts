// @vitest-environment happy-dom
/** A lazy service is created once per app; a failed load is reported and tried again. */
import { expect, it, onTestFinished } from 'vitest';
import { ENGLISH } from '../../../src/i18n/index.ts';
import { createAppServices } from '../../../src/ui/core/appContext.tsx';
import { lazyService } from '../../../src/ui/core/lazy/lazyService.ts';
import { createSettings } from '../../../src/ui/core/stores/settings.ts';
import { createSceneRun } from '../inlineRun.ts';

it('reports a failed load, tries again, and then keeps the service', { tags: 'long' }, async () => {
  const run = createSceneRun('open');
  onTestFinished(() => run.dispose());
  const createApp = () => createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  const app = createApp();
  let attempts = 0;
  const load = lazyService(async () => {
    if (++attempts === 1) throw new Error('offline');
    return attempts;
  });
  expect(await load(app)).toBeUndefined();
  expect(app.toasts.getState().current?.text(ENGLISH)).toBe(ENGLISH.panels.missing);
  expect(await Promise.all([load(app), load(app)])).toEqual([2, 2]);
  expect([await load(app), await load(createApp())]).toEqual([2, 3]);
});
