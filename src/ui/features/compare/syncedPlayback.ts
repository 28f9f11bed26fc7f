/** Plays two recorded runs on one clock, so that seeking either moves both. Only replays: no simulation runs. */
import { autoSpeedOf, easeSpeed, speedModeOf } from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';

export interface SyncedPlayback {
  /** The two runs, with their playback methods redirected to the shared clock. */
  readonly runs: readonly [Run, Run];
  readonly end: number;
  now(): number;
  isPlaying(): boolean;
  seek(time: number): void;
  play(): void;
  pause(): void;
  /** Steps to the next decision in either run. */
  step(): void;
  stepBack(): void;
  /** The listener is called whenever the clock moves, starts or stops. */
  subscribe(listener: () => void): () => void;
}

/** Caps the elapsed time per animation frame, in ms, so that playback does not jump after the tab was hidden. */
const MAX_FRAME_MS = 100;

/**
 * @param end the time up to which both runs are recorded, in µs
 * @param at the initial playhead
 */
export function createSyncedPlayback(runs: readonly [Run, Run], end: number, at: number): SyncedPlayback {
  const listeners = new Set<() => void>();
  let now = at;
  let frame: number | undefined;
  let lastMs: number | undefined;
  // The geometric mean, so that neither run crawls or flashes by if their latencies differ.
  const slowest = Math.sqrt(autoSpeedOf('decide', runs[0].frame().timing) * autoSpeedOf('decide', runs[1].frame().timing));
  let factor = slowest;

  function setPlayhead(time: number): void {
    now = Math.max(0, Math.min(end, Math.round(time)));
    for (const run of runs) run.seek(now);
    notify();
  }

  function notify(): void {
    for (const listener of listeners) listener();
  }

  /** The slowest speed while either run is at a decision, otherwise the geometric mean of their automatic speeds. */
  function targetSpeed(): number {
    const frames = runs.map((run) => run.frame());
    if (frames.some((each) => speedModeOf(each) === 'decide')) return slowest;
    const [one = 1, other = 1] = frames.map((each) => autoSpeedOf(speedModeOf(each), each.timing));
    return Math.sqrt(one * other);
  }

  function onAnimationFrame(nowMs: number): void {
    const elapsed = lastMs === undefined ? 0 : Math.min(MAX_FRAME_MS, nowMs - lastMs);
    lastMs = nowMs;
    factor = easeSpeed(factor, targetSpeed(), elapsed);
    frame = now < end ? requestAnimationFrame(onAnimationFrame) : undefined;
    setPlayhead(now + elapsed * 1_000 * factor);
  }

  function pause(): void {
    if (frame !== undefined) cancelAnimationFrame(frame);
    frame = undefined;
    notify();
  }

  function seek(time: number): void {
    pause();
    setPlayhead(time);
  }

  /** Steps each run separately, then moves both to the nearer of the two results. */
  function stepBoth(move: (run: Run) => void, nearest: (...times: number[]) => number): void {
    pause();
    const times = runs.map((run) => {
      move(run);
      return run.playhead();
    });
    setPlayhead(nearest(...times));
  }

  function play(): void {
    if (frame !== undefined) return;
    // Playing from the end restarts at the beginning.
    if (now >= end) setPlayhead(0);
    lastMs = undefined;
    factor = slowest;
    frame = requestAnimationFrame(onAnimationFrame);
    notify();
  }

  const withSharedClock = (run: Run): Run => ({ ...run, seek, play, pause, backToLive: () => seek(end) });
  setPlayhead(at);
  return {
    runs: [withSharedClock(runs[0]), withSharedClock(runs[1])],
    end,
    now: () => now,
    isPlaying: () => frame !== undefined,
    seek,
    play,
    pause,
    step: () => now < end && stepBoth((run) => run.step('decision'), Math.min),
    stepBack: () => stepBoth((run) => run.stepBack(), Math.max),
    subscribe(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };
}
