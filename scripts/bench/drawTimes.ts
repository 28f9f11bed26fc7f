/** Records the frame times of the painter worker and of the main thread. */
import type { Page, Worker } from 'playwright';

export interface DrawTimesScope {
  /** Frame timestamps, ms. */
  drawn: number[];
}

/** The page or worker whose `globalThis.drawn` holds the times. */
export type Recorder = Pick<Page, 'evaluate'>;

/** The frames in the `durationMs` from the first one on, divided by that time. Unlike a median interval, this counts every stall. */
export function framesPerSecond(stamps: readonly number[], durationMs: number): number {
  const [first = 0] = stamps;
  const frames = new Set(stamps.filter((stamp) => stamp < first + durationMs));
  return frames.size / (durationMs / 1_000);
}

/** Requests every animation frame of the main thread, and records those that it gets. */
export async function recordMainThreadFrames(page: Page): Promise<Recorder> {
  await page.evaluate(`(() => {
    globalThis.drawn = [];
    requestAnimationFrame(function record(stamp) {
      drawn.push(stamp);
      requestAnimationFrame(record);
    });
  })()`);
  return page;
}

/** Records when the stage is redrawn, by intercepting the `clearRect` with which the painter worker starts each drawing. */
export async function recordDrawTimes(page: Page): Promise<Recorder> {
  const isPainter = (worker: Worker) => worker.url().includes('painterWorker');
  const painter = page.workers().find(isPainter) ?? (await page.waitForEvent('worker', isPainter));
  await painter.evaluate(`(() => {
    globalThis.__name = (value) => value;
    globalThis.drawn = [];
    // Uses the frame's timestamp: when the worker starts within a frame does not affect what is displayed.
    let frame = 0;
    const request = requestAnimationFrame.bind(globalThis);
    globalThis.requestAnimationFrame = (callback) => request((stamp) => {
      frame = stamp;
      callback(stamp);
    });
    const { prototype } = OffscreenCanvasRenderingContext2D;
    const { clearRect } = prototype;
    prototype.clearRect = function (...box) {
      if (frame > 0) drawn.push(frame); // 0: the frame was requested before this hook
      clearRect.apply(this, box);
    };
  })()`);
  return painter as unknown as Recorder; // a worker's `evaluate` works like a page's
}
