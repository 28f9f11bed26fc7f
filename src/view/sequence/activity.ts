/** Finds bursts of activity, such as an election or a write, between the idle stretches in which only heartbeats are sent. */
import { PAUSE, SEQUENCE_KINDS, type SequenceFilter, type SequenceKind, type TimeRange } from './events.ts';
import { adjacentSequenceId, firstIdAfter } from './readEvents.ts';
import type { SequenceIndex } from './sequenceIndex.ts';

export interface TrafficSpan extends TimeRange {
  /** It goes on beyond this range, as under a steady load. */
  readonly isTruncated: boolean;
  /** It has no message: it is only a fault, or a change of role such as a leader stepping down. */
  readonly isSilent: boolean;
}

const ACTIVE_KINDS: readonly SequenceKind[] = ['client', 'election', 'replication', 'read', 'snapshot', 'peer', 'role', 'fault'];
/** The events examined in each direction. */
const MAX_EVENTS = 200;

/** The burst that contains `time`, or else the latest one before it. Undefined if there is none. */
export function activityAt(index: SequenceIndex, time: number, filter: SequenceFilter): TrafficSpan | undefined {
  const active = { hidden: SEQUENCE_KINDS.filter((kind) => !ACTIVE_KINDS.includes(kind) || filter.hidden.includes(kind)) };
  const { at, end } = index.columns;
  /** A held message has no end, and counts only with its sending. */
  const endOf = (id: number) => (Number.isFinite(end[id]) ? end[id] : at[id]) ?? 0;
  const latest = adjacentSequenceId(index, firstIdAfter(index, time), -1, active);
  if (latest === undefined) return undefined;
  let from = at[latest] ?? 0;
  let to = endOf(latest);
  let isTruncated = false;
  let isSilent = to === from;
  for (const direction of [-1, 1] as const) {
    let id: number | undefined = latest;
    for (let count = 0; ; count++) {
      id = adjacentSequenceId(index, id, direction, active);
      if (id === undefined) break;
      const begins = at[id] ?? 0;
      const ends = endOf(id);
      if (ends < from - PAUSE || begins > to + PAUSE) break;
      isTruncated ||= count === MAX_EVENTS;
      if (count === MAX_EVENTS) break;
      isSilent &&= ends === begins;
      from = Math.min(from, begins);
      to = Math.max(to, ends);
    }
  }
  return { from, to, isTruncated, isSilent };
}
