/**
 * The picture of every small network agrees with the links that work.
 *
 * @module-tag long
 */
import { describe, expect, test } from 'vitest';
import { createPrng, pick } from '../../../../src/base/index.ts';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { bothWays } from '../../../../src/ui/core/run/linkLists.ts';
import { partitionsOf, seatingOf } from '../../../../src/ui/core/run/seats.ts';
import { chooseLayout } from '../../../../src/ui/regions/stage/geometry/chooseLayout.ts';
import {
  linkSegment,
  memberPairs,
  placedOrdinals,
  type StageLayout,
  scissorsPosition,
  withLabels,
} from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { roleLineRect } from '../../../../src/ui/regions/stage/geometry/memberBounds.ts';
import { placeNetwork } from '../../../../src/ui/regions/stage/geometry/networkPicture.ts';
import {
  along,
  distanceTo,
  type Point,
  rectCrossesSegment,
  type Segment,
} from '../../../../src/ui/regions/stage/geometry/primitives.ts';
import { roleSpan } from '../../../../src/ui/regions/stage/geometry/roleSpan.ts';
import { crossedLinks } from '../../../../src/ui/regions/stage/geometry/wallPosition.ts';
import { linkView } from '../../../../src/ui/regions/stage/links/linkView.ts';
import { areTogether, type Frame, type Groups, isCut } from '../../../../src/view/index.ts';
import { seedsOf } from '../../../scale.ts';
import { cutLinks, quietFrame } from '../../../view/buildFrame.ts';
import { allPartitions, partitionFrame, upTo } from './partitions.ts';

/** Half the length of the bars on a cut link, px. */
const MARK_RADIUS = 8;

function subsetsOf<Item>(items: readonly Item[]): Item[][] {
  return Array.from({ length: 2 ** items.length }, (_, bits) => items.filter((_item, i) => bits & (1 << i)));
}

function problemsOf(frame: Frame, layout: StageLayout, needsWalls = false): string[] {
  const network = placeNetwork(frame, layout);
  const { shape, walls, oneWayArc } = network;
  const linksUnder = (pieces: readonly Segment[]) => pieces.flatMap((piece) => crossedLinks(layout, piece));
  const underWall = linksUnder(walls.flatMap(({ pieces }) => pieces));
  const underArc = linksUnder(oneWayArc?.pieces ?? []);
  return memberPairs(placedOrdinals(layout)).flatMap(([a, b]) => {
    const { cut, walled, arrowAt } = linkView(frame, a, b, {
      network,
      showsControls: false,
      drawn: { roles: true },
      draft: undefined,
      messages: ENGLISH,
    });
    const cutDirections = Number(isCut(frame, a, b)) + Number(isCut(frame, b, a));
    // A cut link may pass through the gap that a wall has for another link.
    const isAcrossGap = shape.type === 'joinedByLink' && underWall.length > 0 && cutDirections === 2;
    const checks = {
      'works, but a wall crosses it': cutDirections < 2 && areTogether(underWall, a, b),
      'works, but the arc crosses it': cutDirections === 0 && areTogether(underArc, a, b),
      'is hidden without a wall': walled && !areTogether(underWall, a, b) && !isAcrossGap,
      'has an arrow without an arc': arrowAt !== undefined && !areTogether(underArc, a, b),
      'has the wrong mark': (cut === 'none') !== (cutDirections === 0),
      'has no wall': needsWalls && cutDirections > 0 && !walled,
    };
    return Object.entries(checks).flatMap(([problem, holds]) => (holds ? `${a}-${b} ${problem}` : []));
  });
}

function samplePartitions(count: number): Groups[] {
  const partitions = allPartitions(count);
  return seedsOf(25).map((seed) => pick(createPrng(seed, 'groups'), partitions));
}

describe.each([
  ['a laptop', 683, 461, 56],
  ['a phone', 390, 330, 42],
])('on %s', (_, width, height, base) => {
  const layoutOf = (ordinals: readonly number[], side: readonly number[] = []) =>
    withLabels(chooseLayout({ ordinals, side, box: { width, height }, base, charWidth: 1 }), true);

  test.each([
    ['two-way', 5, subsetsOf(memberPairs(5)).map(bothWays)],
    ['one-way', 3, subsetsOf(bothWays(memberPairs(3)))],
  ])('every %s network of %i members shows its cuts, and has no wall on a working link', (_kind, count, networks) => {
    const whole = quietFrame(count, 1);
    const layout = layoutOf(upTo(count));
    const problems = networks.flatMap((cuts) =>
      problemsOf({ ...whole, cut: cutLinks(...cuts) }, layout).map((problem) => `without ${cuts.join(' ')}: ${problem}`),
    );
    expect(problems).toEqual([]);
  });

  // A link's mark has the same position in every network.
  test.each([3, 5, 7, 9])('no cut mark among %i members lies under a role if its link has room', (count) => {
    const layout = layoutOf(upTo(count));
    const isFree = (point: Point) => layout.members.every((place) => distanceTo(roleLineRect(layout, place), point) >= MARK_RADIUS);
    const roomy = memberPairs(count).filter((link) =>
      [0.25, 0.5, 0.75].some((at) => isFree(along(linkSegment(layout, ...link), at))),
    );
    expect(roomy).not.toEqual([]);
    expect(roomy.filter((link) => !isFree(scissorsPosition(layout, ...link)))).toEqual([]);
  });

  test('no wall between five members runs through a role that has room beside it', () => {
    const crossed = allPartitions(5).filter((groups) => {
      const frame = quietFrame(5, 1, partitionFrame(groups));
      const { seats, side } = seatingOf(upTo(5), partitionsOf(frame));
      const layout = layoutOf(seats, side);
      const walls = placeNetwork(frame, layout).walls.flatMap(({ pieces }) => pieces);
      return layout.members.some((place) => {
        const { left, right } = roleSpan(layout, place, walls);
        const role = { ...roleLineRect(layout, place), x: place.x - left, width: left + right };
        return walls.some((wall) => rectCrossesSegment(role, wall));
      });
    });
    expect(crossed.map((groups) => groups.join(' | '))).toEqual([]);
  });

  test.each([5, 7, 9])('a partition of %i members by one action has walls in place of all its cuts', (count) => {
    const problems = (count === 5 ? allPartitions(count) : samplePartitions(count)).flatMap((groups) => {
      const frame = quietFrame(count, 1, partitionFrame(groups));
      const { seats, side } = seatingOf(upTo(count), partitionsOf(frame));
      return problemsOf(frame, layoutOf(seats, side), true).map((problem) => `${groups.join(' | ')}: ${problem}`);
    });
    expect(problems).toEqual([]);
  });
});
