/** Lets a component read sizes and scroll without forcing a layout. */
import { type DependencyList, type RefObject, useCallback, useEffectEvent, useLayoutEffect, useRef } from 'react';

/**
 * Calls back between the browser's layout and its paint: after each change of `deps`, and whenever the element is resized. It
 * relies on a ResizeObserver, which reports once for an element that it starts to observe.
 *
 * @param deps must also change when another element is mounted at `ref`
 * @returns a function that requests a call after the next layout
 */
export function useAfterLayout<E extends Element>(
  ref: RefObject<E | null>,
  callback: (element: E) => void,
  deps: DependencyList,
): () => void {
  const onLayout = useEffectEvent(callback);
  const request = useRef<() => void>(undefined);
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return;
    const observer = new ResizeObserver(() => onLayout(element));
    request.current = () => {
      observer.disconnect();
      observer.observe(element);
    };
    request.current();
    return () => {
      request.current = undefined;
      observer.disconnect();
    };
  }, [ref, ...deps]);
  return useCallback(() => request.current?.(), []);
}
