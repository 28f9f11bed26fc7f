/** The cluster is a ring in every box: its shape, its labels, its links, and the walls and shading of every partition. */

import { describe, expect, test } from 'vitest';
import { stage as messages } from '../../../../src/i18n/en/stage.ts';
import { chooseLayout } from '../../../../src/ui/regions/stage/geometry/chooseLayout.ts';
import {
  layoutStage,
  linkSegment,
  memberPairs,
  placedOrdinals,
  type StageLayout,
  scissorsPosition,
} from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { coversMember, hasTermInside, labelRects, leaderMarkRect } from '../../../../src/ui/regions/stage/geometry/memberBounds.ts';
import { placeNetwork } from '../../../../src/ui/regions/stage/geometry/networkPicture.ts';
import {
  distanceTo,
  distanceToPolygon,
  distanceToSegment,
  inside,
  type Rect,
  rectsOverlap,
} from '../../../../src/ui/regions/stage/geometry/primitives.ts';
import { chooseMiniLog } from '../../../../src/ui/regions/stage/geometry/ring.ts';
import { crossedLinks } from '../../../../src/ui/regions/stage/geometry/wallPosition.ts';
import { islandArea } from '../../../../src/ui/regions/stage/plan/islandLayout.ts';
import { placePartition } from '../../../../src/ui/regions/stage/plan/placePartition.ts';
import { allPartitions, partitionFrame, upTo } from './partitions.ts';

/** Width, height and base radius. */
type Stage = readonly [number, number, number];

const DESKTOP = [420, 500, 640, 860, 1400].flatMap((width) => [300, 360, 450, 760].map((height): Stage => [width, height, 56]));
const PHONE: readonly Stage[] = [
  [360, 330, 42],
  [390, 450, 42],
  [390, 560, 42],
];
const PRESENTATION: readonly Stage[] = [
  [560, 300, 70],
  [900, 420, 84],
  [1300, 700, 84],
];
const EMBEDS: readonly Stage[] = [
  [352, 260, 56],
  [620, 200, 56],
  [300, 160, 42],
];
/** The smallest, a typical one and a phone's. */
const PARTITION_STAGES: readonly Stage[] = [
  [420, 300, 56],
  [860, 420, 56],
  [390, 450, 42],
];

const miniLogOn = (count: number, [width, height, base]: Stage) => chooseMiniLog(upTo(count), { width, height }, base);
const layoutOn = (count: number, stage: Stage) =>
  layoutStage(count, { width: stage[0], height: stage[1] }, stage[2], 1, { miniLog: miniLogOn(count, stage) });

function isInBox({ box }: StageLayout, { x, y, width, height }: Rect): boolean {
  return x >= 0 && y >= 0 && x + width <= box.width && y + height <= box.height;
}

function shapeProblems(layout: StageLayout): string[] {
  const { members, outer, gap } = layout;
  const problems: string[] = [];
  const extent = (axis: 'x' | 'y') => Math.max(...members.map((m) => m[axis])) - Math.min(...members.map((m) => m[axis]));
  const aspect = extent('x') / extent('y');
  if (members.length > 2 && !(aspect > 0.6 && aspect < 1.8)) problems.push(`the aspect ratio is ${aspect}`);
  for (const place of members) {
    const disc = { x: place.x - outer, y: place.y - outer, width: 2 * outer, height: 2 * outer };
    if (!isInBox(layout, disc) || !isInBox(layout, leaderMarkRect(layout, place))) problems.push(`n${place.ordinal} is clipped`);
    for (const [a, b] of memberPairs(members.length)) {
      if (a === place.ordinal || b === place.ordinal) continue;
      if (distanceToSegment(linkSegment(layout, a, b), place) <= gap) problems.push(`link ${a}-${b} touches n${place.ordinal}`);
    }
  }
  return problems;
}

function labelProblems(layout: StageLayout): string[] {
  const { members } = layout;
  return members.flatMap((place) =>
    labelRects(layout, place).flatMap((label) => {
      const checks = {
        'is missing': layout.detail === 'none',
        'is clipped': !isInBox(layout, label),
        'lies on another member': members.some((other) => other !== place && coversMember(layout, other, label)),
      };
      return Object.entries(checks).flatMap(([problem, holds]) => (holds ? [`a label of n${place.ordinal} ${problem}`] : []));
    }),
  );
}

function scissorsProblems(layout: StageLayout): string[] {
  const pairs = memberPairs(layout.members.length);
  return pairs.flatMap(([a, b]) => {
    const at = scissorsPosition(layout, a, b);
    const isFree =
      layout.members.every((place) => Math.hypot(place.x - at.x, place.y - at.y) > layout.gap + 6) &&
      pairs.every(([c, d]) => (c === a && d === b) || distanceToSegment(linkSegment(layout, c, d), at) >= 5);
    return isFree ? [] : [`the scissors of ${a}-${b} are not free`];
  });
}

function problemsOn(stages: readonly Stage[], count: number, check: (layout: StageLayout) => string[]): string[] {
  return stages.flatMap((stage) => check(layoutOn(count, stage)).map((problem) => `${stage.join(' ')}: ${problem}`));
}

describe('the ring', { tags: 'long' }, () => {
  const stages = [...DESKTOP, ...PHONE, ...PRESENTATION];

  test.each([3, 4, 5, 6, 7])('of %i members has free labels and clickable links in every box', (count) => {
    expect(
      problemsOn(stages, count, (layout) => [shapeProblems, labelProblems, scissorsProblems].flatMap((f) => f(layout))),
    ).toEqual([]);
  });

  test.each([1, 2, 8, 9])('of %i members keeps its shape and its labels', (count) => {
    expect(problemsOn([...DESKTOP, ...PHONE], count, (layout) => [...shapeProblems(layout), ...labelProblems(layout)])).toEqual([]);
  });

  test('keeps its shape in small embeds', () => {
    expect([3, 5, 7].flatMap((count) => problemsOn(EMBEDS, count, shapeProblems))).toEqual([]);
  });

  test.each([300, 330, 400, 500])('of five members has their terms and labels in a tall box of %i px', (width) => {
    const layout = layoutStage(5, { width, height: 950 });
    expect([...shapeProblems(layout), ...labelProblems(layout), ...scissorsProblems(layout)]).toEqual([]);
    expect(hasTermInside(layout)).toBe(true);
  });

  test.each([
    [300, 300, 23],
    [330, 200, 13],
    [360, 110, 11],
  ])('drops labels before its members get tiny in %i × %i', (width, height, radius) => {
    for (const layout of [3, 5].map((count) => layoutStage(count, { width, height }))) {
      expect(layout.radius).toBeGreaterThanOrEqual(radius);
      expect(shapeProblems(layout).filter((problem) => !problem.includes('aspect'))).toEqual([]);
    }
  });

  test.each([1, 2, 3, 4, 5])('of %i members has mini logs from 1366×657 upwards, also beside a wall or the Store', (count) => {
    for (let height = 461; height < 800; height += 13) expect(miniLogOn(count, [683, height, 56]), `at ${height} px`).toBeDefined();
    const request = { ordinals: upTo(count), box: { width: 683, height: 461 }, base: 56, charWidth: 1 };
    const miniLog = miniLogOn(count, [683, 461, 56]);
    for (const side of upTo(count).map((size) => upTo(size - 1)))
      for (const hasRevisions of [false, true]) {
        const layout = chooseLayout({ ...request, side, hasRevisions, miniLog });
        const plain = chooseLayout({ ...request, side, hasRevisions });
        expect([layout.miniLog, layout.radius >= (5 / 6) * plain.radius], `${side}`).toEqual([miniLog, true]);
      }
  });

  test('loses its rows of indexes, its mini logs, the second line of its roles, and then its values', () => {
    expect(layoutOn(3, [678, 500, 70])).toMatchObject({ miniLog: 'indexRow', fontSize: 17.5 });
    expect(layoutOn(5, [678, 500, 70])).toMatchObject({ miniLog: 'lastIndex', fontSize: 16 });
    expect(layoutOn(5, [640, 370, 56])).toMatchObject({ miniLog: undefined, detail: 'value' });
    const crowded = layoutOn(9, [704, 568, 70]);
    expect([crowded.detail, hasTermInside(crowded), crowded.fontSize]).toEqual(['tight', true, 16]);
    expect(layoutOn(9, [390, 320, 42]).detail, 'a phone has the values of nine').toBe('tiny');
    expect(layoutOn(9, [420, 250, 56]).detail).toBe('role');
  });
});

function partitionProblems(layout: StageLayout, groups: readonly (readonly number[])[]): string[] {
  const { islands, ...network } = partitionFrame(groups);
  const { walls, cells } = placeNetwork(network, layout);
  const pieces = walls.flatMap((wall) => wall.pieces);
  const problems: string[] = [];
  if (pieces.some((piece) => layout.members.some((place) => distanceToSegment(piece, place) < layout.outer + 3)))
    problems.push('a wall is on a member');
  const crossed = new Set(pieces.flatMap((piece) => crossedLinks(layout, piece)).map(String));
  const cut = new Set(walls.flatMap(({ links }) => links).map(String));
  if (String([...crossed].sort()) !== String([...cut].sort())) problems.push('the walls cross other links than they cut');
  // The area around a bent wall includes the member within it.
  const enclosed = walls.flatMap((wall) => (wall.pieces.length > 1 ? wall.sides[0] : []));
  for (const island of islands) {
    const { polygon } = islandArea(island, islands, cells, layout);
    if (polygon === undefined) continue;
    for (const place of layout.members) {
      const isRight = island.members.includes(place.ordinal)
        ? inside(polygon, place)
        : distanceToPolygon(polygon, place) >= layout.outer ||
          (enclosed.includes(place.ordinal) && !island.members.some((member) => enclosed.includes(member)));
      if (!isRight) problems.push(`the area of ${island.label} is wrong for n${place.ordinal}`);
    }
  }
  return problems.map((problem) => `${groups.join(' | ')}: ${problem}`);
}

describe('a partition', { tags: 'long' }, () => {
  test.each([3, 4, 5, 6, 7])('of %i members into any two or three groups puts no wall or foreign shading on a member', (count) => {
    const partitions = allPartitions(count, 3);
    expect(partitions).toHaveLength((3 ** (count - 1) - 1) / 2);
    const check = (layout: StageLayout) => partitions.flatMap((groups) => partitionProblems(layout, groups));
    expect(problemsOn(PARTITION_STAGES, count, check)).toEqual([]);
  });

  test.each([3, 5, 7, 9])('of %i members has a wall, shading and free labels, whichever neighbours it cuts off', (count) => {
    const check = (layout: StageLayout) =>
      placedOrdinals(layout).flatMap((first) => {
        const minority = placedOrdinals(layout).filter((m) => (m - first + count) % count < (count - 1) / 2);
        const frame = partitionFrame([minority, placedOrdinals(layout).filter((m) => !minority.includes(m))]);
        const { box, charWidth } = layout;
        const avoided = chooseLayout({ ordinals: placedOrdinals(layout), side: minority, box, base: 56, charWidth });
        const views = placePartition(frame, avoided, messages);
        expect(views.walls.map(({ label }) => label)).toEqual([expect.anything()]);
        // Letters stand in where the wall cannot run from edge to edge.
        if (views.letters.size === 0) expect([...views.shadedMembers]).toEqual(minority);
        const scissors = memberPairs(count).map(([a, b]) => scissorsPosition(avoided, a, b));
        const isFree = (rect: Rect) =>
          isInBox(layout, rect) &&
          !avoided.members.some((place) => coversMember(avoided, place, rect)) &&
          scissors.every((point) => distanceTo(rect, point) > 0) &&
          views.captions.every((other) => other === rect || !rectsOverlap(rect, other));
        return views.captions.every(isFree) ? [] : [`${minority}: a label covers something`];
      });
    expect(problemsOn(PARTITION_STAGES, count, check)).toEqual([]);
  });

  const layout = layoutOn(5, [860, 420, 56]);

  test('of groups that have yet to change seats has letters instead of a wall and shading', () => {
    const groups = [
      [1, 3],
      [2, 4, 5],
    ];
    const { walls, shaded, letters } = placePartition(partitionFrame(groups), layout, messages);
    expect([walls, shaded]).toEqual([[], []]);
    expect([1, 2, 3, 4, 5].map((member) => letters.get(member)).join('')).toBe('ABABB');
  });

  test('without a drawn line shades an isolated member, and puts the label nearest to it', () => {
    for (const member of placedOrdinals(layout)) {
      const frame = partitionFrame([[member], placedOrdinals(layout).filter((other) => other !== member)]);
      const views = placePartition({ ...frame, walls: [] }, layout, messages);
      expect([...views.shadedMembers]).toEqual([member]);
      const label = views.islands.find((island) => island.label === 'A')?.caption;
      const [nearest] = label === undefined ? [] : layout.members.toSorted((a, b) => distanceTo(label, a) - distanceTo(label, b));
      expect(nearest?.ordinal).toBe(member);
    }
  });
});

test.each<Stage>([
  [436, 300, 56],
  [310, 370, 56],
  [426, 400, 70],
  [640, 600, 84],
])('beside the Store, 3 to 9 members have room for their revisions in %i×%i', (width, height, base) => {
  for (let count = 3; count <= 9; count++) {
    const layout = layoutStage(count, { width, height }, base, 1, { hasRevisions: true });
    expect(hasTermInside(layout) || layout.detail === 'role', `${count} members`).toBe(true);
    for (const member of layout.members)
      for (const label of labelRects(layout, member))
        expect(layout.members.filter((other) => other !== member && coversMember(layout, other, label))).toEqual([]);
  }
});

test.each([1, 2])('keeps %i large members inside a low box', (count) => {
  const { members, radius } = layoutStage(count, { width: 390, height: 140 }, 96);
  for (const { y } of members) expect(y + radius).toBeLessThanOrEqual(140);
});
