/** Init scripts for the parts of the page that depend on the wall clock. Call them before the page is opened. */
import type { BrowserContext, Page } from '@playwright/test';
import { LONG_PRESS_MS } from '../../src/ui/core/pointer/drag.ts';
import { DISMISS_AFTER_MS } from '../../src/ui/core/stores/toasts.ts';
import { LATE_SKIP_MS } from '../../src/ui/learn/lessons/player/lateSkip.ts';

/** The slowest playback speed. */
export const SLOWEST = 1 / 1_000;

/** Sets every run to the slowest speed, so that a lesson's playback, which takes about a second, lasts until the test skips it. */
export async function slowDownPlayback(page: Page): Promise<void> {
  await page.addInitScript((speed) => {
    const slowDown = () => {
      window.etcdscope?.run().setSpeed(speed);
      requestAnimationFrame(slowDown);
    };
    slowDown();
  }, SLOWEST);
}

/** Keeps a toast until it is closed or replaced. */
export async function keepToasts(context: BrowserContext): Promise<void> {
  await context.addInitScript(dropTimers, DISMISS_AFTER_MS);
}

/** Keeps a slow touch from becoming a long press. Unlike the others, it acts on the open page. */
export async function disableLongPress(page: Page): Promise<void> {
  await page.evaluate(dropTimers, LONG_PRESS_MS);
}

/** Lets a test press Next as soon as a lesson's stop appears, which no user does on purpose. */
export async function expireLateSkips(context: BrowserContext): Promise<void> {
  await context.addInitScript((expiredDelayMs) => {
    const startTimer = window.setTimeout.bind(window);
    function setTimeout(callback: () => void, delayMs?: number): number {
      if (delayMs !== expiredDelayMs) return startTimer(callback, delayMs);
      queueMicrotask(callback);
      return 0;
    }
    Object.assign(window, { setTimeout });
  }, LATE_SKIP_MS);
}

/** Makes the first press at a stop that playback has reached a late Skip, however late it is. It acts on the open page. */
export async function prolongLateSkips(page: Page): Promise<void> {
  await page.evaluate(dropTimers, LATE_SKIP_MS);
}

function dropTimers(droppedDelayMs: number): void {
  const startTimer = window.setTimeout.bind(window);
  const setTimeout = (callback: () => void, delayMs?: number) => (delayMs === droppedDelayMs ? 0 : startTimer(callback, delayMs));
  Object.assign(window, { setTimeout });
}
