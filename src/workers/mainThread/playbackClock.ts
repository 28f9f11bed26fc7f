/** The playback clock: decides how far virtual time advances in one animation frame. Playback speed exists only here. */
import {
  autoSpeedOf,
  cutOffLeaderOf,
  earliestDeadline,
  type Frame,
  type LargeLine,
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

/** A new large line of the headline stays for this many ms: 1.5 s to read it, plus the time to render it. */
const READING_MS = 1_550;
/**
 * While the speed follows the headline, a cut-off leader is slowed down only for this long, so that a write can be sent to it; ms.
 */
const CUT_OFF_MS = 6_000;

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
  /** Until this virtual time, a leader that was cut off may fail its quorum check, even if its links have been healed. */
  mayStepDownUntil?: number;
  /** A program or the page has sent an action, which the next advance executes. */
  hasFollowUp?: boolean;
  /** The headline's large line. It is undefined while the speed does not follow the headline. */
  line?: LargeLine | undefined;
  /** The large line must stay on screen for this many more ms of real time. */
  readingMs: number;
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
    readingMs: 0,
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
  if (cutOff !== undefined) clock.mayStepDownUntil = frame.time + frame.timing.heartbeat + 2 * frame.timing.slowestStep;
  const { readingMs, line, mayStepDownUntil = -1 } = clock;
  clock.readingMs = Math.max(0, readingMs - elapsed);
  if (clock.typingWaitMs > 0) return 0;
  clock.mode = isAutomatic(clock) ? speedModeOf(frame, waits, discrete, line !== undefined) : undefined;
  const isLimited = cutOff !== undefined && (line === undefined || clock.cutOffMs < CUT_OFF_MS);
  setFactor(clock, frame, elapsed, isLimited ? speedLimitOf(discrete, cutOff, clock.cutOffMs) : Number.POSITIVE_INFINITY);
  if (clock.mode === 'script' || clock.mode === 'countdown') clock.readingMs = 0;
  else if (line !== undefined && readingMs > 0) {
    // The next event that could replace the line is reached only when the line has been read.
    const isImminent = clock.hasFollowUp || (line.hasLeader && !isLimited && frame.time <= mayStepDownUntil);
    const room = isImminent ? 0 : Math.max(0, line.safeUntil - frame.time - 2);
    clock.factor = Math.min(line.hasLeader ? clock.slowest : clock.factor, room / (1_000 * Math.max(readingMs, elapsed)));
  }
  const exact = elapsed * 1_000 * clock.factor + clock.remainder;
  const whole = Math.floor(exact);
  clock.remainder = exact - whole;
  if (whole > 0) clock.hasFollowUp = false;
  return whole;
}

/** Starts the reading time if the large line has changed, and returns whether it has. */
export function followLine(clock: Clock, line: LargeLine | undefined): boolean {
  const isNew = line !== undefined && clock.line !== undefined && line.key !== clock.line.key;
  clock.readingMs = isNew ? READING_MS : line === undefined ? 0 : clock.readingMs;
  clock.line = line;
  return isNew;
}

/** Limits an advance at automatic speed, so that it never skips the instant at which an election timer expires. */
export function clampToDeadline(clock: Clock, from: number, to: number, frame: Frame): number {
  if (!isAutomatic(clock)) return to;
  const deadline = earliestDeadline(frame);
  return deadline >= from ? Math.min(to, deadline + 1) : to;
}

/** Drops the automatic speed to its slowest gear immediately, because something worth watching is about to happen. */
export function brake(clock: Clock, isFollowUp = false): void {
  // Only the user's own action ends the reading time.
  if (!isFollowUp) clock.readingMs = 0;
  clock.hasFollowUp = isFollowUp;
  if (isAutomatic(clock)) clock.factor = Math.min(clock.factor, clock.slowest);
}

/** Starts the wait for the next keystroke, or ends it. A fixed speed never waits. */
export function setTyping(clock: Clock, isTyping: boolean): void {
  clock.typingWaitMs = isTyping && clock.speed === 'auto' ? TYPING_WAIT_MS : 0;
}

/** The speed rounded for display, such as 1/12 or 1.5. It changes in steps even while the clock eases smoothly. */
export function displayFactor({ factor }: Pick<Clock, 'factor'>): number {
  return factor < 1 ? 1 / Math.min(1_000, Math.round(1 / factor)) : Math.round(factor * 10) / 10;
}

/** Call on pause: the next frame does not count the paused time. */
export function resetFrameTiming(clock: Clock): void {
  clock.lastFrame = undefined;
  clock.mayStepDownUntil = -1;
  clock.remainder = 0;
}

function setFactor(clock: Clock, frame: Frame, elapsed: number, limit: number): void {
  clock.slowest = autoSpeedOf('decide', frame.timing);
  if (clock.speed !== 'auto') clock.factor = clock.speed;
  if (clock.mode === undefined) return;
  const target = Math.min(autoSpeedOf(clock.mode, frame.timing), limit);
  clock.factor = Math.max(clock.factor, clock.slowest);
  if (target <= clock.factor) clock.factor = target;
  else {
    const eased = clock.factor * (target / clock.factor) ** Math.min(1, elapsed / EASE_MS);
    // After a wait longer than an fsync, the cluster must be waiting for a timer, unless a commit message is in flight.
    const awaitsCommit = frame.flights.some(({ kind, arrivesAt }) => kind === 'commit' && arrivesAt >= frame.time);
    const hurries = clock.line !== undefined && clock.mode === 'wait' && eased > 4 * clock.slowest && !awaitsCommit;
    clock.factor = hurries || eased > target * SNAP_RATIO ? target : eased;
  }
}
