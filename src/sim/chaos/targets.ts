/** Draws the members and links that a random fault acts on. `members` are ordinals. */
import { below, between, chance, type Prng } from '../../base/index.ts';
import { type Links, linksAmong } from '../run/messageFaults.ts';

/** Usually one member; otherwise any number up to all. */
export function drawMembers(prng: Prng, members: readonly number[]): number[] {
  const count = chance(prng, 3, 4) ? 1 : 1 + below(prng, members.length);
  return shuffled(prng, members).slice(0, count);
}

/** One direction of a link, or both, of up to three pairs. */
export function drawLinks(prng: Prng, members: readonly number[]): Links {
  const links = new Map<string, readonly [number, number]>();
  for (let i = below(prng, 3); i >= 0 && members.length > 1; i--) {
    const [a = 1, b = 2] = shuffled(prng, members);
    links.set(`${a} ${b}`, [a, b]);
    if (chance(prng, 1, 2)) links.set(`${b} ${a}`, [b, a]);
  }
  return [...links.values()];
}

/** The links between two random groups. */
export function drawPartition(prng: Prng, members: readonly number[]): Links {
  const order = shuffled(prng, members);
  const size = members.length < 2 ? 0 : between(prng, 1, members.length - 1);
  const group = new Set(order.slice(0, size));
  return linksAmong(members).filter(([from, to]) => group.has(from) !== group.has(to));
}

/** A few links, those of one member, or all. */
export function drawScope(prng: Prng, members: readonly number[]): Links {
  const scope = below(prng, 3);
  if (scope === 0) return drawLinks(prng, members);
  const [member = 1] = shuffled(prng, members);
  return linksAmong(members).filter((link) => scope === 1 || link.includes(member));
}

export function shuffled<T>(prng: Prng, items: readonly T[]): T[] {
  const order = items.slice();
  for (let i = order.length - 1; i > 0; i--) {
    const j = below(prng, i + 1);
    const item = order[i] as T; // both are positions of the list
    order[i] = order[j] as T;
    order[j] = item;
  }
  return order;
}
