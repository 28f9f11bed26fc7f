/** Held messages wait clear of the members' words. */
import { expect, test } from 'vitest';
import { flightPosition, queueOf } from '../../../../src/ui/regions/stage/geometry/flightPosition.ts';
import { layoutStage, memberPairs, withLabels } from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { coversMember } from '../../../../src/ui/regions/stage/geometry/memberBounds.ts';
import { rectAround } from '../../../../src/ui/regions/stage/geometry/primitives.ts';
import { HOLD_POINT } from '../../../../src/view/index.ts';
import { flightOf } from '../../../view/buildFrame.ts';

test.each([
  [5, 683, 460, 56],
  [5, 678, 500, 70],
  [7, 678, 500, 70],
  [5, 390, 332, 42],
])('among %i members in %i × %i, no queue covers a member, and a release starts at the queue', (count, width, height, base) => {
  const layout = withLabels(layoutStage(count, { width, height }, base), true);
  const links = memberPairs(count).flatMap(([a, b]) => [
    { from: a, to: b },
    { from: b, to: a },
  ]);
  for (const link of links)
    for (const end of [HOLD_POINT, 0.9]) {
      const held = flightOf({ ...link, sentAt: 0, fault: 'held', course: { since: 0, start: 0, until: 10, end } });
      const released = flightOf({ ...held, fault: 'released', course: { since: 50, start: end, until: 60, end: 1 } });
      const { x = 0, y = 0 } = flightPosition(held, 50, layout, [], true) ?? {};
      const rects = [rectAround({ x, y }, { width: layout.glyph - 1, height: layout.glyph - 1 }), ...(queueOf(held, layout) ?? [])];
      const covers = rects.map((rect) => layout.members.some((member) => coversMember(layout, member, rect)));
      expect(covers, JSON.stringify([link, end])).toEqual([false, false, false]);
      expect(flightPosition(released, 50, layout, [], true)).toMatchObject({ x: expect.closeTo(x), y: expect.closeTo(y) });
    }
});
