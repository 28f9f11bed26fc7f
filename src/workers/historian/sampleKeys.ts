/** Chooses the keys that the prompt suggests from a store with too many to send. */

/**
 * The first keys, and the neighbours that share the fewest characters. So the sample has the common prefix of all keys, and a large
 * group of keys does not crowd out the groups after it.
 *
 * @param keys sorted
 */
export function sampleKeys(keys: readonly string[], maxCount: number): readonly string[] {
  if (keys.length <= maxCount) return keys;
  const count = Math.floor(maxCount / 3);
  const boundaries = keys
    .slice(1)
    .map((key, at) => ({ at, shared: sharedLength(keys[at] ?? '', key) }))
    .sort((a, b) => a.shared - b.shared);
  const chosen = new Set(boundaries.slice(0, count).flatMap(({ at }) => [at, at + 1]));
  return keys.filter((_, at) => at < count || chosen.has(at));
}

function sharedLength(a: string, b: string): number {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length++;
  return length;
}
