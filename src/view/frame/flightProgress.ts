/** How far a message has travelled. */

/** From `since` on, a message moves from `start` to `end`, which it reaches at `until`. Both are fractions of its link. */
export interface FlightCourse {
  readonly since: number;
  readonly start: number;
  readonly until: number;
  readonly end: number;
}

interface FlightTimes {
  readonly sentAt: number;
  readonly arrivesAt: number;
  readonly course?: FlightCourse;
}

/** The fraction of its link; below 0 before it is sent, and above 1 after it has arrived. A loss is not taken into account. */
export function progressOf({ sentAt, arrivesAt, course }: FlightTimes, time: number): number {
  if (course === undefined) return (time - sentAt) / Math.max(1, arrivesAt - sentAt);
  const { since, start, until, end } = course;
  if (time < since) return time < sentAt ? -1 : (start * (time - sentAt)) / Math.max(1, since - sentAt);
  const fraction = (time - since) / Math.max(1, until - since);
  return start + (end - start) * (end < 1 ? Math.min(1, fraction) : fraction);
}
