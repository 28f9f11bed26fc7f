/** Chooses the time between two publish ticks. Ticks limit what React draws, but not the messages and the playhead. */
import { type Frame, hasBusyClients } from '../../view/index.ts';
import type { RunState } from './runInterface.ts';

interface Throttle {
  readonly minIntervalMs: number;
  /** The interval is at least this multiple of the last tick's render time, which keeps animation smooth on a slow machine. */
  readonly renderTimeMultiple: number;
  /** This limit counts from the end of the rendering, so that even the slowest page has time for frames and input. */
  readonly maxPauseMs: number;
}

/** A layout costs the same for one changed word as for twenty, and text cannot be read faster. */
const NORMAL_THROTTLE: Throttle = { minIntervalMs: 100, renderTimeMultiple: 4, maxPauseMs: 500 };
/** Once every tick brings a change, no single change can be followed, so the frames matter more. */
const BUSY_THROTTLE: Throttle = { minIntervalMs: 250, renderTimeMultiple: 8, maxPauseMs: 1_200 };
/** Busy clients change most cells of the log and the table in each tick. */
const BUSY_CLIENTS_THROTTLE: Throttle = { minIntervalMs: 500, renderTimeMultiple: 16, maxPauseMs: 1_200 };
/** In slow motion, a change need not wait for the interval, because the log and the members must keep up with the messages. */
const SLOW_MOTION_THROTTLE: Throttle = { minIntervalMs: 60, renderTimeMultiple: 2, maxPauseMs: 50 };
/** A user who stops dragging waits for the next tick, so even a slow page pauses only briefly. */
const DRAG_THROTTLE: Throttle = { ...NORMAL_THROTTLE, maxPauseMs: 120 };

const MAX_SLOW_MOTION_SPEED = 1 / 10;
/** The run is busy after this many consecutive ticks with a change, and sooner if its clients are. */
const BUSY_TICK_COUNT = 12;
const BUSY_CLIENTS_TICK_COUNT = 3;
/** On a slow page, a tick waits for at most this long while the user clicks or types, so that the input is answered first. */
const MAX_INPUT_WAIT_MS = 500;

interface TickInputs {
  readonly state: RunState;
  /** The frame that subscribers have. */
  readonly published: Frame;
  /** The frame at the playhead, and its revision. */
  readonly latest: { readonly frame: Frame; readonly revision: number };
  readonly renderMs: number;
  /** Consecutive ticks with a change. */
  readonly changedTickCount: number;
  readonly hasInput: boolean;
}

/** The least time from the latest tick to the next. */
export function tickIntervalMs(inputs: TickInputs): number {
  if (inputs.state.isScrubbing) return dragIntervalMs(inputs);
  return inputs.state.playing ? playbackIntervalMs(inputs) : 0;
}

export function isSlowMotion({ factor }: RunState, frame: Frame): boolean {
  return factor <= MAX_SLOW_MOTION_SPEED && !hasBusyClients(frame);
}

function dragIntervalMs({ published, latest, renderMs }: TickInputs): number {
  // A tick while the pointer rests would delay its next move.
  if (latest.frame === published) return Number.POSITIVE_INFINITY;
  return haveSameRoles(published, latest.frame) ? intervalOf(DRAG_THROTTLE, renderMs) : 0;
}

function playbackIntervalMs(inputs: TickInputs): number {
  const { state, latest, renderMs, hasInput } = inputs;
  const usualMs = intervalOf(usualThrottle(inputs), renderMs);
  const inputWaitMs = hasInput && usualMs > MAX_INPUT_WAIT_MS ? MAX_INPUT_WAIT_MS : 0;
  const endsEarly = latest.revision !== state.revision && isSlowMotion(state, latest.frame);
  return (endsEarly ? intervalOf(SLOW_MOTION_THROTTLE, renderMs) : usualMs) + inputWaitMs;
}

function usualThrottle({ published, latest: { frame }, changedTickCount }: TickInputs): Throttle {
  if (changedTickCount >= BUSY_CLIENTS_TICK_COUNT && hasBusyClients(frame) && haveSameRoles(published, frame))
    return BUSY_CLIENTS_THROTTLE;
  return changedTickCount >= BUSY_TICK_COUNT ? BUSY_THROTTLE : NORMAL_THROTTLE;
}

function intervalOf({ minIntervalMs, renderTimeMultiple, maxPauseMs }: Throttle, renderMs: number): number {
  return Math.max(minIntervalMs, Math.min(renderMs + maxPauseMs, renderTimeMultiple * renderMs));
}

/** Whether no election, crash or restart lies between two frames. */
function haveSameRoles(before: Frame, after: Frame): boolean {
  return after.members.every(({ role, term, health }, at) => {
    const member = before.members[at];
    return member?.role === role && member.term === term && member.health === health;
  });
}
