/** The playback clock: decides how far virtual time advances in one animation frame. Playback speed exists only here. */
import { autoSpeedOf, earliestDeadline, type Frame, speedModeOf } from '../../view/index.ts';
import type { Speed } from './runInterface.ts';

/** Upper limit on a frame's duration, for a tab that was hidden or a slow machine; ms. */
const MAX_FRAME_MS = 100;
/** Acceleration is eased over this time, while braking is immediate; ms. */
const EASE_MS = 350;
/** Easing snaps to the target speed above this fraction of it. */
const SNAP_RATIO = 0.97;

export interface Clock {
  speed: Speed;
  /** Current speed, in virtual seconds per real second. */
  factor: number;
  /** The slowest automatic speed for the run's settings. */
  slowest: number;
  /** Browser timestamp of the previous frame; undefined after a pause. */
  lastFrame: number | undefined;
  /** Fraction of a microsecond carried over from the previous frame. */
  remainder: number;
}

/** Until the first frame gives the run's settings. */
const INITIAL_SPEED = 1 / 50;

/** A stopped clock that starts at the slowest automatic speed. */
export function createClock(): Clock {
  return { speed: 'auto', factor: INITIAL_SPEED, slowest: INITIAL_SPEED, lastFrame: undefined, remainder: 0 };
}

/** Virtual µs to advance in this frame. Also adapts the automatic speed to the cluster's activity. */
export function frameBudget(clock: Clock, nowMs: number, frame: Frame): number {
  // A frame's timestamp can be earlier than that of a `passTime` call made between frames.
  const last = clock.lastFrame ?? nowMs;
  const elapsed = Math.max(0, Math.min(MAX_FRAME_MS, nowMs - last));
  clock.lastFrame = Math.max(last, nowMs);
  setFactor(clock, frame, elapsed);
  const exact = elapsed * 1_000 * clock.factor + clock.remainder;
  const whole = Math.floor(exact);
  clock.remainder = exact - whole;
  return whole;
}

/** Limits an advance at automatic speed, so that it never skips the instant at which an election timer expires. */
export function clampToDeadline(clock: Clock, from: number, to: number, frame: Frame): number {
  if (clock.speed !== 'auto') return to;
  const deadline = earliestDeadline(frame);
  return deadline >= from ? Math.min(to, deadline + 1) : to;
}

/** Drops the automatic speed to its slowest gear immediately, because something worth watching is about to happen. */
export function brake(clock: Clock): void {
  if (clock.speed === 'auto') clock.factor = Math.min(clock.factor, clock.slowest);
}

/** The speed rounded for display, such as 1/12 or 1.5. It changes in steps even while the clock eases smoothly. */
export function displayFactor(clock: Clock): number {
  return clock.factor < 1 ? 1 / Math.round(1 / clock.factor) : Math.round(clock.factor * 10) / 10;
}

/** Call on pause: the next frame does not count the paused time. */
export function resetFrameTiming(clock: Clock): void {
  clock.lastFrame = undefined;
  clock.remainder = 0;
}

function setFactor(clock: Clock, frame: Frame, elapsed: number): void {
  clock.slowest = autoSpeedOf('decide', frame.timing);
  if (clock.speed !== 'auto') {
    clock.factor = clock.speed;
    return;
  }
  const target = autoSpeedOf(speedModeOf(frame), frame.timing);
  if (target <= clock.factor) clock.factor = target;
  else {
    const eased = clock.factor * (target / clock.factor) ** Math.min(1, elapsed / EASE_MS);
    clock.factor = eased > target * SNAP_RATIO ? target : eased;
  }
}
