/** Shortens sorted keys, and keeps the characters in which each differs from its neighbours. */
import { textWidth } from '../../log/cellText.ts';

/** @param maxWidth in characters of a monospaced font */
export function shortenKeys(keys: readonly string[], maxWidth: number): readonly string[] {
  const split = keys.map((key) => [...key]);
  return split.map((key, at) => {
    if (textWidth(key) <= maxWidth) return key.join('');
    const differences = [split[at - 1], split[at + 1]]
      .map((other) => (other === undefined ? -1 : key.findIndex((character, i) => character !== other[i])))
      .filter((position) => position >= 0);
    return keepAround(key, [...differences, key.length - 1, 0], maxWidth);
  });
}

/** Keeps the characters nearest to the given positions, as many as fit. */
function keepAround(key: readonly string[], positions: readonly number[], maxWidth: number): string {
  const kept = new Set<number>();
  let text = '…';
  for (let distance = 0; distance < maxWidth; distance++) {
    for (const position of positions.flatMap((each) => [each + distance, each - distance])) {
      if (key[position] === undefined || kept.has(position)) continue;
      kept.add(position);
      const longer = [...kept]
        .sort((a, b) => a - b)
        .map((i) => (i === 0 || kept.has(i - 1) ? key[i] : `…${key[i]}`))
        .join('');
      if (textWidth([...longer]) > maxWidth) return text;
      text = longer;
    }
  }
  return text;
}
