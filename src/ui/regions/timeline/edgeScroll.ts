/** Keeps the playhead moving while a drag is held beyond an end of the visible span. The span then scrolls with it. */
import { clamp } from '../../../base/index.ts';
import type { Plot } from './geometry.ts';

/** A pointer this far beyond an end scrolls at full speed. There is that much room left of the scrubber on any screen; px. */
const FULL_SPEED_DISTANCE = 48;
/** The right end is near the window's edge, so scrolling begins this far inside it; px. */
const RIGHT_INSET = 32;
/** In spans per real second. */
const MIN_SPEED = 0.2;
const MAX_SPEED = 2;
/** A slow frame must not carry the playhead past the moment that the user is looking for. */
const MAX_FRAME_MS = 200;

/** The positions beyond which a drag scrolls. An end has none if the run does not continue there. */
export function edgesOf({ from, to, left, right }: Plot, live: number): { readonly left: number; readonly right: number } {
  return {
    left: from > 0 ? left : Number.NEGATIVE_INFINITY,
    right: to < live ? right - RIGHT_INSET : Number.POSITIVE_INFINITY,
  };
}

/** Virtual µs per real ms, negative towards the past. It is 0 between the edges, and grows with the distance from them. */
export function scrollSpeedAt(plot: Plot, live: number, x: number): number {
  const { left, right } = edgesOf(plot, live);
  const distance = x - clamp(x, left, right);
  const share = Math.min(1, Math.abs(distance) / FULL_SPEED_DISTANCE) ** 2;
  return (Math.sign(distance) * (MIN_SPEED + share * (MAX_SPEED - MIN_SPEED)) * (plot.to - plot.from)) / 1_000;
}

/** Calls `step` in each animation frame, with the real time since the previous one. Returns a function that ends this. */
export function everyFrame(step: (elapsedMs: number) => void): () => void {
  let previousMs: number | undefined;
  let handle = requestAnimationFrame(onFrame);
  function onFrame(nowMs: number): void {
    handle = requestAnimationFrame(onFrame);
    step(Math.min(MAX_FRAME_MS, nowMs - (previousMs ?? nowMs)));
    previousMs = nowMs;
  }
  return () => cancelAnimationFrame(handle);
}
