/**
 * Interpolates the playhead in the painter worker between updates from the main thread, which arrive every second frame at most.
 * The output lags one update interval, so messages move evenly and do not run ahead of known state. If an update is late, it
 * briefly extrapolates at the last speed, which hides a busy main thread. That is safe because in-flight messages have constant
 * speed.
 */

/** How long the playhead is extrapolated without an update, ms. */
export const MAX_EXTRAPOLATION_MS = 250;
/** Weight of the newest sample in the moving averages of speed and update interval. */
const SMOOTHING = 0.25;
/** Fraction of the remaining error corrected in each frame, which smooths out irregular updates. */
const CORRECTION_RATE = 0.15;
/** An error above this many ms of real time is corrected in one jump. */
const JUMP_THRESHOLD_MS = 50;

interface PlayheadInterpolator {
  /** Records a playhead update from the main thread. @param isMoving whether playback is running */
  update(time: number, nowMs: number, isMoving: boolean): void;
  /** The virtual time to draw now. */
  at(nowMs: number): number;
  /** Whether the time may change in the next frame. */
  isMoving(nowMs: number): boolean;
}

export function createPlayheadInterpolator(): PlayheadInterpolator {
  let last = { time: 0, nowMs: Number.NEGATIVE_INFINITY, isMoving: false };
  /** Virtual µs per real ms. */
  let speed = 0;
  /** Average time between updates, ms. */
  let intervalMs = 0;
  let shown = { time: 0, nowMs: 0 };
  return {
    update(time, nowMs, isMoving) {
      const elapsedMs = nowMs - last.nowMs;
      if (!isMoving || !last.isMoving || time < last.time || elapsedMs > MAX_EXTRAPOLATION_MS) {
        speed = 0;
        shown = { time, nowMs };
      } else if (elapsedMs > 0) {
        const now = (time - last.time) / elapsedMs;
        const isFirst = speed === 0;
        speed += (now - speed) * (isFirst ? 1 : SMOOTHING);
        intervalMs += (elapsedMs - intervalMs) * (isFirst ? 1 : SMOOTHING);
      }
      last = { time, nowMs, isMoving };
    },
    at(nowMs) {
      const sinceUpdateMs = Math.min(MAX_EXTRAPOLATION_MS, nowMs - last.nowMs);
      const targetTime = last.time + speed * (sinceUpdateMs - intervalMs);
      const next = shown.time + speed * (nowMs - shown.nowMs);
      // Never moves backwards, nor past both the last update and the extrapolated time.
      const corrected = Math.max(
        shown.time,
        Math.min(next + (targetTime - next) * CORRECTION_RATE, Math.max(targetTime, last.time)),
      );
      shown = { time: Math.abs(targetTime - shown.time) > speed * JUMP_THRESHOLD_MS ? targetTime : corrected, nowMs };
      return shown.time;
    },
    isMoving: (nowMs) => last.isMoving && nowMs - last.nowMs < MAX_EXTRAPOLATION_MS,
  };
}
