// @vitest-environment happy-dom
/** The revision ruler's scale, the throttle of history queries, and opening and closing panels by keyboard. */
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { handleShortcut } from '../../../../src/ui/core/keyboardShortcuts.ts';
import { createPanels } from '../../../../src/ui/core/stores/panels.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { createQueryThrottle } from '../../../../src/ui/core/useHistoryQuery.ts';
import { revisionAt, revisionScale, rulerTicks, slotAt } from '../../../../src/ui/regions/panels/keys/revisionScale.ts';
import { createSceneRun } from '../../inlineRun.ts';

describe('revision scale', () => {
  const chart = { width: 412, keyChars: 5 };

  it('widens the key column for long keys, up to about half of the chart', () => {
    expect([5, 15, 90].map((keyChars) => revisionScale({ width: 400, keyChars }, 2, 3, undefined, 3).left)).toEqual([
      72,
      118,
      expect.closeTo(220),
    ]);
  });

  it('shows all revisions if they fit, otherwise the newest', () => {
    expect(revisionScale(chart, 2, 11, undefined, 11)).toMatchObject({ first: 2, last: 11, slot: 34 });
    expect(revisionScale(chart, 2, 3, undefined, 3).slot).toBe(96);
    expect(revisionScale(chart, 2, 500, undefined, 500)).toMatchObject({ first: 480, last: 500 });
  });

  it('keeps the handle inside the window, and finds the revision under the pointer', () => {
    const scale = revisionScale(chart, 2, 500, undefined, 100);
    expect(scale.first).toBe(100);
    for (const revision of [100, 107, 120]) expect(revisionAt(scale, slotAt(scale, revision) + 1)).toBe(revision);
    expect(revisionAt(scale, -500)).toBe(99); // a drag past the edge scrolls by one
    expect(revisionAt(scale, 5000)).toBe(121);
  });

  it('labels round revisions without overlap', () => {
    const scale = revisionScale(chart, 2, 5000, undefined, 5000);
    const marks = rulerTicks(scale);
    expect(marks.length).toBeGreaterThan(2);
    for (let i = 1; i < marks.length; i++)
      expect(slotAt(scale, marks[i] ?? 0) - slotAt(scale, marks[i - 1] ?? 0)).toBeGreaterThan(35);
  });
});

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
    const run = createSceneRun('open');
    const app = createAppServices(document.documentElement, createSettings(undefined), run, () => createSceneRun('open'));
    const press = (key: string) =>
      handleShortcut(app, { key, shiftKey: false, ctrlKey: false, metaKey: false, altKey: false, target: document.body });
    expect(app.panels.getState().open).toEqual([]);
    expect(press('1')).toBe(true);
    expect(press('2')).toBe(true);
    expect(press('9')).toBe(false);
    expect(app.panels.getState().open).toEqual(['keys', 'watches']);
    app.selection.getState().select({ type: 'member', member: 1 });
    press('Escape');
    expect(app.panels.getState().open).toHaveLength(2);
    press('Escape');
    expect(app.panels.getState().open).toEqual(['keys']);
    press('1');
    expect(app.panels.getState().open).toEqual([]);
    run.dispose();
  });

  it('are limited to two, or one in a narrow window', () => {
    const panels = createPanels();
    for (const panel of ['keys', 'watches', 'leases'] as const) panels.getState().toggle(panel);
    expect(panels.getState().open).toEqual(['watches', 'leases']);
    expect(panels.getState().focusTarget).toBe('leases');
    // A narrow window shows one. Toggling the hidden panel brings it to the front instead of closing it.
    panels.getState().setWide(false);
    panels.getState().toggle('watches');
    expect(panels.getState().open).toEqual(['watches']);
    panels.getState().toggle('watches');
    expect(panels.getState().open).toEqual([]);
  });
});
