/** Stage geometry: walls cut exactly the links between two sides, and message positions follow their times. */
import { describe, expect, test } from 'vitest';
import { flightPosition } from '../../../../src/ui/regions/stage/geometry/flightPosition.ts';
import {
  interpolateLayout,
  isPlaced,
  layoutStage,
  linkSegment,
  positionOf,
} from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { crossing, type Segment, sideOf } from '../../../../src/ui/regions/stage/geometry/primitives.ts';
import { crossedLinks, placeWall, wallLine, wallSegment } from '../../../../src/ui/regions/stage/geometry/wallPosition.ts';
import { separatedIslands } from '../../../../src/ui/regions/stage/plan/islandLayout.ts';
import { flightOf, islandOf } from '../../../view/buildFrame.ts';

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

test('a wall that cuts only some links between two sides is not drawn where it would cut others', () => {
  const layout = layoutStage(5, { width: 832, height: 424 });
  expect(placeWall({ line: { x1: 0, y1: 0.62, x2: 1, y2: 0.62 }, links: [[1, 3]] }, layout)).toBeUndefined();
});

test('the journal stores a line with negligible rounding', () => {
  const box = { width: 937, height: 521 };
  const line = { from: { x: 100.2, y: 20 }, to: { x: 431, y: 500.7 } };
  const back = wallSegment(wallLine(line, box), box);
  expect(Math.hypot(back.from.x - line.from.x, back.from.y - line.from.y)).toBeLessThan(0.2);
  expect(Math.hypot(back.to.x - line.to.x, back.to.y - line.to.y)).toBeLessThan(0.2);
});

describe('a drawn wall', () => {
  const desktop = layoutStage(5, { width: 936, height: 522 });
  const pairs = (layout: typeof desktop, line: Segment | undefined) => line && crossedLinks(layout, line).map(String).sort();

  test('stays in place if it is clear of all members', () => {
    const drawn = { x1: 0.3, y1: 0.01, x2: 0.6, y2: 0.99 };
    const links = crossedLinks(desktop, wallSegment(drawn, desktop.box));
    expect(placeWall({ line: drawn, links }, desktop)).toEqual(wallSegment(drawn, desktop.box));
  });

  test('moves off a disc and separates the same members', () => {
    const n4 = positionOf(desktop, 4);
    const overMember = wallLine({ from: { x: n4.x + 20, y: 4 }, to: { x: n4.x + 20, y: 518 } }, desktop.box);
    const links = crossedLinks(desktop, wallSegment(overMember, desktop.box));
    const placed = placeWall({ line: overMember, links }, desktop);
    expect(pairs(desktop, placed)).toEqual(links.map(String).sort());
    for (const place of desktop.members)
      expect(Math.abs(placed === undefined ? 0 : sideOf(placed, place))).toBeGreaterThan(desktop.radius);
  });

  test('from a desktop separates the same members on a phone', () => {
    const phone = layoutStage(5, { width: 390, height: 450 }, 42);
    for (const share of [0.35, 0.45, 0.55, 0.65]) {
      const line = { x1: share, y1: 0, x2: share, y2: 1 };
      const links = crossedLinks(desktop, wallSegment(line, desktop.box));
      expect(links).not.toEqual([]);
      expect(pairs(phone, placeWall({ line, links }, phone))).toEqual(links.map(String).sort());
    }
  });
});

describe('the label of a wall', () => {
  const layout = layoutStage(5, { width: 936, height: 522 });

  test('lists the islands in screen order', () => {
    const left = [4, 5];
    const right = [1, 2, 3];
    for (const sides of [
      [left, right],
      [right, left],
    ] as const) {
      expect(separatedIslands(sides, [islandOf('A', left, 5, 0), islandOf('B', right, 5, 0)], layout)).toBe('A | B');
      expect(separatedIslands(sides, [islandOf('B', left, 5, 0), islandOf('A', right, 5, 0)], layout)).toBe('B | A');
    }
    // One above the other.
    const lower = layout.members.filter((place) => place.y > 330).map(({ ordinal }) => ordinal);
    const upper = layout.members.filter((place) => place.y <= 330).map(({ ordinal }) => ordinal);
    expect([lower.length, upper.length]).toEqual([2, 3]);
    const islands = [
      { label: 'A', members: lower },
      { label: 'B', members: upper },
    ];
    expect(separatedIslands([lower, upper], islands, layout)).toBe('B | A');
    expect(separatedIslands([lower, upper], [{ label: 'A', members: [1, 2, 3, 4, 5] }], layout)).toBe('');
  });
});

describe('a message', () => {
  const layout = layoutStage(5, { width: 832, height: 424 });
  const { from, to } = linkSegment(layout, 1, 3);
  const half = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };

  test('travels in a straight line at constant speed, from ring to ring', () => {
    const flight = flightOf();
    expect(flightPosition(flight, 999, layout, [], false)).toBeUndefined();
    expect(flightPosition(flight, 1_000, layout, [], false)).toMatchObject({ ...from, travelled: 0, fate: 'inFlight' });
    const middle = flightPosition(flight, 6_000, layout, [], false);
    expect(middle?.x).toBeCloseTo(half.x);
    expect(middle?.y).toBeCloseTo(half.y);
    expect(flightPosition(flight, 11_000, layout, [], false)?.x).toBeCloseTo(to.x);
    expect(flightPosition(flight, 11_001, layout, [], false)).toBeUndefined();
  });

  test('stops where it was lost and fades for as long as its flight would have taken', () => {
    const flight = flightOf({ lostAt: 7_000 });
    expect(flightPosition(flight, 5_000, layout, [], false)?.fate).toBe('doomed');
    expect(flightPosition(flight, 5_000, layout, [], true)?.fate).toBe('inFlight');
    const dead = flightPosition(flight, 12_000, layout, [], false);
    expect(dead?.fate).toBe('dead');
    expect(dead?.x).toBeCloseTo(from.x + (to.x - from.x) * 0.6);
    expect(dead?.opacity).toBeCloseTo(0.5);
    expect(flightPosition(flight, 17_000, layout, [], false)).toBeUndefined();
  });

  test('sent on a cut link is lost at the wall or the cut bars', () => {
    const near = { x: from.x + (to.x - from.x) * 0.3, y: from.y + (to.y - from.y) * 0.3 };
    const segment = { from: { x: near.x - 40, y: near.y }, to: { x: near.x + 40, y: near.y } };
    const wall = { pieces: [segment], links: [[1, 3]] as readonly (readonly [number, number])[] };
    const lossFraction = (lostAt: number, walls: readonly (typeof wall)[]) => {
      const place = flightPosition(flightOf({ lostAt }), 12_000, layout, walls, true);
      expect(place?.fate).toBe('dead');
      return (place?.travelled ?? 0) / Math.hypot(to.x - from.x, to.y - from.y);
    };
    expect(lossFraction(6_000, [wall])).toBeLessThan(0.3);
    expect(lossFraction(6_000, [wall])).toBeGreaterThan(0.1);
    expect(lossFraction(1_000, [wall])).toBe(lossFraction(6_000, [wall]));
    // A wall that was built later, or across other links, did not stop it.
    expect(lossFraction(8_000, [wall])).toBeCloseTo(0.7);
    expect(lossFraction(6_000, [{ ...wall, links: [[3, 1]] }])).toBe(lossFraction(6_000, []));
    // A message lost half-way was lost to a single cut link, so it stops before the bars.
    expect(lossFraction(6_000, [])).toBeLessThan(0.5);
    expect(lossFraction(6_000, [])).toBeGreaterThan(0.2);
    expect(lossFraction(1_000, [])).toBe(lossFraction(6_000, []));
    expect(lossFraction(8_000, [])).toBeCloseTo(0.7);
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
  expect(flightPosition(flightOf({ from: 1, to: 3 }), 5_000, after, [], false)).toBeUndefined();
});
