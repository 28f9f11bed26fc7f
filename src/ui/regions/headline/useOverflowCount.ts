/** Measures whether a text fits its box, so that the caller can try other forms of it, one after the other. */
import { useLayoutEffect, useState } from 'react';
import { fontStore } from '../../core/fonts/fontStore.ts';
import { observeSizes } from '../../core/rendering/observeSizes.ts';

/** Glyphs and the targets of links reach this far beyond their lines, px. */
const TOLERANCE = 2;

/** Returns how many forms of this text have overflowed the box, up to `maxCount`. Another text or size starts again from 0. */
export function useOverflowCount(box: HTMLElement | null, text: string, maxCount: number): number {
  const [last, setLast] = useState<{ readonly text: string; readonly size: string; readonly count: number }>();
  const overflow = last?.text === text ? last : undefined;
  useLayoutEffect(() => {
    if (!box) return;
    const measure = () => {
      const size = `${box.offsetWidth} ${box.offsetHeight} ${fontStore.getState().isSettled}`;
      const count = overflow?.count ?? 0;
      if (overflow !== undefined && overflow.size !== size) setLast(undefined);
      else if (count < maxCount && box.scrollHeight > box.clientHeight + TOLERANCE) setLast({ text, size, count: count + 1 });
    };
    // A line also grows while its text stays the same, when a link joins it.
    return observeSizes([box, ...box.children], measure);
  }, [box, text, maxCount, overflow]);
  return overflow?.count ?? 0;
}
