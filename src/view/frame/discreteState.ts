/**
 * Lets one frame stand for the later ones that differ only in time and heartbeats, so that selectors run once per discrete state.
 * Selectors read those two through this module, which records when an answer can flip. See `src/view/README.md`.
 */

import type { Flight, Frame } from './frame.ts';
import { maxHarmlessDelay } from './timing.ts';

type Timed = Pick<Frame, 'time'>;

/** For each frame, the earliest time at which a selector's result may change. */
const validUntil = new WeakMap<Timed, number>();
const heartbeatDependents = new WeakSet<Timed>();

/** Whether the playhead has reached `at`. */
export function hasPassed(frame: Timed, at: number): boolean {
  if (frame.time >= at) return true;
  if (at < (validUntil.get(frame) ?? Number.POSITIVE_INFINITY)) validUntil.set(frame, at);
  return false;
}

/** Like `hasPassed`, for a deadline that heartbeats postpone. Once it has passed, the next heartbeat invalidates the frame. */
export function hasExpired(frame: Timed, deadline: number): boolean {
  const isOver = hasPassed(frame, deadline);
  if (isOver) heartbeatDependents.add(frame);
  return isOver;
}

/** Returns the frame's time, and prevents reuse of the frame at later times. Use it for results that change continuously. */
export function exactTime(frame: Timed): number {
  validUntil.set(frame, frame.time);
  return frame.time;
}

/** Prevents reuse of the frame after the next heartbeat. Call it to read heartbeats in flight, election timers or `heardAt`. */
export function withHeartbeats(frame: Frame): Frame {
  heartbeatDependents.add(frame);
  return frame;
}

/** Caches the results of a function with one or two arguments, until its first argument is garbage-collected. */
export function memoize<Args extends [state: object, key?: unknown], Result>(derive: (...args: Args) => Result): typeof derive {
  const caches = new WeakMap<object, Map<unknown, Result>>();
  return (...args) => {
    const [state, key] = args;
    let cache = caches.get(state);
    if (cache?.has(key)) return cache.get(key) as Result; // it has the key
    if (cache === undefined) {
      cache = new Map();
      caches.set(state, cache);
    }
    const result = derive(...args);
    cache.set(key, result);
    return result;
  };
}

/** Whether the results that selectors computed from `frame` still hold at `later`, which has the same discrete state. */
export function isValidAt(frame: Frame, later: Frame): boolean {
  if (later.time < frame.time || later.time >= (validUntil.get(frame) ?? Number.POSITIVE_INFINITY)) return frame === later;
  return !heartbeatDependents.has(frame) || (frame.members === later.members && frame.flights === later.flights);
}

/** These fields can change while `Fold.revision` stays the same: as time passes, after a seek, or in a fault's preview. */
const UNCOUNTED = ['calls', 'changeList', 'clusterFacts', 'oldData', 'leases', 'cut', 'faults', 'lastFault', 'texts'] as const;

/** Whether two frames have the same discrete state. Both must come from the same `Fold.revision`. */
export function hasSameState(frame: Frame, later: Frame): boolean {
  const hasNoteBetween = (notes: readonly Timed[]) => (notes.findLast(({ time }) => time <= later.time)?.time ?? 0) >= frame.time;
  const hasOtherTimer = later.members.some(({ timerAt, leader }, i) => {
    const before = frame.members[i]?.timerAt ?? 0;
    return timerAt < before || (timerAt > before && (leader === 0 || before === 0));
  });
  // A slow heartbeat delays the messages behind it.
  const isSlow = ({ sentAt, arrivesAt }: Flight) => arrivesAt - sentAt > maxHarmlessDelay({ frame });
  return (
    UNCOUNTED.every((field) => frame[field] === later[field]) &&
    !(hasOtherTimer || hasNoteBetween(later.statuses) || hasNoteBetween(later.stores)) &&
    (frame.flights === later.flights || !(frame.flights.some(isSlow) || later.flights.some(isSlow)))
  );
}
