/** Defines `Timeline`, the overview of a whole run. Members are identified by ordinal; times are virtual µs. */
import type { Action } from '../../sim/index.ts';
import type { StopKind } from './callPhase.ts';
import type { ActionDescription } from './faultTypes.ts';
import type { Role } from './frame.ts';

/** An event marker on the timeline. */
export interface TimelineEvent {
  readonly time: number;
  /** The action's type, or `threw` if a member failed. */
  readonly kind: Exclude<Action['type'], 'cancel'> | 'threw';
  /** Absent for `threw`. */
  readonly action?: ActionDescription;
  /** Whether it is a fault, which is drawn in red. */
  readonly fault: boolean;
  /** Members concerned, by ordinal. */
  readonly members: readonly number[];
  /** For a call: its command, such as `put color green`. */
  readonly text: string;
  /** For a call: its id. */
  readonly call?: number | undefined;
}

/** An interval in which a member had one role in one term. */
export interface LaneSegment extends StopKind {
  readonly member: number;
  readonly from: number;
  /** The timeline's `live` for the current segment. */
  readonly to: number;
  readonly term: number;
  readonly role: Role | 'stopped';
}

/**
 * The interval of one term. It begins when the first member enters the term. If the previous band's leader still leads then, it
 * begins only when that leadership ends or the term elects a leader. A term that is superseded before then has no band.
 */
export interface TermBand {
  readonly from: number;
  readonly to: number;
  readonly term: number;
  /** Ordinal of the term's leader; 0 = none. */
  readonly leader: number;
  /** When that leader stepped down or stopped; absent while it leads. */
  readonly ledUntil?: number | undefined;
}

/** The requests of the workload that ended in one virtual second. Latencies are those of the successful ones, µs. */
export interface WorkloadSample {
  readonly second: number;
  readonly ok: number;
  /** Errors and timeouts. */
  readonly errors: number;
  readonly totalLatency: number;
  readonly maxLatency: number;
}

/** The timeline from the run's start to `live`. */
export interface Timeline {
  readonly live: number;
  readonly segments: readonly LaneSegment[];
  readonly bands: readonly TermBand[];
  readonly events: readonly TimelineEvent[];
  /** Ascending, without the seconds in which no request ended. Undefined until a workload has been started. */
  readonly workload?: readonly WorkloadSample[] | undefined;
}

/** The band's leader, unless it has stepped down or stopped by `time`; 0 = none. */
export function bandLeaderAt({ leader, ledUntil }: TermBand, time: number): number {
  return ledUntil !== undefined && ledUntil <= time ? 0 : leader;
}

/** The timeline as it was at `time`. A term may not have had its leader yet. */
export function timelineUntil(timeline: Timeline, time: number): Timeline {
  const until = <T extends LaneSegment | TermBand>(stretches: readonly T[]): readonly T[] =>
    stretches.filter(({ from }) => from <= time).map((stretch) => ({ ...stretch, to: Math.min(stretch.to, time) }));
  const segments = until(timeline.segments);
  const ledTerms = new Set(segments.filter(({ role }) => role === 'leader').map(({ term }) => term));
  const bands = until(timeline.bands).map((band) => (ledTerms.has(band.term) ? band : { ...band, leader: 0 }));
  return { live: time, segments, bands, events: timeline.events.filter((event) => event.time <= time) };
}
