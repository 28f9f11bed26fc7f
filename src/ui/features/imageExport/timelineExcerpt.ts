/** Chooses the part of the scrubber that an exported image shows: the recent events that led up to the playhead. */
import type { Timeline, TimelineEvent } from '../../../view/index.ts';
import type { Span } from '../../regions/timeline/geometry.ts';

/** How many of the latest requests, other events and faults to include, of each kind. */
const EVENTS_PER_KIND = 3;
/** Events are dropped as unrelated if they are this many times older than the span that covers the latest of each kind. */
const MAX_AGE_FACTOR = 3;
/** In µs. */
const MIN_DURATION = 2_000_000;
const MIN_TRAILING_TIME = 1_000;
/** Margins as fractions of the width: for the leader's label before the first event, and for the time after the playhead. */
const LEADING_MARGIN = 0.12;
export const TRAILING_MARGIN = 0.08;

export function timelineExcerpt({ live, events }: Timeline): Span {
  const isRequest = ({ kind }: TimelineEvent) => kind === 'call';
  const kinds = [events.filter(isRequest), events.filter((event) => !isRequest(event)), events.filter(({ fault }) => fault)];
  const optionalTimes = kinds.flatMap((kind) => kind.slice(-EVENTS_PER_KIND)).map(({ time }) => time);
  const requiredTimes = kinds.flatMap((kind) => kind.slice(-1)).map(({ time }) => time);
  const last = Math.min(live - MIN_DURATION, ...requiredTimes);
  const first = Math.min(last, ...optionalTimes.filter((time) => time >= live - MAX_AGE_FACTOR * (live - last)));
  const from = Math.max(0, first - ((live - first) * LEADING_MARGIN) / (1 - LEADING_MARGIN - TRAILING_MARGIN));
  const after = Math.max(MIN_TRAILING_TIME, ((live - from) * TRAILING_MARGIN) / (1 - TRAILING_MARGIN));
  return { from, to: live + after };
}
