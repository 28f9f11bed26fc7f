/**
 * The playback clock turns real time into virtual time. It measures each animation frame, and multiplies that duration by a fixed
 * speed or by the result of `chooseSpeed` (`src/view/speed/chooseSpeed.ts`).
 */
import type { SimTime } from '../../sim/index.ts';
import {
  choiceAfterAction,
  chooseSpeed,
  earliestDeadline,
  type Frame,
  initialChoice,
  type SpeedChoice,
  type SpeedInputs,
} from '../../view/index.ts';
import type { RunState, Speed } from './runInterface.ts';

/** An animation frame counts as no longer than this, even after a hidden tab or on a slow machine. */
const MAX_FRAME_MS = 100;
/** The automatic speed waits this long after a keystroke in a half-typed command. */
const TYPING_WAIT_MS = 10_000;
/** This speed is displayed until the first frame gives the run's settings. */
const INITIAL_FACTOR = 1 / 50;
/** Below this speed, the displayed time does not visibly advance. */
const MIN_DISPLAYED_FACTOR = 1 / 1_000;

/** Only the functions of this file change a clock. */
export interface Clock {
  speed: Speed;
  choice: SpeedChoice;
  /** The browser's timestamp of the previous frame is undefined after a pause. */
  lastFrameMs: number | undefined;
  /** This fraction of a microsecond is carried over from the previous frame. */
  remainder: number;
  /** The clock waits for the next keystroke for this much more real time. */
  typingWaitMs: number;
}

/** The clock itself measures the other inputs of the speed. */
export type ClockInputs = Omit<SpeedInputs, 'isTyping' | 'elapsedMs'>;

export function createClock(): Clock {
  return { speed: 'auto', choice: initialChoice(INITIAL_FACTOR), lastFrameMs: undefined, remainder: 0, typingWaitMs: 0 };
}

/** Chooses the speed for the animation frame at `nowMs`, and returns the virtual time by which playback advances in it. */
export function tickClock(clock: Clock, nowMs: number, inputs: ClockInputs): SimTime {
  const elapsedMs = consumeElapsedMs(clock, nowMs);
  const isTyping = clock.typingWaitMs > 0;
  if (clock.speed === 'auto') clock.choice = chooseSpeed(clock.choice, { ...inputs, isTyping, elapsedMs });
  const exact = elapsedMs * 1_000 * clock.choice.factor + clock.remainder;
  const whole = Math.floor(exact);
  clock.remainder = exact - whole;
  return whole;
}

/** Moves the clock to `nowMs`, and returns the real time since the previous animation frame, up to a limit. */
export function consumeElapsedMs(clock: Clock, nowMs: number): number {
  const lastMs = clock.lastFrameMs ?? nowMs;
  // A frame's timestamp can be earlier than that of a `passTime` call made between frames.
  clock.lastFrameMs = Math.max(lastMs, nowMs);
  const elapsedMs = clock.lastFrameMs - lastMs;
  clock.typingWaitMs = Math.max(0, clock.typingWaitMs - elapsedMs);
  return Math.min(MAX_FRAME_MS, elapsedMs);
}

/** Limits an advance at automatic speed, so that it never skips the instant at which an election timer expires. */
export function clampToDeadline(clock: Clock, from: SimTime, to: SimTime, frame: Frame): SimTime {
  if (clock.speed !== 'auto') return to;
  const deadline = earliestDeadline(frame);
  // An advance excludes its end time.
  return deadline >= from ? Math.min(to, deadline + 1) : to;
}

export function setSpeed(clock: Clock, speed: Speed): void {
  clock.speed = speed;
  setTyping(clock, false);
  if (speed !== 'auto') clock.choice = initialChoice(speed);
}

/** Slows the automatic speed down for an action that is being sent, and ends the wait for typing. */
export function brake(clock: Clock, { timing }: Frame, isFollowUp: boolean): void {
  setTyping(clock, false);
  if (clock.speed === 'auto') clock.choice = choiceAfterAction(clock.choice, timing, isFollowUp);
}

/** Starts the wait for the next keystroke, or ends it. A fixed speed never waits. */
export function setTyping(clock: Clock, isTyping: boolean): void {
  clock.typingWaitMs = isTyping && clock.speed === 'auto' ? TYPING_WAIT_MS : 0;
}

/** Call this when playback stops or resumes, so that the paused time is not counted. */
export function resetFrameTiming(clock: Clock): void {
  clock.lastFrameMs = undefined;
  clock.remainder = 0;
}

/** Call this when the playhead moves back, so that the user again has time to write to a cut-off leader. */
export function resetCutOff(clock: Clock): void {
  clock.choice = { ...clock.choice, cutOffMs: 0, mayStepDownUntil: undefined };
}

/** Returns the clock's part of the run's published state. */
export function clockStatus({ choice, typingWaitMs }: Clock): Pick<RunState, 'factor' | 'isWaitingForTyping' | 'isScriptSpedUp'> {
  return { factor: displayFactor(choice.factor), isWaitingForTyping: typingWaitMs > 0, isScriptSpedUp: choice.mode === 'script' };
}

/** Rounds a speed for display, such as to 0, 1/12 or 1.5. The result changes in steps even while the speed eases smoothly. */
export function displayFactor(factor: number): number {
  if (factor < MIN_DISPLAYED_FACTOR) return 0;
  return factor < 1 ? 1 / Math.round(1 / factor) : Math.round(factor * 10) / 10;
}
