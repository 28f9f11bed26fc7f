// @vitest-environment happy-dom
/** The throttle of history queries, and opening and closing panels by keyboard. */
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { handleShortcut } from '../../../../src/ui/core/keyboard/keyboardShortcuts.ts';
import { createQueryThrottle } from '../../../../src/ui/core/playhead/useHistoryQuery.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { createSceneRun } from '../../inlineRun.ts';

describe('query throttle', () => {
  // Animation frames are not faked: a page opened by another test keeps requesting them.
  beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date', 'performance'] }));

  it('queries at most five times a second, one at a time, and always with the latest parameters', async () => {
    let version = 0;
    const queried: number[] = [];
    const used: number[] = [];
    const throttle = createQueryThrottle(async () => {
      const now = version;
      queried.push(now);
      await new Promise((resolve) => setTimeout(resolve, 30));
      return () => used.push(now);
    });
    // Only microtasks run between the steps, so that a page opened by another test cannot set timers meanwhile.
    vi.clearAllTimers();
    for (let at = 0; at < 2000; at += 10) {
      if (at < 1000) {
        version = at;
        throttle.request();
      }
      vi.advanceTimersByTime(10);
      for (let turn = 0; turn < 5; turn++) await Promise.resolve();
    }
    expect(queried.length).toBeLessThanOrEqual(6);
    expect(used).toEqual(queried);
    expect(queried.at(-1)).toBe(990);
    expect(vi.getTimerCount()).toBe(0); // no timer runs while idle
  });

  it('discards a result that arrives after disposal', async () => {
    const use = vi.fn();
    const throttle = createQueryThrottle(async () => {
      await new Promise((resolve) => setTimeout(resolve, 30));
      return use;
    });
    throttle.request();
    throttle.dispose();
    await vi.advanceTimersByTimeAsync(500);
    expect(use).not.toHaveBeenCalled();
  });
});

describe('panels', () => {
  it('open by number key and close by Esc, newest first, after any selection is cleared', { tags: 'long' }, () => {
    vi.stubGlobal('innerWidth', 1920);
    const run = createSceneRun('open');
    const app = createAppServices(document.documentElement, createSettings(undefined), run, () => createSceneRun('open'));
    const press = (key: string) =>
      handleShortcut(app, { key, shiftKey: false, ctrlKey: false, metaKey: false, altKey: false, target: document.body });
    expect(app.arrangement.getState().panels).toEqual([]);
    expect(press('4')).toBe(true);
    expect(press('5')).toBe(true);
    expect(press('9')).toBe(false);
    expect(app.arrangement.getState().panels).toEqual(['memberLog', 'invariants']);
    app.selection.getState().select({ type: 'member', member: 1 });
    press('Escape');
    expect(app.arrangement.getState().panels).toHaveLength(2);
    press('Escape');
    expect(app.arrangement.getState().panels).toEqual(['memberLog']);
    press('4');
    expect(app.arrangement.getState().panels).toEqual([]);
    run.dispose();
  });
});
