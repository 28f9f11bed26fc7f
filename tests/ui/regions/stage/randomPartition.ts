import { between, type Prng } from '../../../../src/base/index.ts';

/** Cuts off a run of neighbours, with a wall whose line was drawn on another stage. */
export function drawPartition(prng: Prng, count: number) {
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
