/** Computes the position of an in-flight message at a given time, and the point at which a lost message stops. */
import { type Flight, progressOf, type WallFrame } from '../../../../view/index.ts';
import { isPlaced, linkSegment, positionOf, type StageLayout, scissorsFraction } from './layout.ts';
import { along, crossing, type Segment } from './primitives.ts';
import { placeWall, trimWall } from './wallPosition.ts';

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

/** A wall with its position on this stage. */
interface PlacedWall {
  readonly id: number;
  readonly segment: Segment;
  readonly since: number;
  /** Directed links that it cuts. */
  readonly links: readonly (readonly [number, number])[];
}

const placedWalls = new WeakMap<readonly WallFrame[], { readonly layout: StageLayout; readonly placed: readonly PlacedWall[] }>();

/** The walls that can be drawn in this layout. Memoized, because the canvas needs them in every frame. */
export function placeWalls(walls: readonly WallFrame[], layout: StageLayout): readonly PlacedWall[] {
  const cached = placedWalls.get(walls);
  if (cached?.layout === layout) return cached.placed;
  const placed = walls.flatMap((wall) => {
    const segment = placeWall(wall, layout);
    return segment === undefined ? [] : [{ id: wall.id, segment: trimWall(segment, layout), since: wall.since, links: wall.links }];
  });
  placedWalls.set(walls, { layout, placed });
  return placed;
}

/** A lost message fades for as long as its flight would have taken, so that it is gone when the next round ends, and at most this; µs. */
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
  walls: readonly PlacedWall[],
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
      ? lossFraction(flight, layout, segment, walls, layout.glyph / 2 / length)
      : Math.min(1, progressOf(flight, flight.lostAt));
    const droppedAt = isSteady ? flight.sentAt + end * duration : flight.lostAt;
    if (isSteady ? progress >= end : time >= droppedAt) {
      fate = 'dead';
      opacity = 1 - (time - droppedAt) / Math.min(MAX_FADE, duration);
      if (opacity <= 0) return undefined;
      progress = end;
    } else if (!isLossExplained) fate = 'doomed';
  }
  const at = along(segment, progress);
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

/** How far a lost message travels, 0 … 1 of its link. `half` is half a glyph's width: it stops before the wall, not on it. */
function lossFraction(flight: Flight, layout: StageLayout, segment: Segment, walls: readonly PlacedWall[], half: number): number {
  for (const wall of walls) {
    // A message that was in flight when the wall was built is lost where it was.
    if (wall.since > flight.sentAt || !wall.links.some(([from, to]) => from === flight.from && to === flight.to)) continue;
    const centres = { from: positionOf(layout, flight.from), to: positionOf(layout, flight.to) };
    const at = crossing(centres, wall.segment);
    if (at === undefined) continue;
    const { from, to } = segment;
    const crossingPoint = along(centres, at);
    const length = (to.x - from.x) ** 2 + (to.y - from.y) ** 2;
    // As a fraction of the distance from ring to ring. A wall close to a member stops messages at its ring.
    const fraction =
      ((crossingPoint.x - from.x) * (to.x - from.x) + (crossingPoint.y - from.y) * (to.y - from.y)) / Math.max(1, length);
    return Math.max(0.02, Math.min(0.98, fraction) - half - 0.01);
  }
  const lostAt = flight.lostAt ?? flight.arrivesAt;
  const at = (lostAt - flight.sentAt) / Math.max(1, flight.arrivesAt - flight.sentAt);
  // Lost on sending, or half-way, which means on a cut link: it stops before the bars, or they would hide it.
  if (at <= 0 || Math.abs(at - 0.5) < 0.002) {
    const cutFraction = scissorsFraction(layout, flight.from, flight.to);
    return Math.max(0.02, cutFraction - half - 10 / Math.hypot(segment.to.x - segment.from.x, segment.to.y - segment.from.y));
  }
  return Math.min(1, at);
}
