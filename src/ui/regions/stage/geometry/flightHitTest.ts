/** Finds the message under the pointer, allowing for the distance that it has moved since the user aimed. */

import type { Flight, Frame } from '../../../../view/index.ts';
import type { Barrier } from './divideStage.ts';
import { type FlightPosition, flightPosition } from './flightPosition.ts';
import type { StageLayout } from './layout.ts';
import type { Point } from './primitives.ts';

/** A message and its position at the time of the hit test. */
export interface FlightHit {
  readonly flight: Flight;
  readonly at: FlightPosition;
}

/**
 * Of the messages that are within `hitRadius` px of the point, or were during the last `lag` virtual µs, the one that is nearest
 * now.
 */
export function hitTestFlights(
  { flights, time, barriers }: Pick<Frame, 'flights' | 'time'> & { readonly barriers: readonly Barrier[] },
  layout: StageLayout,
  point: Point,
  hitRadius: number,
  lag: number,
): FlightHit | undefined {
  let best: FlightHit | undefined;
  let bestDistance = Number.POSITIVE_INFINITY;
  for (const flight of flights) {
    const at = flightPosition(flight, time, layout, barriers, false);
    if (at === undefined) continue;
    const earlier = flightPosition(flight, Math.max(flight.sentAt, time - lag), layout, barriers, false) ?? at;
    const x = at.x - point.x;
    const y = at.y - point.y;
    // How far back along its path the message passed the point most closely.
    const lagDistance = Math.min(Math.max(0, x * at.dx + y * at.dy), at.travelled - earlier.travelled);
    const distance = Math.hypot(x, y);
    if (Math.hypot(x - lagDistance * at.dx, y - lagDistance * at.dy) >= hitRadius || distance >= bestDistance) continue;
    best = { flight, at };
    bestDistance = distance;
  }
  return best;
}
