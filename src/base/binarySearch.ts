/** Binary search over positions. */

/** The first of 0 … length - 1 for which `isReached` holds, or `length`. It must hold for all later ones too. */
export function firstWhere(length: number, isReached: (i: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isReached(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
