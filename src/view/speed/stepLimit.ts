/** Chooses how far one step of a paused run advances. */
import type { Frame } from '../frame/frame.ts';
import { isSettled } from '../selectors/pendingWork.ts';
import { hasNoPendingCall, speedModeOf } from './speedMode.ts';

/** A step ends at the next row that matches `stop`, and no later than `until` (virtual µs). */
export interface StepLimit {
  readonly stop: 'decision' | 'heartbeat';
  readonly until: number;
}

/**
 * The limit of the next step. In an idle cluster the next decision may be minutes away, so steps alternate between the sending of
 * the heartbeats and their arrival.
 */
export function stepLimitOf(frame: Frame): StepLimit {
  const isIdle = hasNoPendingCall(frame) && (speedModeOf(frame) === 'idle' || isSettled(frame));
  if (!isIdle) return { stop: 'decision', until: Number.POSITIVE_INFINITY };
  const heartbeats = frame.flights.filter(
    (flight) => flight.kind === 'heartbeat' && flight.lostAt === undefined && flight.course === undefined,
  );
  const heardAt = Math.max(0, ...heartbeats.map((flight) => flight.arrivesAt));
  return heardAt > frame.time ? { stop: 'decision', until: heardAt } : { stop: 'heartbeat', until: Number.POSITIVE_INFINITY };
}
