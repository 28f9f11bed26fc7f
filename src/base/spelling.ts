/** Edit distance, and "did you mean" suggestions for misspelled names. */

/** Levenshtein distance in UTF-16 code units. */
export function editDistance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, column) => column);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const replace = (row[j - 1] ?? 0) + (a.charAt(i - 1) === b.charAt(j - 1) ? 0 : 1);
      next.push(Math.min((row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1, replace));
    }
    row = next;
  }
  return row[b.length] ?? 0;
}

/**
 * The name that `typed` is most likely a misspelling of, ignoring case. Long names may be two edits away. Short names may be only
 * one edit or one swap away, because two edits turn most short words into unrelated ones.
 */
export function suggestName(typed: string, names: readonly string[]): string | undefined {
  const word = typed.toLowerCase();
  let best: { readonly name: string; readonly distance: number } | undefined;
  for (const name of names) {
    if (Math.abs(name.length - word.length) > 2) continue;
    const candidate = name.toLowerCase();
    const distance = editDistance(word, candidate);
    const length = Math.max(word.length, candidate.length);
    const limit = length >= 6 || sorted(word) === sorted(candidate) ? 2 : length > 2 ? 1 : 0;
    if (distance <= limit && (best === undefined || distance < best.distance)) best = { name, distance };
  }
  return best?.name;
}

function sorted(word: string): string {
  return [...word].sort().join('');
}
