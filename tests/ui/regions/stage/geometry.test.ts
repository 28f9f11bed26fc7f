/**
 * Stage geometry at every supported size: members are inside the box and do not overlap, walls cut exactly the links between two
 * sides, islands get the right areas and labels, and message positions follow their times.
 */
import { describe, expect, test } from 'vitest';
import { callLabelPosition } from '../../../../src/ui/regions/stage/canvas/callLabelPosition.ts';
import { FADE, flightPosition } from '../../../../src/ui/regions/stage/geometry/flightPosition.ts';
import { latencyLabelRect } from '../../../../src/ui/regions/stage/geometry/latencyLabel.ts';
import {
  interpolateLayout,
  isPlaced,
  layoutStage,
  linkSegment,
  memberPairs,
  positionOf,
} from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { footprint } from '../../../../src/ui/regions/stage/geometry/memberBounds.ts';
import {
  along,
  corners,
  crossing,
  distanceTo,
  gapBetween,
  inside,
  nearestOn,
  type Rect,
  rectsOverlap,
  type Segment,
  sideOf,
} from '../../../../src/ui/regions/stage/geometry/primitives.ts';
import {
  crossedLinks,
  defaultWall,
  placeWall,
  wallLine,
  wallSegment,
} from '../../../../src/ui/regions/stage/geometry/wallPosition.ts';
import {
  islandAreas,
  separatedIslands,
  wallLabelPosition,
  wallLabelSize,
} from '../../../../src/ui/regions/stage/walls/islandLayout.ts';
import { flightOf, quietFrame } from '../../../view/buildFrame.ts';

const BOXES = [
  ['1280×720', 896, 380, 56],
  ['1280×800', 832, 424, 56],
  ['1440×900', 936, 522, 56],
  ['1920×1080', 1376, 700, 60],
  ['phone', 390, 450, 42],
] as const;

describe.each(BOXES)('on a stage of %s', (_, width, height, base) => {
  test.each([1, 2, 3, 5, 7, 9])('%i members are inside the box and do not overlap', (count) => {
    const layout = layoutStage(count, { width, height }, base);
    expect(layout.members).toHaveLength(count);
    for (const place of layout.members) {
      for (const rect of footprint(layout, place)) {
        expect(rect.x).toBeGreaterThanOrEqual(0);
        expect(rect.y).toBeGreaterThanOrEqual(0);
        expect(rect.x + rect.width).toBeLessThanOrEqual(width);
        expect(rect.y + rect.height).toBeLessThanOrEqual(height);
      }
    }
    for (const [a, b] of memberPairs(count)) {
      const p = positionOf(layout, a);
      const q = positionOf(layout, b);
      expect(Math.hypot(p.x - q.x, p.y - q.y), `n${a} and n${b}`).toBeGreaterThan(2 * layout.outer);
      // No label overlaps another member's label or disc.
      for (const [one, other] of [
        [p, q],
        [q, p],
      ] as const) {
        for (const label of footprint(layout, one).slice(1)) {
          const dx = Math.max(label.x - other.x, 0, other.x - label.x - label.width);
          const dy = Math.max(label.y - other.y, 0, other.y - label.y - label.height);
          expect(Math.hypot(dx, dy), `label of n${one.ordinal} and disc of n${other.ordinal}`).toBeGreaterThanOrEqual(
            layout.radius,
          );
          for (const rect of footprint(layout, other).slice(1)) {
            const apart =
              label.x + label.width <= rect.x ||
              rect.x + rect.width <= label.x ||
              label.y + label.height <= rect.y ||
              rect.y + rect.height <= label.y;
            expect(apart, `labels of n${a} and n${b}`).toBe(true);
          }
        }
      }
    }
  });

  test.each([3, 5, 7])('with %i members the suggested wall puts any leader in a minority and cuts nothing else', (count) => {
    const layout = layoutStage(count, { width, height }, base);
    for (let leader = 1; leader <= count; leader++) {
      const wall = defaultWall(quietFrame(count, leader), layout);
      expect(wall?.minority).toContain(leader);
      expect(wall?.minority).toHaveLength((count - 1) / 2);
      const inMinority = (member: number) => wall?.minority.includes(member) === true;
      const wanted = memberPairs(count)
        .filter(([a, b]) => inMinority(a) !== inMinority(b))
        .flatMap(([a, b]) => [`${a}>${b}`, `${b}>${a}`]);
      expect(wall?.links.map(([a, b]) => `${a}>${b}`).sort()).toEqual(wanted.sort());
      // Rebuilt from the journal's line, it crosses no member.
      const line = wallSegment(wall?.line ?? { x1: 0, y1: 0, x2: 0, y2: 0 }, layout.box);
      for (const place of layout.members) expect(Math.abs(sideOf(line, place)), `n${leader} leads`).toBeGreaterThan(layout.radius);
    }
  });
});

describe.each([
  ['1280×720 with an open console', 816, 236, 56, 1],
  ['the same in a wide face', 816, 236, 56, 1.2],
  ['1280×720 with console and panels', 560, 236, 56, 1],
  ['a hall with an open console', 1180, 330, 84, 1],
  ['a phone on its side', 460, 280, 42, 1],
  ['a phone with an open console', 390, 330, 42, 1],
] as const)('on a low stage, %s', (_, width, height, base, charWidth) => {
  test.each([3, 4, 5, 6, 7])('%i members have space for role and term, and no link passes behind one', (count) => {
    const layout = layoutStage(count, { width, height }, base, charWidth);
    for (const place of layout.members) {
      const [, messages] = footprint(layout, place);
      if (messages === undefined) throw new Error(`n${place.ordinal} has no words`);
      expect(messages.x, `words of n${place.ordinal}`).toBeGreaterThanOrEqual(0);
      expect(messages.y).toBeGreaterThanOrEqual(0);
      expect(messages.x + messages.width).toBeLessThanOrEqual(width);
      expect(messages.y + messages.height).toBeLessThanOrEqual(height);
      for (const other of layout.members.filter((each) => each !== place)) {
        expect(distanceTo(messages, other), `words of n${place.ordinal} on n${other.ordinal}`).toBeGreaterThanOrEqual(
          layout.radius,
        );
        const [, theirs] = footprint(layout, other);
        expect(theirs && rectsOverlap(messages, theirs), `words of n${place.ordinal} and n${other.ordinal}`).toBe(false);
      }
    }
    for (const [a, b] of memberPairs(count)) {
      const link = { from: positionOf(layout, a), to: positionOf(layout, b) };
      for (const place of layout.members.filter(({ ordinal }) => ordinal !== a && ordinal !== b)) {
        const near = nearestOn(link, place);
        const distance = Math.hypot(near.x - place.x, near.y - place.y);
        expect(distance, `the link of n${a} and n${b} behind n${place.ordinal}`).toBeGreaterThan(layout.radius);
      }
    }
  });
});

test('without a leader, the suggested wall has the widest possible margin', () => {
  const layout = layoutStage(5, { width: 832, height: 382 });
  const room = (leader: number) => {
    const line = wallSegment(defaultWall(quietFrame(5, leader), layout)?.line ?? { x1: 0, y1: 0, x2: 0, y2: 0 }, layout.box);
    return Math.min(...layout.members.map((place) => Math.abs(sideOf(line, place))));
  };
  expect(room(0)).toBe(Math.max(...[1, 2, 3, 4, 5].map(room)));
});

test.each([
  [5, 600, 500, [1, 2, 4, 5]],
  [9, 936, 522, [4, 5, 6, 7]],
] as const)('a label on a wall among %i members lies on no message that is lost there', (count, width, height, leaders) => {
  const layout = layoutStage(count, { width, height });
  for (const leader of leaders) {
    const wall = defaultWall(quietFrame(count, leader), layout);
    const line = wallSegment(wall?.line ?? { x1: 0, y1: 0, x2: 0, y2: 0 }, layout.box);
    const label = wallLabelPosition(line, wallLabelSize('split A | B', layout), [], layout);
    for (const [a, b] of wall?.links ?? []) {
      const link = linkSegment(layout, a, b);
      const lost = along(link, crossing(link, line) ?? 0);
      const dx = Math.max(label.x - lost.x, 0, lost.x - label.x - label.width);
      const dy = Math.max(label.y - lost.y, 0, lost.y - label.y - label.height);
      expect(Math.max(dx, dy), `n${leader} leads, ${a} to ${b}`).toBeGreaterThanOrEqual(layout.glyph / 2);
    }
  }
});

test('the suggested wall separates two members, and a single member has none', () => {
  expect(defaultWall(quietFrame(2, 2), layoutStage(2, { width: 832, height: 424 }))?.minority).toEqual([2]);
  expect(defaultWall(quietFrame(1, 1), layoutStage(1, { width: 832, height: 424 }))).toBeUndefined();
});

test('segments cross inside both, not beyond an end', () => {
  const a = { from: { x: 0, y: 0 }, to: { x: 10, y: 0 } };
  expect(crossing(a, { from: { x: 4, y: -1 }, to: { x: 4, y: 1 } })).toBeCloseTo(0.4);
  expect(crossing(a, { from: { x: 12, y: -1 }, to: { x: 12, y: 1 } })).toBeUndefined();
  expect(crossing(a, { from: { x: 4, y: 1 }, to: { x: 4, y: 3 } })).toBeUndefined();
  expect(crossing(a, { from: { x: 0, y: 1 }, to: { x: 10, y: 1 } })).toBeUndefined();
});

test('a short wall cuts only the links it crosses', () => {
  const layout = layoutStage(5, { width: 832, height: 424 });
  const { from, to } = linkSegment(layout, 1, 5);
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  const links = crossedLinks(layout, { from: { x: middle.x, y: middle.y - 15 }, to: { x: middle.x, y: middle.y + 15 } });
  expect(links).toEqual([
    [1, 5],
    [5, 1],
  ]);
});

test('the journal stores a line with negligible rounding', () => {
  const box = { width: 937, height: 521 };
  const line = { from: { x: 100.2, y: 20 }, to: { x: 431, y: 500.7 } };
  const back = wallSegment(wallLine(line, box), box);
  expect(Math.hypot(back.from.x - line.from.x, back.from.y - line.from.y)).toBeLessThan(0.2);
  expect(Math.hypot(back.to.x - line.to.x, back.to.y - line.to.y)).toBeLessThan(0.2);
});

describe('a drawn wall', () => {
  const desk = layoutStage(5, { width: 936, height: 522 });
  const pairs = (layout: typeof desk, line: Parameters<typeof crossedLinks>[1]) => crossedLinks(layout, line).map(String).sort();

  test('stays in place if it is clear of all members', () => {
    const drawn = { x1: 0.4, y1: 0.01, x2: 0.36, y2: 0.99 };
    const links = crossedLinks(desk, wallSegment(drawn, desk.box));
    expect(placeWall({ line: drawn, links }, desk)).toEqual(wallSegment(drawn, desk.box));
  });

  test('moves off a disc and separates the same members', () => {
    const n4 = positionOf(desk, 4);
    const over = wallLine({ from: { x: n4.x + 20, y: 4 }, to: { x: n4.x + 20, y: 518 } }, desk.box);
    const links = crossedLinks(desk, wallSegment(over, desk.box));
    const stands = placeWall({ line: over, links }, desk);
    expect(pairs(desk, stands)).toEqual(links.map(String).sort());
    for (const place of desk.members) expect(Math.abs(sideOf(stands, place))).toBeGreaterThan(desk.radius);
  });

  test('from a desktop separates the same members on a phone', () => {
    const phone = layoutStage(5, { width: 390, height: 450 }, 42);
    for (let leader = 1; leader <= 5; leader++) {
      const wall = defaultWall(quietFrame(5, leader), desk);
      if (wall === undefined) throw new Error('five members can be parted');
      expect(pairs(phone, placeWall(wall, phone))).toEqual(wall.links.map(String).sort());
    }
  });
});

describe('islands', () => {
  const layout = layoutStage(5, { width: 936, height: 522 });
  const wall = defaultWall(quietFrame(5, 1), layout);
  const line = wallSegment(wall?.line ?? { x1: 0, y1: 0, x2: 0, y2: 0 }, layout.box);
  const minority = wall?.minority ?? [];
  const majority = [1, 2, 3, 4, 5].filter((m) => !minority.includes(m));
  const islands = [
    { label: 'A', members: minority, needed: 3, reached: 0, hasQuorum: false, leader: 1 },
    { label: 'B', members: majority, needed: 3, reached: 0, hasQuorum: true, leader: 0 },
  ];

  test('a wall gives each its side of the stage', () => {
    const [a, b] = islandAreas(islands, [line], layout);
    expect([a?.walled, b?.walled]).toEqual([true, true]);
    for (const place of layout.members) {
      expect(inside(a?.polygon ?? [], place)).toBe(minority.includes(place.ordinal));
      expect(inside(b?.polygon ?? [], place)).toBe(majority.includes(place.ordinal));
    }
  });

  test('labels lie in their own area and cover no member', () => {
    const grounds = islandAreas(islands, [line], layout);
    for (const ground of grounds) {
      const { name } = ground;
      for (const corner of corners(name)) expect(inside(ground.polygon, corner)).toBe(true);
      for (const rect of layout.members.flatMap((place) => footprint(layout, place))) {
        const apart =
          name.x + name.width <= rect.x ||
          rect.x + rect.width <= name.x ||
          name.y + name.height <= rect.y ||
          rect.y + rect.height <= name.y;
        expect(apart).toBe(true);
      }
    }
  });

  test('a wall lists them in screen order', () => {
    const down = (x: number) => ({ from: { x, y: 0 }, to: { x, y: 522 } });
    const up = (x: number) => ({ from: { x, y: 522 }, to: { x, y: 0 } });
    const parted = (left: string, right: string, wall: Segment) => {
      const { x } = along(wall, 0.5);
      const on = (isLeft: boolean) => layout.members.filter((place) => place.x < x === isLeft).map(({ ordinal }) => ordinal);
      return separatedIslands(
        wall,
        [
          { label: left, members: on(true) },
          { label: right, members: on(false) },
        ],
        layout,
      );
    };
    for (const wall of [down(380), up(380), down(560), up(560)]) {
      expect(parted('A', 'B', wall)).toBe('A | B');
      expect(parted('B', 'A', wall)).toBe('B | A');
    }
    // One above the other.
    const level = { from: { x: 0, y: 330 }, to: { x: 936, y: 330 } };
    const lower = layout.members.filter((place) => place.y > 330).map(({ ordinal }) => ordinal);
    const upper = layout.members.filter((place) => place.y <= 330).map(({ ordinal }) => ordinal);
    expect([lower.length, upper.length]).toEqual([2, 3]);
    const islands = [
      { label: 'A', members: lower },
      { label: 'B', members: upper },
    ];
    expect(separatedIslands(level, islands, layout)).toBe('B | A');
    expect(separatedIslands(level, [{ label: 'A', members: [1, 2, 3, 4, 5] }], layout)).toBe('');
  });

  test('a wall that separates no islands does not bound one', () => {
    // Runs between n1 and its neighbours, yet n1 still reaches them through n3.
    const other = { from: { x: 200, y: 150 }, to: { x: 700, y: 150 } };
    const all = [{ label: 'A', members: [1, 2, 3, 5], needed: 3, reached: 0, hasQuorum: true, leader: 1 }];
    const [ground] = islandAreas(
      [...all, { label: 'B', members: [4], needed: 3, reached: 0, hasQuorum: false, leader: 0 }],
      [other],
      layout,
    );
    for (const member of [1, 2, 3, 5]) expect(inside(ground?.polygon ?? [], positionOf(layout, member)), `n${member}`).toBe(true);
  });

  test('an isolated member has its own area even without a wall', () => {
    const grounds = islandAreas(
      [
        { label: 'A', members: [1, 2, 3, 5], needed: 3, reached: 0, hasQuorum: true, leader: 1 },
        { label: 'B', members: [4], needed: 3, reached: 0, hasQuorum: false, leader: 0 },
      ],
      [],
      layout,
    );
    expect(grounds[1]?.walled).toBe(false);
    expect(layout.members.filter((place) => inside(grounds[1]?.polygon ?? [], place)).map((place) => place.ordinal)).toEqual([4]);
  });
});

describe.each([
  ['above an open console', 832, 245, 56],
  ['beside a wide log', 576, 372, 56],
  ['of a phone', 390, 450, 42],
] as const)('without a wall, on a stage %s', (_, width, height, base) => {
  test.each([5, 7, 9])('with %i members each label is nearest to its own island', { tags: 'long' }, (count) => {
    const layout = layoutStage(count, { width, height }, base);
    const all = Array.from({ length: count }, (_, i) => i + 1);
    const next = (member: number, by: number) => ((member + by - 1) % count) + 1;
    const needed = Math.floor(count / 2) + 1;
    for (const lost of all.flatMap((m) => [[[m]], [[m, next(m, 1)]], [[m], [next(m, 2)]]])) {
      const islands = [all.filter((member) => !lost.flat().includes(member)), ...lost].map((members, i) => {
        const hasQuorum = members.length >= needed;
        return { label: 'ABC'.charAt(i), members, needed, reached: Math.min(needed, members.length), hasQuorum, leader: 0 };
      });
      for (const [i, { name, label }] of islandAreas(islands, [], layout).entries()) {
        const gapTo = (isOwn: boolean) => {
          const members = all.filter((member) => islands[i]?.members.includes(member) === isOwn);
          const rects = members.flatMap((member) => footprint(layout, positionOf(layout, member)));
          return Math.min(...rects.map((rect) => gapBetween(name, rect)));
        };
        expect(gapTo(true), `${label} of ${JSON.stringify(lost)}`).toBeLessThan(gapTo(false));
      }
    }
  });
});

describe.each(BOXES)('island and wall labels on a stage of %s', (_, width, height, base) => {
  const apart = (rect: Rect, place: { readonly x: number; readonly y: number }) =>
    Math.hypot(
      Math.max(rect.x - place.x, 0, place.x - rect.x - rect.width),
      Math.max(rect.y - place.y, 0, place.y - rect.y - rect.height),
    );

  test.each([3, 5, 7, 9])('with %i members cover no ring, for any leader', { tags: 'long' }, (count) => {
    const layout = layoutStage(count, { width, height }, base);
    for (let leader = 1; leader <= count; leader++) {
      const wall = defaultWall(quietFrame(count, leader), layout);
      if (wall === undefined) throw new Error('several members can be parted');
      const needed = Math.floor(count / 2) + 1;
      const rest = Array.from({ length: count }, (_, i) => i + 1).filter((member) => !wall.minority.includes(member));
      const islands = [
        { label: 'A', members: wall.minority, needed, reached: 0, hasQuorum: false, leader },
        { label: 'B', members: rest, needed, reached: 0, hasQuorum: true, leader: 0 },
      ];
      const line = placeWall({ line: wall.line, links: wall.links }, layout);
      const names = islandAreas(islands, [line], layout).map((ground) => ground.name);
      const label = wallLabelPosition(line, wallLabelSize('split A | B', layout), names, layout);
      for (const rect of [...names, label]) {
        expect(rect.x).toBeGreaterThanOrEqual(0);
        expect(rect.x + rect.width).toBeLessThanOrEqual(width);
        for (const place of layout.members)
          expect(apart(rect, place), `n${leader} leads, on n${place.ordinal}`).toBeGreaterThanOrEqual(layout.outer);
      }
    }
  });
});

describe('on a small stage', () => {
  test.each([
    ['beside a wide log', 576, 372],
    ['a small tablet', 576, 420],
    ['beside the largest panel', 551, 372],
  ] as const)('five members keep their words %s', (_, width, height) => {
    const layout = layoutStage(5, { width, height });
    expect(layout.small).toBe(false);
    expect(layout.radius).toBeGreaterThanOrEqual(48);
  });

  test('members lose their labels rather than overlap', { tags: 'long' }, () => {
    for (let count = 2; count <= 9; count++) {
      for (const [width, height] of [
        [352, 260],
        [396, 120],
        [620, 200],
      ] as const) {
        const layout = layoutStage(count, { width, height });
        for (const [a, b] of memberPairs(count)) {
          const [p, q] = [positionOf(layout, a), positionOf(layout, b)];
          expect(Math.hypot(p.x - q.x, p.y - q.y), `${count} in ${width}×${height}`).toBeGreaterThan(2 * layout.radius);
        }
      }
    }
  });
});

describe('a message', () => {
  const layout = layoutStage(5, { width: 832, height: 424 });
  const { from, to } = linkSegment(layout, 1, 3);
  const half = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };

  test('travels in a straight line at constant speed, from ring to ring', () => {
    const flight = flightOf();
    expect(flightPosition(flight, 999, layout, [], false)).toBeUndefined();
    expect(flightPosition(flight, 1_000, layout, [], false)).toMatchObject({ ...from, flown: 0, fate: 'flies' });
    const middle = flightPosition(flight, 6_000, layout, [], false);
    expect(middle?.x).toBeCloseTo(half.x);
    expect(middle?.y).toBeCloseTo(half.y);
    expect(flightPosition(flight, 11_000, layout, [], false)?.x).toBeCloseTo(to.x);
    expect(flightPosition(flight, 11_001, layout, [], false)).toBeUndefined();
  });

  test('stops where it was lost and fades over 150 virtual ms', () => {
    const flight = flightOf({ lostAt: 7_000 });
    expect(flightPosition(flight, 5_000, layout, [], false)?.fate).toBe('doomed');
    expect(flightPosition(flight, 5_000, layout, [], true)?.fate).toBe('flies');
    const dead = flightPosition(flight, 7_000 + FADE / 2, layout, [], false);
    expect(dead?.fate).toBe('dead');
    expect(dead?.x).toBeCloseTo(from.x + (to.x - from.x) * 0.6);
    expect(dead?.opacity).toBeCloseTo(0.5);
    expect(flightPosition(flight, 7_000 + FADE, layout, [], false)).toBeUndefined();
  });

  test('sent on a cut link is lost at the wall or the cut bars', () => {
    const near = { x: from.x + (to.x - from.x) * 0.3, y: from.y + (to.y - from.y) * 0.3 };
    const segment = { from: { x: near.x - 40, y: near.y }, to: { x: near.x + 40, y: near.y } };
    const wall = { segment, since: 500, links: [[1, 3]] as readonly (readonly [number, number])[] };
    const flown = (lostAt: number, walls: readonly (typeof wall)[]) => {
      const place = flightPosition(flightOf({ lostAt }), 12_000, layout, walls, true);
      expect(place?.fate).toBe('dead');
      return (place?.flown ?? 0) / Math.hypot(to.x - from.x, to.y - from.y);
    };
    expect(flown(6_000, [wall])).toBeLessThan(0.3);
    expect(flown(6_000, [wall])).toBeGreaterThan(0.1);
    expect(flown(1_000, [wall])).toBe(flown(6_000, [wall]));
    // A wall that was built later, or across other links, did not stop it.
    expect(flown(8_000, [{ ...wall, since: 2_000 }])).toBeCloseTo(0.7);
    expect(flown(8_000, [{ ...wall, links: [[3, 1]] }])).toBeCloseTo(0.7);
    // A message lost half-way was lost to a single cut link, so it stops before the bars.
    expect(flown(6_000, [])).toBeLessThan(0.5);
    expect(flown(6_000, [])).toBeGreaterThan(0.2);
    expect(flown(1_000, [])).toBe(flown(6_000, []));
    expect(flown(8_000, [])).toBeCloseTo(0.7);
  });
});

test('after a removal the remaining members animate to distinct positions, and the removed one has none', () => {
  const box = { width: 832, height: 424 };
  const before = layoutStage([1, 2, 3, 4, 5], box);
  const after = layoutStage([1, 2, 4, 5, 6], box);
  expect(after.members.map((place) => place.ordinal)).toEqual([1, 2, 4, 5, 6]);
  expect(isPlaced(after, 3)).toBe(false);
  const half = interpolateLayout(before, after, 0.5);
  const n4 = [before, half, after].map((layout) => positionOf(layout, 4).x);
  expect(n4[1]).toBeCloseTo(((n4[0] ?? 0) + (n4[2] ?? 0)) / 2);
  expect(n4[0]).not.toBe(n4[2]);
  expect(positionOf(half, 6)).toEqual(positionOf(after, 6)); // a new member starts at its final position
  expect(half.callPaths).toHaveLength(5);
  expect(flightPosition(flightOf({ from: 1, to: 3 }), 5_000, after, [], false)).toBeUndefined();
});

test('a call label avoids latency labels, also on the smaller stage of an exported image', () => {
  const layout = layoutStage(3, { width: 752, height: 440 });
  const slow = memberPairs([1, 2, 3]).map(([a, b]) => latencyLabelRect(linkSegment(layout, a, b), layout, false));
  for (const member of [1, 2, 3]) {
    const place = callLabelPosition(layout, member, 240, { captions: slow, walls: [], others: [] });
    expect(place, `at n${member}`).toBeDefined();
    const messages = { ...(place ?? { x: 0, y: 0 }), width: 240, height: 36 * layout.scale };
    expect(slow.some((other) => rectsOverlap(messages, other))).toBe(false);
  }
});
