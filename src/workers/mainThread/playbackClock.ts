/** The playback clock: decides how far virtual time advances in one animation frame. Playback speed exists only here. */
import {
  autoSpeedOf,
  cutOffLeaderOf,
  earliestDeadline,
  type Frame,
  type SpeedMode,
  speedLimitOf,
  speedModeOf,
  type Waits,
} from '../../view/index.ts';
import type { Speed } from './runInterface.ts';

/** Upper limit on a frame's duration, for a tab that was hidden or a slow machine; ms. */
const MAX_FRAME_MS = 100;
/** Acceleration is eased over this time, while braking is immediate; ms. */
const EASE_MS = 350;
/** Easing snaps to the target speed above this fraction of it. */
const SNAP_RATIO = 0.97;

/** How long the automatic speed waits after a keystroke in a half-typed command; ms. */
const TYPING_WAIT_MS = 10_000;

export interface Clock {
  speed: Speed;
  /** The latest mode of the automatic speed; undefined at a fixed speed. */
  mode: SpeedMode | undefined;
  /** Current speed, in virtual seconds per real second. */
  factor: number;
  /** The slowest automatic speed for the run's settings. */
  slowest: number;
  /** Browser timestamp of the previous frame; undefined after a pause. */
  lastFrame: number | undefined;
  /** Fraction of a microsecond carried over from the previous frame. */
  remainder: number;
  /** Real time for which the clock still waits for the next keystroke; ms. */
  typingWaitMs: number;
  /** Real time for which playback has shown a cut-off leader; ms. */
  cutOffMs: number;
}

/** Until the first frame gives the run's settings. */
const INITIAL_SPEED = 1 / 50;

/** A stopped clock that starts at the slowest automatic speed. */
export function createClock(): Clock {
  return {
    speed: 'auto',
    mode: undefined,
    factor: INITIAL_SPEED,
    slowest: INITIAL_SPEED,
    lastFrame: undefined,
    remainder: 0,
    typingWaitMs: 0,
    cutOffMs: 0,
  };
}

function isAutomatic({ speed }: Clock): boolean {
  return speed === 'auto';
}

/** Real ms since the previous frame, up to a limit. */
export function frameDuration(clock: Clock, nowMs: number): number {
  // A frame's timestamp can be earlier than that of a `passTime` call made between frames.
  const last = clock.lastFrame ?? nowMs;
  clock.lastFrame = Math.max(last, nowMs);
  clock.typingWaitMs = Math.max(0, clock.typingWaitMs - (clock.lastFrame - last));
  return Math.min(MAX_FRAME_MS, clock.lastFrame - last);
}

/**
 * Virtual µs to advance in this frame. Also adapts the automatic speed to the cluster's activity.
 *
 * @param hasStopAhead playback will pause at an annotation, so the user needs no time to act before that
 */
export function frameBudget(
  clock: Clock,
  nowMs: number,
  frame: Frame,
  hasStopAhead = false,
  waits?: Waits,
  discrete = frame,
): number {
  const elapsed = frameDuration(clock, nowMs);
  const cutOff = isAutomatic(clock) && !hasStopAhead ? cutOffLeaderOf(discrete) : undefined;
  clock.cutOffMs = cutOff === undefined ? 0 : clock.cutOffMs + elapsed;
  if (clock.typingWaitMs > 0) return 0;
  clock.mode = isAutomatic(clock) ? speedModeOf(frame, waits, discrete) : undefined;
  setFactor(
    clock,
    frame,
    elapsed,
    cutOff === undefined ? Number.POSITIVE_INFINITY : speedLimitOf(discrete, cutOff, clock.cutOffMs),
  );
  const exact = elapsed * 1_000 * clock.factor + clock.remainder;
  const whole = Math.floor(exact);
  clock.remainder = exact - whole;
  return whole;
}

/** Limits an advance at automatic speed, so that it never skips the instant at which an election timer expires. */
export function clampToDeadline(clock: Clock, from: number, to: number, frame: Frame): number {
  if (!isAutomatic(clock)) return to;
  const deadline = earliestDeadline(frame);
  return deadline >= from ? Math.min(to, deadline + 1) : to;
}

/** Drops the automatic speed to its slowest gear immediately, because something worth watching is about to happen. */
export function brake(clock: Clock): void {
  if (isAutomatic(clock)) clock.factor = Math.min(clock.factor, clock.slowest);
}

/** Starts the wait for the next keystroke, or ends it. A fixed speed never waits. */
export function setTyping(clock: Clock, isTyping: boolean): void {
  clock.typingWaitMs = isTyping && clock.speed === 'auto' ? TYPING_WAIT_MS : 0;
}

/** The speed rounded for display, such as 1/12 or 1.5. It changes in steps even while the clock eases smoothly. */
export function displayFactor({ factor }: Pick<Clock, 'factor'>): number {
  return factor < 1 ? 1 / Math.round(1 / factor) : Math.round(factor * 10) / 10;
}

/** Call on pause: the next frame does not count the paused time. */
export function resetFrameTiming(clock: Clock): void {
  clock.lastFrame = undefined;
  clock.remainder = 0;
}

function setFactor(clock: Clock, frame: Frame, elapsed: number, limit: number): void {
  clock.slowest = autoSpeedOf('decide', frame.timing);
  if (clock.speed !== 'auto') clock.factor = clock.speed;
  if (clock.mode === undefined) return;
  const target = Math.min(autoSpeedOf(clock.mode, frame.timing), limit);
  if (target <= clock.factor) clock.factor = target;
  else {
    const eased = clock.factor * (target / clock.factor) ** Math.min(1, elapsed / EASE_MS);
    clock.factor = eased > target * SNAP_RATIO ? target : eased;
  }
}
