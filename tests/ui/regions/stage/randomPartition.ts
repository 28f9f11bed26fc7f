import { between, type Prng } from '../../../../src/base/index.ts';
import { partitionFrame } from './partitions.ts';

/** Cuts off a run of neighbours, with a wall whose line was drawn on another stage. */
export function drawPartition(prng: Prng, count: number) {
  const first = between(prng, 0, count - 1);
  const size = between(prng, 1, count - 1);
  const ordinals = Array.from({ length: count }, (_, i) => ((first + i) % count) + 1);
  const line = { x1: between(prng, 0, 100) / 100, y1: 0, x2: between(prng, 0, 100) / 100, y2: 1 };
  return partitionFrame([ordinals.slice(0, size), ordinals.slice(size)], line);
}
