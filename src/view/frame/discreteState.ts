/**
 * Lets one frame stand for the later ones that differ only in time and heartbeats, so that selectors run once per discrete state.
 * Selectors read those two through this module, which records when an answer can flip. See `src/view/README.md`.
 */

import type { Flight, Frame } from './frame.ts';
import { maxHarmlessDelay } from './timing.ts';

type Timed = Pick<Frame, 'time'>;

/** The earliest later time that a selector has compared with the frame's. */
const validUntil = new WeakMap<Timed, number>();
const heartbeatDependents = new WeakSet<Timed>();

/** Whether the playhead has reached `at`. */
export function hasPassed(frame: Timed, at: number): boolean {
  if (frame.time >= at) return true;
  if (at < (validUntil.get(frame) ?? Number.POSITIVE_INFINITY)) validUntil.set(frame, at);
  return false;
}

/** The same for a deadline that heartbeats postpone. Only once it has passed can they change the answer. */
export function hasExpired(frame: Timed, deadline: number): boolean {
  const isOver = hasPassed(frame, deadline);
  if (isOver) heartbeatDependents.add(frame);
  return isOver;
}

/** The time, for a result that changes continuously. */
export function exactTime(frame: Timed): number {
  validUntil.set(frame, frame.time);
  return frame.time;
}

/** The frame, for a result that depends on the heartbeats in flight, on election timers or on `heardAt`. */
export function withHeartbeats(frame: Frame): Frame {
  heartbeatDependents.add(frame);
  return frame;
}

/** Caches a function of a frame or a model, and of at most one more argument, for as long as the first is alive. */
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

/** Whether no predicate that was read from `frame` has flipped by `later`, which has the same discrete state. */
export function isValidAt(frame: Frame, later: Frame): boolean {
  if (later.time < frame.time || later.time >= (validUntil.get(frame) ?? Number.POSITIVE_INFINITY)) return frame === later;
  return !heartbeatDependents.has(frame) || (frame.members === later.members && frame.flights === later.flights);
}

/** These can change without the fold's revision: with time, by a seek, or in a preview. */
const UNCOUNTED = ['calls', 'changeList', 'clusterFacts', 'oldData', 'leases', 'cut', 'faults', 'lastFault', 'texts'] as const;

/** For two frames of one revision of the fold. */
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
