/** Computes the position of an in-flight message at a given time, and the point at which a lost message stops. */

import { type Flight, hasLink, progressOf } from '../../../../view/index.ts';
import type { Barrier } from './divideStage.ts';
import { isPlaced, linkSegment, positionOf, type StageLayout, scissorsFraction } from './layout.ts';
import { along, centreOf, crossing, distanceBetween, nearestOn, type Point, type Segment } from './primitives.ts';
import { type QueuePlace, queuePlace } from './queuePlace.ts';

export interface FlightPosition {
  readonly x: number;
  readonly y: number;
  /** Direction of travel, as a unit vector. */
  readonly dx: number;
  readonly dy: number;
  /** Distance travelled, px. */
  readonly travelled: number;
  readonly fate: 'inFlight' | 'doomed' | 'dead';
  /** Opacity: fades from 1 to 0 after the message is lost. */
  readonly opacity: number;
}

/**
 * A lost message fades for as long as its flight would have taken, so that it is gone when the next round ends, and at most this;
 * µs.
 */
const MAX_FADE = 150_000;

/**
 * Position of a message at `time`. It travels from ring to ring in a straight line at constant speed, and stops where it is lost. A
 * message sent on a link that is already cut travels as far as the wall or the cut bars, which shows why it is lost.
 *
 * @param isLossExplained the link is cut or the receiver is down at the playhead, so the message needs no halo
 */
export function flightPosition(
  flight: Flight,
  time: number,
  layout: StageLayout,
  barriers: readonly Barrier[],
  isLossExplained: boolean,
): FlightPosition | undefined {
  if (!isPlaced(layout, flight.from) || !isPlaced(layout, flight.to)) return undefined; // the member has been removed
  const segment = linkSegment(layout, flight.from, flight.to);
  const length = Math.max(1, Math.hypot(segment.to.x - segment.from.x, segment.to.y - segment.from.y));
  const duration = Math.max(1, flight.arrivesAt - flight.sentAt);
  let progress = progressOf(flight, time);
  if (progress < 0) return undefined;
  let fate: FlightPosition['fate'] = 'inFlight';
  let opacity = 1;
  if (flight.lostAt === undefined) {
    if (progress > 1) return undefined;
  } else {
    const isSteady = flight.course === undefined;
    const end = isSteady
      ? lossFraction(flight, layout, segment, barriers, layout.glyph / 2 / length)
      : Math.min(1, progressOf(flight, flight.lostAt));
    const droppedAt = isSteady ? flight.sentAt + end * duration : flight.lostAt;
    if (isSteady ? progress >= end : time >= droppedAt) {
      fate = 'dead';
      opacity = 1 - (time - droppedAt) / Math.min(MAX_FADE, duration);
      if (opacity <= 0) return undefined;
      progress = end;
    } else if (!isLossExplained) fate = 'doomed';
  }
  const at = detourOf(flight, Math.min(time, flight.lostAt ?? time), layout, segment) ?? along(segment, progress);
  return {
    x: at.x,
    y: at.y,
    dx: (segment.to.x - segment.from.x) / length,
    dy: (segment.to.y - segment.from.y) / length,
    travelled: progress * length,
    fate,
    opacity,
  };
}

/** Undefined unless the message is held. */
export function queueOf({ from, to, course }: Flight, layout: StageLayout): QueuePlace | undefined {
  const isHeld = course !== undefined && course.end < 1 && isPlaced(layout, from) && isPlaced(layout, to);
  return isHeld ? queuePlace(layout, from, to, course.end) : undefined;
}

/** The position of a message on its way to its queue, or from there to its receiver. */
function detourOf(flight: Flight, time: number, layout: StageLayout, link: Segment): Point | undefined {
  const { from, to, course, fault } = flight;
  if (course === undefined || time < course.since) return undefined;
  const share = time >= course.until ? 1 : (time - course.since) / (course.until - course.since);
  const [queue] = queueOf(flight, layout) ?? [];
  if (queue !== undefined) return along({ from: along(link, course.start), to: centreOf(queue) }, share);
  if (fault !== 'released') return undefined;
  return along({ from: centreOf(queuePlace(layout, from, to, course.start)[0]), to: link.to }, share);
}

/** How far a lost message travels, 0 … 1 of its link. `half` is half a glyph's width: it stops before the wall, not on it. */
function lossFraction(flight: Flight, layout: StageLayout, segment: Segment, barriers: readonly Barrier[], half: number): number {
  const lostAt = flight.lostAt ?? flight.arrivesAt;
  const at = (lostAt - flight.sentAt) / Math.max(1, flight.arrivesAt - flight.sentAt);
  // A message that is sent on a cut link is lost at once, or half-way. Any other is lost where it was.
  if (at > 0 && Math.abs(at - 0.5) >= 0.002) return Math.min(1, at);
  const barrier = barriers.find(({ links }) => hasLink(links, flight.from, flight.to));
  const centres = { from: positionOf(layout, flight.from), to: positionOf(layout, flight.to) };
  const [crossed] = barrier?.pieces.flatMap((piece) => crossing(centres, piece) ?? []) ?? [];
  const length = Math.max(1, distanceBetween(segment.from, segment.to));
  // It stops before the bars of a single cut, or they would hide it.
  if (crossed === undefined) return Math.max(0.02, scissorsFraction(layout, flight.from, flight.to) - half - 10 / length);
  // A wall close to a member stops messages at its ring.
  const fraction = distanceBetween(segment.from, nearestOn(segment, along(centres, crossed))) / length;
  return Math.max(0.02, Math.min(0.98, fraction) - half - 0.01);
}
