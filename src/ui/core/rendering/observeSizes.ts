/** Observes the sizes of elements for the duration of an effect. */
import { fontStore } from '../fonts/fontStore.ts';

/**
 * Calls back after the next layout, whenever one of the elements is resized, and after the fonts have arrived. The layout is up to
 * date at those times, so the callback can measure without forcing another.
 *
 * @returns a function that stops observing
 */
export function observeSizes(elements: readonly (Element | null)[], callback: ResizeObserverCallback): () => void {
  const observer = new ResizeObserver(callback);
  // An observer reports once for each element that it starts to observe.
  function observe(): void {
    observer.disconnect();
    for (const element of elements) if (element !== null) observer.observe(element);
  }
  observe();
  const unsubscribe = fontStore.subscribe(observe);
  return () => {
    unsubscribe();
    observer.disconnect();
  };
}
