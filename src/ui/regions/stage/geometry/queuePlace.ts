/** Places the messages that are held at one point of a link, with their count, clear of the members' names, roles and values. */
import { memoize } from '../../../../view/index.ts';
import { linkSegment, type StageLayout } from './layout.ts';
import { coversMember } from './memberBounds.ts';
import { along, distanceBetween, offsetOf, polar, type Rect, rectAround, rectsOverlap } from './primitives.ts';

export type QueuePlace = readonly [mark: Rect, count: Rect];

/** The moves that a queue tries along its link, as fractions of it, and to the right of its link, in marks. */
const FORWARD = [0, 0.1, -0.1, 0.2, -0.2, 0.3, -0.3, 0.4, -0.4];
const SIDEWAYS = [0, 0.6, -0.6, 1.2, -1.2, 2, -2, 3, -3];
const COUNT_SIDES = [90, 270, 180, 0].map((degrees) => polar(1, degrees));

/** The canvas needs the places in every frame. */
const placesIn = memoize((_layout: StageLayout) => new Map<string, QueuePlace>());

export function queuePlace(layout: StageLayout, from: number, to: number, fraction: number): QueuePlace {
  const key = `${from}>${to} ${fraction}`;
  const place = placesIn(layout).get(key) ?? findPlace(layout, from, to, fraction);
  placesIn(layout).set(key, place);
  return place;
}

function findPlace(layout: StageLayout, from: number, to: number, fraction: number): QueuePlace {
  const { glyph, smallFontSize, members, box } = layout;
  const link = linkSegment(layout, from, to);
  const step = glyph / Math.max(1, distanceBetween(link.from, link.to));
  const countSize = { width: 2.4 * smallFontSize, height: smallFontSize };
  const opposite = from > to ? queuePlace(layout, to, from, fraction).slice(0, 1) : [];
  const isFree = (rect: Rect) =>
    rect.x >= 0 &&
    rect.x + rect.width <= box.width &&
    !members.some((member) => coversMember(layout, member, rect)) &&
    !opposite.some((other) => rectsOverlap(other, rect));
  function placeAt(forward: number, sideways: number, side = polar(1, 90)): QueuePlace {
    const { x, y } = along(link, fraction + forward);
    const centre = { x: x - (link.to.y - link.from.y) * step * sideways, y: y + (link.to.x - link.from.x) * step * sideways };
    const offset = offsetOf(countSize, side, 0.6 * glyph);
    const count = rectAround({ x: centre.x + offset.x, y: centre.y + offset.y }, countSize);
    return [rectAround(centre, { width: glyph, height: glyph }), count];
  }
  for (const sideways of SIDEWAYS)
    for (const forward of FORWARD) {
      const place = COUNT_SIDES.map((side) => placeAt(forward, sideways, side)).find((rects) => rects.every(isFree));
      if (place !== undefined) return place;
    }
  return placeAt(0, 0);
}
