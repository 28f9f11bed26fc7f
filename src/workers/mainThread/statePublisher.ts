/**
 * Publishes run state to subscribers. While the playhead moves, all of them get the same frame at each publish tick, and
 * `publishThrottle.ts` spaces the ticks. `src/workers/README.md` has a timing diagram.
 */
import { type Frame, hasSameState, isValidAt } from '../../view/index.ts';
import { isSlowMotion, tickIntervalMs } from './publishThrottle.ts';
import type { RunState } from './runInterface.ts';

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
  /** Browser timestamp of the latest tick, the number of ticks, and the time that the latest took to render. */
  let lastTickMs = Number.NEGATIVE_INFINITY;
  let ticks = 0;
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
      if (isFirstFrameAfterTick) renderMs = nowMs - lastTickMs;
      isFirstFrameAfterTick = false;
      const latest = current(state);
      if (nowMs - lastTickMs < tickIntervalMs({ state, published, latest, renderMs, changedTickCount, hasInput })) return;
      lastTickMs = nowMs;
      ticks++;
      isFirstFrameAfterTick = true;
      timed = latest.frame;
      const hasChanged = isChange(latest);
      changedTickCount = hasChanged && state.playing && !isSlowMotion(state, latest.frame) ? changedTickCount + 1 : 0;
      if (hasChanged || state.isScrubbing) publishNow({});
    },
    tickCount: () => ticks,
  };
}
