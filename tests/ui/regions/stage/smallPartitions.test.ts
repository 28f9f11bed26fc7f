/** A partition on a phone, where members are small and have their terms above them. */
import { expect, test } from 'vitest';
import { between, createPrng, pick } from '../../../../src/base/index.ts';
import { stage } from '../../../../src/i18n/en/stage.ts';
import { seatingOf } from '../../../../src/ui/core/run/seats.ts';
import { chooseLayout } from '../../../../src/ui/regions/stage/geometry/chooseLayout.ts';
import { withLabels } from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { leaderMarkRect, roleLineHeight } from '../../../../src/ui/regions/stage/geometry/memberBounds.ts';
import { grow, rectsOverlap } from '../../../../src/ui/regions/stage/geometry/primitives.ts';
import { moveButtonRects } from '../../../../src/ui/regions/stage/plan/moveButtonRects.ts';
import { placePartition } from '../../../../src/ui/regions/stage/plan/placePartition.ts';
import { seedsOf } from '../../../scale.ts';
import { parseGroups, partitionFrame, upTo } from './partitions.ts';
import { drawPartition } from './randomPartition.ts';

test('move buttons and the labels of islands cover neither a term nor each other', () => {
  const problems = seedsOf(50).map((seed) => {
    const prng = createPrng(seed, 'small partitions');
    const ordinals = Array.from({ length: pick(prng, [3, 5, 5, 7]) }, (_, i) => i + 1);
    const frame = drawPartition(prng, ordinals.length);
    const box = { width: between(prng, 320, 390), height: between(prng, 140, 360) };
    const side = frame.islands[0]?.members ?? [];
    const layout = withLabels(chooseLayout({ ordinals, side, box, base: 42, charWidth: 1 }), seed % 2 === 0);
    const height = roleLineHeight(layout);
    // "term 2" stands on the rim of a follower, and on the crown of a leader.
    const terms = (layout.detail === 'none' ? [] : layout.members).flatMap((place) =>
      [place.y - layout.outer, leaderMarkRect(layout, place).y].map((y) => ({ x: place.x - 20, y: y - height, width: 40, height })),
    );
    const buttons = moveButtonRects(layout);
    const labels = placePartition(frame, layout, stage).islands.flatMap(({ caption }) => caption ?? []);
    return Object.entries({ buttons, labels }).flatMap(([kind, rects]) =>
      rects.some((rect) => [...terms, ...buttons].some((other) => other !== rect && rectsOverlap(grow(rect, -2), other)))
        ? `seed ${seed}, ${ordinals.length} in ${box.width}×${box.height}: ${kind}`
        : [],
    );
  });
  expect(problems.flat()).toEqual([]);
});

test.each(['12|3|4|5', '124|3|5', '12|3|45'])('every group of %s has a label, with the console open or closed', (groups) => {
  const frame = partitionFrame(parseGroups(groups));
  const { seats, side } = seatingOf(upTo(5), frame.walls);
  for (const height of [221, 332]) {
    const layout = withLabels(chooseLayout({ ordinals: seats, side, box: { width: 390, height }, base: 42, charWidth: 1 }), true);
    const { islands } = placePartition(frame, layout, stage);
    expect(islands.filter(({ caption }) => caption === undefined)).toEqual([]);
  }
});
