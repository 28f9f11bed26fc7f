/** Chooses whether the elements of the log's cells follow their index or stay in their column. */
import { useEffect, useRef } from 'react';

/**
 * A cell's React key is its index minus this offset. Normally it is constant, so an entry keeps its element, focus and animation.
 * While `isStreaming` it follows `first`, so each column keeps its elements: a busy log looks much the same after it has scrolled,
 * and few of them change. Switching between the two remounts nothing.
 *
 * @param first the index of the first column
 */
export function useKeyOffset(first: number, isStreaming: boolean): number {
  const last = useRef({ first, offset: 0 });
  const offset = last.current.offset + (isStreaming ? first - last.current.first : 0);
  useEffect(() => {
    last.current = { first, offset };
  }, [first, offset]);
  return offset;
}
