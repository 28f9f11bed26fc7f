/** Chooses whether the elements of the log's cells follow their index or stay in their column. */
import { useEffect, useRef } from 'react';
import type { IndexRange } from '../../../view/index.ts';

/**
 * A cell's React key is its index minus this offset. Normally it is constant, so an entry keeps its element, focus and animation.
 * While `isStreaming` it follows `first`, so each column keeps its elements: a log looks much the same after it has scrolled, and
 * few of them change. Switching between the two remounts nothing.
 *
 * @param isUnused no cell has had the focus, so the columns also keep their elements in a jump that leaves no entry in view
 */
export function useKeyOffset({ first, last }: IndexRange, isStreaming: boolean, isUnused: boolean): number {
  const shown = useRef({ first, last, offset: 0 });
  const before = shown.current;
  const keepsNoEntry = first > before.last || last < before.first;
  const keepsColumns = isStreaming || (isUnused && keepsNoEntry);
  const offset = before.offset + (keepsColumns ? first - before.first : 0);
  useEffect(() => {
    shown.current = { first, last, offset };
  }, [first, last, offset]);
  return offset;
}
