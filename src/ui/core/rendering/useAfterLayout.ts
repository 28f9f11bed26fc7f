/** Lets a component read sizes and scroll without forcing a layout. */
import { type DependencyList, type RefObject, useCallback, useEffectEvent, useLayoutEffect, useRef } from 'react';
import { observeSizes } from './observeSizes.ts';

/**
 * Calls back between the browser's layout and its paint: after each change of `deps`, and whenever `observeSizes` reports.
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
    const observe = () => observeSizes([element], () => onLayout(element));
    let stopObserving = observe();
    request.current = () => {
      stopObserving();
      stopObserving = observe();
    };
    return () => {
      request.current = undefined;
      stopObserving();
    };
  }, [ref, ...deps]);
  return useCallback(() => request.current?.(), []);
}
