/**
 * Empties a reused array by popping, which preserves its capacity. A new array, or one whose length is set to 0, allocates space
 * for 17 items on the first push, which was half of a leader's allocations with small batches.
 */
export function clearArray(list: unknown[]): void {
  while (list.length > 0) list.pop();
}
