/**
 * Publishes run state to subscribers, throttled to 10 Hz during playback, and to 4 Hz while the run changes constantly.
 * `src/workers/README.md` has a timing diagram.
 */
import { type Frame, hasBusyClients, hasSameState, isValidAt } from '../../view/index.ts';
import type { RunState } from './runInterface.ts';

/** Limits the publish ticks during playback. Animation still runs every frame. */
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
/** In slow motion, a change need not wait for the interval, because the log and the members must keep up with the messages. */
const SLOW_MOTION_THROTTLE: Throttle = { minIntervalMs: 60, renderTimeMultiple: 2, maxPauseMs: 50 };
const MAX_SLOW_MOTION_SPEED = 1 / 10;
/** The run is busy after this many consecutive ticks with a change. */
const BUSY_TICK_COUNT = 12;
/** On a slow page, a tick waits for at most this long while the user clicks or types, so that the input is answered first. */
const MAX_INPUT_WAIT_MS = 500;

export interface StatePublisher {
  /** The same object until something in it changes. */
  state(): RunState;
  /** The frame last published to subscribers. */
  publishedFrame(): Frame;
  timedFrame(): Frame;
  discreteFrame(): Frame;
  /** Returns the cached discrete frame if it is equivalent to `frame`, and otherwise `frame` itself. */
  reuse(frame: Frame): Frame;
  subscribe(listener: () => void): () => void;
  /** Publishes state changes immediately, without the frame. */
  update(changes: Partial<RunState>): void;
  /** Publishes state changes immediately, and the frame at the next tick (immediately while the playhead is at rest). */
  publish(changes?: Partial<RunState>): void;
  /** Publishes the changes without throttling. This counts as a publish tick, so the painters redraw too. */
  publishNow(changes: Partial<RunState>): void;
  /** Withholds the frame until `work` has settled, so that a fast-forward does not render each of its steps. */
  withhold(work: () => Promise<void>): Promise<void>;
  isWithholding(): boolean;
  /** Sets `hasJumped` with the next frame that is published. */
  markJump(): void;
  /** Ends playback or scrubbing, and publishes the current frame. */
  pause(): void;
  /** Forces a tick in the next animation frame, because the user is waiting for the result of an action. */
  forceTick(): void;
  /** Call at the start of every animation frame. */
  onAnimationFrame(nowMs: number, hasInput?: boolean): void;
  /** Number of ticks so far. */
  tickCount(): number;
}

function intervalOf({ minIntervalMs, renderTimeMultiple, maxPauseMs }: Throttle, renderMs: number): number {
  return Math.max(minIntervalMs, Math.min(renderMs + maxPauseMs, renderTimeMultiple * renderMs));
}

/** @param current returns the frame to draw in a state, and its revision */
export function createStatePublisher(
  initial: RunState,
  current: (state: RunState) => { readonly frame: Frame; readonly revision: number },
): StatePublisher {
  const listeners = new Set<() => void>();
  let state = initial;
  let published = current(state).frame;
  let timed = published;
  let discrete = published;
  /** Browser timestamp of the latest tick, the number of ticks, and the interval until the next one. */
  let lastTickMs = Number.NEGATIVE_INFINITY;
  let ticks = 0;
  let intervalMs = 0;
  let renderMs = 0;
  let isFirstFrameAfterTick = false;
  /** Consecutive ticks with a change. */
  let changedTickCount = 0;
  let withholdCount = 0;
  let isJumpMarked = false;

  function update(changes: Partial<RunState>): void {
    const keys = Object.keys(changes) as (keyof RunState)[];
    if (keys.every((key) => state[key] === changes[key])) return;
    // A step is shown only until playback goes on.
    state = { ...state, ...changes, ...(changes.playing && { step: undefined }) };
    notify();
  }

  function notify(): void {
    for (const listener of listeners) listener();
  }

  function isChange({ frame, revision }: ReturnType<typeof current>): boolean {
    return revision !== state.revision || !isValidAt(discrete, frame) || (frame !== published && !hasSameState(discrete, frame));
  }

  function publishNow(changes: Partial<RunState>): void {
    const { frame, revision } = current({ ...state, ...changes });
    const before = state;
    const hasMoved = frame.time !== published.time;
    const isJump = isJumpMarked || frame.time < published.time || state.phase !== 'ready';
    isJumpMarked = false;
    const hasChanged = isChange({ frame, revision });
    published = frame;
    timed = frame;
    if (hasChanged) discrete = frame;
    update({ ...changes, revision, hasJumped: hasMoved ? isJump : state.hasJumped });
    // The revision ignores time and heartbeats, but an idle page must still redraw its clock.
    if ((hasMoved || hasChanged) && state === before) notify();
  }

  function isFrameDeferred(): boolean {
    // While the run is opening, the frame is published without throttling.
    const isAdvancing = state.playing && !state.isClockHeld && state.phase === 'ready';
    return isAdvancing || state.isScrubbing === true || withholdCount > 0;
  }

  return {
    state: () => state,
    publishedFrame: () => published,
    timedFrame: () => timed,
    // A newly mounted selector may depend on a deadline that has passed since the discrete frame was cached.
    discreteFrame: () => (isValidAt(discrete, published) ? discrete : published),
    reuse: (frame) => (isChange({ ...current(state), frame }) ? frame : discrete),
    subscribe(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    update,
    publishNow(changes) {
      ticks++;
      publishNow(changes);
    },
    publish: (changes = {}) => (isFrameDeferred() ? update(changes) : publishNow(changes)),
    async withhold(work) {
      withholdCount++;
      try {
        await work();
      } finally {
        if (--withholdCount === 0) publishNow({});
      }
    },
    isWithholding: () => withholdCount > 0,
    markJump() {
      isJumpMarked = true;
    },
    pause: () => publishNow({ playing: false, playsOnAction: false, isScrubbing: false }),
    forceTick() {
      lastTickMs = Number.NEGATIVE_INFINITY;
      isFirstFrameAfterTick = false;
    },
    onAnimationFrame(nowMs, hasInput = false) {
      // The first animation frame after a tick starts when the page has finished rendering that tick.
      if (isFirstFrameAfterTick) {
        renderMs = nowMs - lastTickMs;
        intervalMs = intervalOf(changedTickCount >= BUSY_TICK_COUNT ? BUSY_THROTTLE : NORMAL_THROTTLE, renderMs);
      }
      isFirstFrameAfterTick = false;
      const inputWaitMs = hasInput && intervalMs > MAX_INPUT_WAIT_MS ? MAX_INPUT_WAIT_MS : 0;
      const latest = current(state);
      const isSlow = state.factor <= MAX_SLOW_MOTION_SPEED && !hasBusyClients(latest.frame);
      const waitMs = isSlow && latest.revision !== state.revision ? intervalOf(SLOW_MOTION_THROTTLE, renderMs) : intervalMs;
      if (state.playing && nowMs - lastTickMs < waitMs + inputWaitMs) return;
      lastTickMs = nowMs;
      ticks++;
      isFirstFrameAfterTick = true;
      timed = latest.frame;
      const hasChanged = isChange(latest);
      changedTickCount = hasChanged && !isSlow ? changedTickCount + 1 : 0;
      if (hasChanged || state.isScrubbing) publishNow({});
    },
    tickCount: () => ticks,
  };
}
