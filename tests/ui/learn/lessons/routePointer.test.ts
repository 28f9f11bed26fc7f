/** The pointer line reaches its target and avoids obstacles. */
import { expect, test } from 'vitest';
import { routePointer } from '../../../../src/ui/learn/lessons/routePointer.ts';

const TEXT = { x: 24, y: 90, width: 700, height: 50 };
const RIGHT = 832;
const member = (x: number, y: number) => ({ x: x - 60, y: y - 60, width: 120, height: 120 });

test('runs down beside the text to a member on the left', () => {
  const line = routePointer({ from: TEXT, to: member(180, 430), right: RIGHT, obstacles: [member(650, 430)] });
  expect(line).toEqual([
    { x: 13.5, y: 140 },
    { x: 13.5, y: 430 },
    { x: 115, y: 430 },
  ]);
});

test('reaches an obstructed member from the other side or from above', () => {
  const [left, target] = [member(180, 430), member(650, 430)];
  const detour = routePointer({ from: TEXT, to: target, right: RIGHT, obstacles: [left] });
  expect(detour.at(-1)).toEqual({ x: 715, y: 430 });
  const above = routePointer({ from: TEXT, to: target, right: RIGHT, obstacles: [left, member(780, 430)] });
  expect(above.at(-1)).toEqual({ x: 650, y: 365 });
});

test('follows the region edge to a target beside the stage', () => {
  const log = { x: 849, y: 60, width: 350, height: 300 };
  const quorumCard = { x: 849, y: 380, width: 350, height: 100 };
  expect(new Set(routePointer({ from: TEXT, to: log, right: RIGHT, obstacles: [] }).map(({ y }) => y))).toEqual(new Set([115]));
  const line = routePointer({ from: TEXT, to: quorumCard, right: RIGHT, obstacles: [] });
  expect(line.at(-1)?.y).toBeGreaterThan(380);
  expect(line.slice(1, 3).map(({ x }) => x)).toEqual([824, 824]);
});
