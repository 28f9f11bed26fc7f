import { expect, test } from 'vitest';
import { framesPerSecond } from '../../scripts/bench/drawTimes.ts';

test('the frame rate counts a stall, and neither a second drawing in one frame nor the frames after the scene', () => {
  const smoothSecond = Array.from({ length: 50 }, (_, frame) => 7_000 + frame * 20);
  expect(framesPerSecond([...smoothSecond, 7_980, 9_000, 9_020], 2_000)).toBe(25);
});
