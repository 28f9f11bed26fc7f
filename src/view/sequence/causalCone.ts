/**
 * The causal past and future of an event under Lamport's happens-before relation: the order on each lane, and each delivered
 * message. All events of one instant on a lane count as one step.
 */
import type { Lane } from './events.ts';
import { firstIdAfter, firstIdFrom } from './readEvents.ts';
import { FATE, type SequenceIndex } from './sequenceIndex.ts';

export interface LanePoint {
  readonly lane: Lane;
  readonly at: number;
}

export interface CausalCone {
  /** The last instant on a lane that happened before the event; -Infinity if none did. */
  pastUntil(lane: Lane): number;
  /** The first instant on a lane that the event happened before; Infinity if there is none. */
  futureFrom(lane: Lane): number;
  /**
   * Whether an event is in the past or the future. A message is in the past if it arrived there, and in the future if it was sent
   * there.
   */
  includes(id: number): boolean;
}

/** Ordinals are bytes, so lanes are within ±255. */
const LANE_OFFSET = 256;

/** The cone of an event: a message's past is that of its sending, and its future that of its arrival. */
export function coneOfEvent(index: SequenceIndex, id: number): CausalCone {
  const { at, end, from, to, fate } = index.columns;
  const start = { lane: from[id] ?? 0, at: at[id] ?? 0 };
  if (to[id] === 0) return causalCone(index, start, start);
  return causalCone(index, start, fate[id] === FATE.delivered ? { lane: to[id] ?? 0, at: end[id] ?? 0 } : undefined);
}

/** One pass in each direction suffices, because the events are ordered by send time and every message takes time. */
export function causalCone(index: SequenceIndex, pastOf: LanePoint, futureOf: LanePoint | undefined): CausalCone {
  const { at, end, from, to, fate } = index.columns;
  const past = new Float64Array(2 * LANE_OFFSET).fill(Number.NEGATIVE_INFINITY);
  const future = new Float64Array(2 * LANE_OFFSET).fill(Number.POSITIVE_INFINITY);
  const pastUntil = (lane: Lane) => past[lane + LANE_OFFSET] ?? 0;
  const futureFrom = (lane: Lane) => future[lane + LANE_OFFSET] ?? 0;
  const isDelivered = (id: number) => to[id] !== 0 && fate[id] === FATE.delivered;
  const arrivedInPast = (id: number) => isDelivered(id) && (end[id] ?? 0) <= pastUntil(to[id] ?? 0);
  const startedInFuture = (id: number) => (at[id] ?? 0) >= futureFrom(from[id] ?? 0);

  past[pastOf.lane + LANE_OFFSET] = pastOf.at;
  for (let id = firstIdAfter(index, pastOf.at) - 1; id >= 0; id--) {
    const sender = from[id] ?? 0;
    if ((at[id] ?? 0) > pastUntil(sender) && arrivedInPast(id)) past[sender + LANE_OFFSET] = at[id] ?? 0;
  }
  if (futureOf !== undefined) {
    future[futureOf.lane + LANE_OFFSET] = futureOf.at;
    for (let id = firstIdFrom(index, futureOf.at); id < index.count; id++) {
      const receiver = to[id] ?? 0;
      if ((end[id] ?? 0) < futureFrom(receiver) && isDelivered(id) && startedInFuture(id))
        future[receiver + LANE_OFFSET] = end[id] ?? 0;
    }
  }
  return {
    pastUntil,
    futureFrom,
    includes: (id) => startedInFuture(id) || (to[id] === 0 ? (at[id] ?? 0) <= pastUntil(from[id] ?? 0) : arrivedInPast(id)),
  };
}
