/** Routes client calls from the prompt to each member, around the other members. */
import type { MemberPosition, RingLayout } from './layoutTypes.ts';
import { labelRects } from './memberBounds.ts';
import { type Curve, distanceTo, onCurve, type Point, type Rect, rectsOverlap } from './primitives.ts';

/** One path for each of `layout.members`. */
export function routeCalls(layout: RingLayout): readonly Curve[] {
  const { members, prompt, gap, outer, glyph } = layout;
  const labels = members.flatMap(labelRects);
  return members.map((place) =>
    avoidLabels(callCurve(place, members, prompt, gap + glyph * 0.5, outer + glyph * 0.75), place, labels, layout),
  );
}

/**
 * The path of client calls to a member: straight if possible, otherwise the flattest curve that stays `clear` px from every other
 * centre.
 *
 * @param stop distance from the member's centre at which the path ends, px
 */
function callCurve(place: MemberPosition, members: readonly MemberPosition[], prompt: Point, stop: number, clear: number): Curve {
  const from = { x: prompt.x, y: prompt.y - 2 };
  const middle = { x: (from.x + place.x) / 2, y: (from.y + place.y) / 2 };
  const length = Math.max(1, Math.hypot(place.x - from.x, place.y - from.y));
  const nx = (place.y - from.y) / length;
  const ny = -(place.x - from.x) / length;
  let best: { readonly curve: Curve; readonly clearance: number } | undefined;
  for (let bend = 0; bend <= 12; bend++) {
    for (const side of bend === 0 ? [0] : [1, -1]) {
      const offset = side * bend * 0.07 * length;
      const control = { x: middle.x + nx * offset, y: middle.y + ny * offset };
      const end = Math.max(1, Math.hypot(place.x - control.x, place.y - control.y));
      const to = { x: place.x + ((control.x - place.x) / end) * stop, y: place.y + ((control.y - place.y) / end) * stop };
      const curve = { from, control, to };
      let clearance = Number.POSITIVE_INFINITY;
      for (let step = 1; step < 20; step++) {
        const at = onCurve(curve, step / 20);
        // Staying inside the stage has priority.
        if (at.y > prompt.y || at.x < 0 || at.x > 2 * prompt.x) clearance = -1;
        for (const other of members) {
          if (other !== place) clearance = Math.min(clearance, Math.hypot(at.x - other.x, at.y - other.y));
        }
      }
      if (clearance >= clear) return curve;
      if (best === undefined || clearance > best.clearance) best = { curve, clearance };
    }
  }
  return best?.curve ?? { from, control: middle, to: middle };
}

/** Moves the end of a call path around the member, by the smallest angle at which a waiting request covers no label. */
function avoidLabels(
  curve: Curve,
  place: MemberPosition,
  labels: readonly Rect[],
  { members, outer, glyph, box }: RingLayout,
): Curve {
  const stop = Math.hypot(curve.to.x - place.x, curve.to.y - place.y);
  const baseAngle = Math.atan2(curve.to.y - place.y, curve.to.x - place.x);
  for (let turn = 0; turn <= 24; turn++) {
    for (const side of turn === 0 ? [0] : [1, -1]) {
      const angle = baseAngle + (side * turn * Math.PI) / 24;
      const to = { x: place.x + stop * Math.cos(angle), y: place.y + stop * Math.sin(angle) };
      const request = { x: to.x - glyph / 2, y: to.y - glyph / 2, width: glyph, height: glyph };
      const isInside = request.x >= 0 && request.y >= 0 && to.x + glyph / 2 <= box.width && to.y + glyph / 2 <= box.height;
      const isFree = members.every((other) => other === place || distanceTo(request, other) >= outer);
      if (isInside && isFree && !labels.some((label) => rectsOverlap(label, request))) return { ...curve, to };
    }
  }
  return curve;
}
