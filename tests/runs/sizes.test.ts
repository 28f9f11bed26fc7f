/** Link lengths of typical runs. A QR code must be coarse enough to scan from the back of a classroom. */
import { expect, it } from 'vitest';
import { encodeRunLink } from '../../src/runs/index.ts';
import { longDemo, preparedState } from './lectures.ts';

const SEEDS = [1, 2, 3, 4, 5];

it.each(SEEDS)('holds a prepared state in 300 characters (seed %i)', (seed) => {
  expect(lengthOf(preparedState(seed))).toBeLessThanOrEqual(300);
});

it.each(SEEDS)('holds ten minutes with a hundred acts in 2,000 (seed %i)', { tags: 'long' }, (seed) => {
  expect(lengthOf(longDemo(seed, 100))).toBeLessThanOrEqual(2_000);
});

function lengthOf(run: Parameters<typeof encodeRunLink>[0]): number {
  const address = encodeRunLink(run);
  return address.ok ? address.value.length : Number.POSITIVE_INFINITY;
}
