/** Seeded random stages: no label is clipped, overlaps anything or lies behind a wall. */
import { expect, test } from 'vitest';
import { between, createPrng, type Prng, pick } from '../../../../src/base/index.ts';
import { stage as english } from '../../../../src/i18n/en/stage.ts';
import { stage as chinese } from '../../../../src/i18n/zh/stage.ts';
import { chooseLayout } from '../../../../src/ui/regions/stage/geometry/chooseLayout.ts';
import { layoutStage, linkSegments, memberPairs, type StageLayout } from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { leaderMarkRect, reachOf, valueRect } from '../../../../src/ui/regions/stage/geometry/memberBounds.ts';
import {
  centreOf,
  crossing,
  distanceTo,
  distanceToSegment,
  rectCrossesSegment,
  rectsOverlap,
} from '../../../../src/ui/regions/stage/geometry/primitives.ts';
import { placeFaultLabels } from '../../../../src/ui/regions/stage/plan/placeFaultLabels.ts';
import { placePartition } from '../../../../src/ui/regions/stage/plan/placePartition.ts';
import { seedsOf } from '../../../scale.ts';
import { drawPartition } from './randomPartition.ts';

/** Ranges of width and height, and the base radius: laptops, phones, and projectors of 720 and 1080 lines. */
const STAGES = [
  [600, 900, 300, 520, 56],
  [375, 430, 400, 560, 42],
  [700, 760, 380, 500, 70],
  [1000, 1200, 560, 800, 84],
] as const;

function problemsOf(prng: Prng, count: number, box: StageLayout['box'], base: number): readonly string[] {
  const frame = drawPartition(prng, count);
  const messages = pick(prng, [english, chinese]);
  const faults = Array.from({ length: between(prng, 0, 5) }, () => ({
    forms: [pick(prng, ['200 ms', 'hold MsgAppResp', '丢包 30%'])],
    link: pick(prng, memberPairs(count)),
  }));
  const ordinals = Array.from({ length: count }, (_, i) => i + 1);
  const layout = chooseLayout({ ordinals, side: frame.islands[0]?.members ?? [], box, base, charWidth: 1 });
  const { members } = layout;
  const partition = placePartition(frame, layout, messages);
  const walls = partition.lines;
  const onLinks = placeFaultLabels(faults, layout, walls, partition.captions);
  const values = members.flatMap((place) => valueRect(layout, place) ?? []);
  const captions = partition.islands.flatMap(({ caption }) => caption ?? []);
  const all = [...values, ...partition.captions, ...onLinks];
  const checks = {
    'no room for values': values.length === 0 && count < 8,
    clipped: all.some(({ x, y, width, height }) => x < 2 || y < 0 || x + width > box.width - 2 || y + height > box.height),
    'on a label': all.some((rect, i) => all.slice(0, i).some((other) => rectsOverlap(rect, other))),
    'on a member': all.some((rect) =>
      members.some(
        (place) =>
          distanceTo(rect, place) < (values.includes(rect) ? layout.outer : reachOf(layout)) ||
          rectsOverlap(rect, leaderMarkRect(layout, place)),
      ),
    ),
    'on a link': captions.some((rect) => linkSegments(layout).some((link) => rectCrossesSegment(rect, link))),
    'on a wall': [...values, ...captions, ...onLinks].some((rect) => walls.some((wall) => rectCrossesSegment(rect, wall))),
    'behind a wall': values.some((rect, i) =>
      walls.some((wall) => crossing({ from: members[i] ?? rect, to: centreOf(rect) }, wall) !== undefined),
    ),
    'a wall has no button': partition.walls.some(
      ({ label, pieces }) =>
        label === undefined || pieces.every((piece) => distanceToSegment(piece, centreOf(label)) > 1.5 * label.width),
    ),
  };
  return Object.entries(checks).flatMap(([problem, holds]) => (holds ? [problem] : []));
}

test('labels are free in random partitions', { tags: 'long' }, () => {
  const problems = seedsOf(20).map((seed) => {
    const prng = createPrng(seed, 'labels');
    const [minWidth, maxWidth, minHeight, maxHeight, base] = pick(prng, STAGES);
    const box = { width: between(prng, minWidth, maxWidth), height: between(prng, minHeight, maxHeight) };
    const count = between(prng, 3, 9);
    const found = new Set(Array.from({ length: 10 }, () => problemsOf(prng, count, box, base)).flat());
    return [...found].map((problem) => `seed ${seed}, ${count} in ${box.width}×${box.height}: ${problem}`);
  });
  expect(problems.flat()).toEqual([]);
});

test('the latency of a scenario lies beside its link, clear of messages', () => {
  const layout = layoutStage(5, { width: 900, height: 520 }, 56);
  const placed = placeFaultLabels([{ forms: ['12 ms'], link: [2, 3], isSetting: true }], layout, [], []);
  expect(placed.map((label) => linkSegments(layout).some((link) => rectCrossesSegment(label, link)))).toEqual([false]);
});
