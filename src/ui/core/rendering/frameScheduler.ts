/**
 * The animation loop of the current run. Each frame advances the run's clock and, if something may have changed, calls the
 * painters: callbacks that draw outside React. No frames are requested while the run is paused and nothing is dirty.
 * `src/workers/README.md` has a timing diagram.
 */
import { flushSync } from 'react-dom';
import type { Run } from '../../../workers/index.ts';
import { hasRecentInput } from './recentInput.ts';

/** Draws the run at its playhead. `nowMs` is the frame's timestamp, for wall-clock easing only. */
export type Painter = (run: Run, nowMs: number) => void;

export interface Scheduler {
  /**
   * Adds a painter, which is first called in the next frame. Returns a function that removes it.
   *
   * @param rate how often it is called during playback, unless something was invalidated
   * @param onError receives what it throws, while the other painters continue; omitted: the error is logged
   */
  register(painter: Painter, rate?: PaintRate, onError?: (error: unknown) => void): () => void;
  /** Repaints in the next frame, after a change other than time (size, theme, pointer). */
  invalidate(): void;
  /** A painter's inputs changed. Repaints unless the run is playing, in which case it is called soon anyway. */
  painterChanged(): void;
  /** Restarts the loop after something that may have moved the clock (play, step, seek, an action). */
  wake(): void;
  /** Switches to another run and paints it in the next frame. Undefined stops the loop. */
  attach(run: Run | undefined): void;
}

/**
 * During playback: every frame, every second frame, or ('publish') at the rate at which the run publishes to React. Painters that
 * write to the DOM use the last, because layout costs more than all canvas drawing. If no painter needs every frame, the loop
 * sleeps between frames; a worker still draws the messages in flight in all of them.
 */
export type PaintRate = 'frame' | 'second' | 'publish';

/** Workers answer steps and seeks asynchronously, and a drag's last tick comes late, so the loop keeps running this long. */
const LINGER_MS = 800;

/** From the start of one tick to the next. Some browsers run a frame requested this late at once, others at the next refresh. */
const SLEEP_MS = 30;
/** The same at speeds so low that little happens in four frames, such as that of an idle cluster. */
const LONG_SLEEP_MS = 62;
const SLOW_SPEED = 1 / 10;

/** The browser's frame and timer APIs, faked in tests. */
export interface FrameSource {
  request(callback: (nowMs: number) => void): number;
  cancel(handle: number): void;
  /**
   * Calls back after a delay without requesting frames.
   * @param delayMs ms from the start of the current frame
   */
  sleep(callback: () => void, delayMs: number): number;
  cancelSleep(handle: number): void;
}

/** When the latest frame really began; its timestamp may be that of an earlier frame. */
let frameStart = 0;

const BROWSER_FRAMES: FrameSource = {
  request: (callback) =>
    requestAnimationFrame((nowMs) => {
      frameStart = performance.now();
      // React commits the published state and what the painters have set together, so the frame has one layout.
      flushSync(() => callback(nowMs));
    }),
  cancel: (handle) => cancelAnimationFrame(handle),
  sleep: (callback, delayMs) => window.setTimeout(callback, frameStart + delayMs - performance.now()),
  cancelSleep: (handle) => clearTimeout(handle),
};

/** The loop is idle until a run is attached. */
export function createScheduler(frames: FrameSource = BROWSER_FRAMES): Scheduler {
  const painters = new Map<Painter, { readonly rate: PaintRate; readonly onError: (error: unknown) => void }>();
  let isSecond = false;
  /** The last publish tick that the painters have drawn. */
  let paintedTick = -1;
  /** The painters must run at the next publish tick, even if the clock stands still until then. */
  let isRepaintDue = false;
  let run: Run | undefined;
  let unsubscribe: (() => void) | undefined;
  let handle: number | undefined;
  let sleepTimer: number | undefined;
  let isTicking = false;
  /** `dirty`: something may have changed. `invalid`: not only time, so every painter must run. */
  let dirty = false;
  let invalid = false;
  let awakeSince: number | undefined; // undefined: set by the next frame

  function tick(nowMs: number): void {
    handle = undefined;
    if (run === undefined) return;
    awakeSince ??= nowMs;
    isTicking = true;
    const moved = run.animate(nowMs, hasRecentInput(nowMs));
    isTicking = false;
    if (moved) awakeSince = nowMs;
    // The publisher takes the time until the next frame for React's render time, so the loop must not sleep in between.
    const hasPublished = dirty && run.publishTicks() !== paintedTick;
    if (moved || dirty || (isRepaintDue && run.publishTicks() !== paintedTick)) {
      const all = invalid || !run.state().playing;
      dirty = false;
      invalid = false;
      isSecond = maySleep() || !isSecond;
      const isDue = { frame: true, second: isSecond, publish: run.publishTicks() !== paintedTick };
      paintedTick = run.publishTicks();
      isRepaintDue = !all && !isDue.publish;
      for (const [paint, { rate, onError }] of painters) {
        try {
          if (all || isDue[rate]) paint(run, nowMs);
        } catch (error) {
          onError(error);
        }
      }
    }
    const lingers = nowMs - awakeSince < LINGER_MS;
    if (!dirty && !hasPublished && run.state().playing && maySleep())
      sleepFor(run.state().factor <= SLOW_SPEED ? LONG_SLEEP_MS : SLEEP_MS);
    else if (dirty || run.state().playing || lingers) requestTick();
  }

  function maySleep(): boolean {
    return [...painters.values()].every(({ rate }) => rate !== 'frame');
  }

  function requestTick(): void {
    if (run === undefined) return;
    cancelSleepTimer();
    handle ??= frames.request(tick);
  }

  function sleepFor(delayMs: number): void {
    sleepTimer ??= frames.sleep(() => {
      sleepTimer = undefined;
      requestTick();
    }, delayMs);
  }

  function cancelSleepTimer(): void {
    if (sleepTimer !== undefined) frames.cancelSleep(sleepTimer);
    sleepTimer = undefined;
  }

  function wake(): void {
    awakeSince = undefined;
    requestTick();
  }

  function invalidate(): void {
    dirty = true;
    invalid = true;
    requestTick();
  }

  return {
    register(painter, rate = 'second', onError = console.error) {
      painters.set(painter, { rate, onError });
      invalidate();
      return () => painters.delete(painter);
    },
    invalidate,
    painterChanged() {
      const state = run?.state();
      if (state?.playing !== true || state.phase !== 'ready') invalidate();
      else isRepaintDue = true;
    },
    wake,
    attach(next) {
      unsubscribe?.();
      if (handle !== undefined) frames.cancel(handle);
      handle = undefined;
      cancelSleepTimer();
      run = next;
      unsubscribe = next?.subscribe(() => {
        dirty = true;
        if (!isTicking) wake(); // otherwise the running tick paints it
      });
      dirty = true;
      invalid = true;
      wake();
    },
  };
}
