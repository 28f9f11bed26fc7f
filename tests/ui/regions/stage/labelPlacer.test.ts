/** Seeded random stages: no label is clipped, overlaps anything or lies behind a wall, and every member has room for its client. */
import { expect, test } from 'vitest';
import { between, createPrng, type Prng, pick } from '../../../../src/base/index.ts';
import { stage as english } from '../../../../src/i18n/en/stage.ts';
import { stage as chinese } from '../../../../src/i18n/zh/stage.ts';
import { fitLabels } from '../../../../src/ui/regions/stage/fitLabels.ts';
import { layoutStage, linkSegments, memberPairs, type StageLayout } from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { labelRects, labelRows, leaderMarkRect, reachOf } from '../../../../src/ui/regions/stage/geometry/memberBounds.ts';
import {
  centreOf,
  crossing,
  distanceTo,
  distanceToSegment,
  rectCrossesSegment,
  rectsOverlap,
} from '../../../../src/ui/regions/stage/geometry/primitives.ts';
import { avoidWalls } from '../../../../src/ui/regions/stage/geometry/wallPosition.ts';
import { placeFaultLabels } from '../../../../src/ui/regions/stage/links/placeFaultLabels.ts';
import { placePartition } from '../../../../src/ui/regions/stage/walls/usePartitionViews.ts';

/** Ranges of width and height, and the base radius: laptops, phones, and projectors of 720 and 1080 lines. */
const STAGES = [
  [600, 900, 300, 520, 56],
  [375, 430, 400, 560, 42],
  [700, 760, 380, 500, 70],
  [1000, 1200, 560, 800, 84],
] as const;

/** Cuts off a run of neighbours, with a wall whose line was drawn on another stage. */
function drawPartition(prng: Prng, count: number) {
  const [first, size] = [between(prng, 0, count - 1), between(prng, 1, count - 1)];
  const ordinals = Array.from({ length: count }, (_, i) => ((first + i) % count) + 1);
  const [one, other] = [ordinals.slice(0, size), ordinals.slice(size)];
  const needed = Math.floor(count / 2) + 1;
  const links = one.flatMap((a) => other.flatMap((b) => [[a, b] as const, [b, a] as const]));
  const line = { x1: between(prng, 0, 100) / 100, y1: 0, x2: between(prng, 0, 100) / 100, y2: 1 };
  const islands = [one, other].map((members, i) => {
    return { label: 'AB'.charAt(i), members, needed, reached: members.length, hasQuorum: members.length >= needed, leader: 0 };
  });
  return { islands, walls: [{ id: 1, since: 0, line, links }] };
}

function problemsOf(prng: Prng, ring: StageLayout): readonly string[] {
  const count = ring.members.length;
  const frame = drawPartition(prng, count);
  const messages = pick(prng, [english, chinese]);
  const faults = Array.from({ length: between(prng, 0, 5) }, () => ({
    forms: [pick(prng, ['200 ms', 'hold MsgAppResp', '丢包 30%'])],
    link: pick(prng, memberPairs(count)),
  }));
  const layout = fitLabels(ring, frame, faults, messages);
  const { box, members } = layout;
  const partition = placePartition(frame, layout, messages);
  const walls = partition.walls.map(({ segment }) => segment);
  const onLinks = placeFaultLabels(faults, layout, walls, partition.captions);
  const plain = [...members.flatMap(labelRects), ...partition.islands.flatMap(({ caption }) => caption ?? [])];
  const all = [...members.flatMap(labelRects), ...partition.captions, ...onLinks];
  const checks = {
    'a member has moved': members.some(({ x, y }, i) => x !== ring.members[i]?.x || y !== ring.members[i]?.y),
    'no room for a client': members.some(
      ({ label }) => label === undefined || labelRows(layout, label, 'client').client === undefined,
    ),
    clipped: all.some(({ x, y, width, height }) => x < 8 || y < 0 || x + width > box.width - 8 || y + height > box.height),
    'on a label': all.some((rect, i) => all.slice(0, i).some((other) => rectsOverlap(rect, other))),
    'on a member': all.some((rect) =>
      members.some((place) => distanceTo(rect, place) < reachOf(layout) || rectsOverlap(rect, leaderMarkRect(layout, place))),
    ),
    'on a link': plain.some((rect) => linkSegments(layout).some((link) => rectCrossesSegment(rect, link))),
    'on a wall': [...plain, ...onLinks].some((rect) => walls.some((wall) => rectCrossesSegment(rect, wall))),
    'behind a wall': members.some((from) =>
      labelRects(from).some((rect) => walls.some((wall) => crossing({ from, to: centreOf(rect) }, wall) !== undefined)),
    ),
    'a wall has no button': partition.walls.some(
      ({ label, segment }) => label === undefined || distanceToSegment(segment, centreOf(label)) > 1.5 * label.width,
    ),
  };
  return Object.entries(checks).flatMap(([problem, holds]) => (holds ? [problem] : []));
}

test('labels are free in 2,000 partitions', { tags: 'long' }, () => {
  const problems = Array.from({ length: 200 }, (_, seed) => {
    const prng = createPrng(seed, 'labels');
    const [minWidth, maxWidth, minHeight, maxHeight, base] = pick(prng, STAGES);
    const box = { width: between(prng, minWidth, maxWidth), height: between(prng, minHeight, maxHeight) };
    const ring = layoutStage(between(prng, 3, 9), box, base);
    const found = new Set(Array.from({ length: 10 }, () => problemsOf(prng, ring)).flat());
    return [...found].map((problem) => `seed ${seed}, ${ring.members.length} in ${box.width}×${box.height}: ${problem}`);
  });
  expect(problems.flat()).toEqual([]);
});

test('roles make room for the labels of islands, and only if that saves one', () => {
  const prng = createPrng(1, 'roles');
  const ring = layoutStage(7, { width: 420, height: 300 }, 56);
  const saved = Array.from({ length: 30 }, () => drawPartition(prng, 7)).filter((frame) => {
    const [before, after] = [avoidWalls(ring, frame.walls), fitLabels(ring, frame, [], english)];
    const labels = (layout: StageLayout) => placePartition(frame, layout, english).captions.length;
    if (labels(after) > labels(before)) return after.detail === 'client';
    expect(after).toEqual(before);
    return false;
  });
  expect(saved).not.toEqual([]);
});

test('the latency of a scenario lies beside its link, clear of messages', () => {
  const layout = layoutStage(5, { width: 900, height: 520 }, 56);
  const placed = placeFaultLabels([{ forms: ['12 ms'], link: [2, 3], isSetting: true }], layout, [], []);
  expect(placed.map((label) => linkSegments(layout).some((link) => rectCrossesSegment(label, link)))).toEqual([false]);
});
