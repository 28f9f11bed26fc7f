/** Observes the sizes of elements for the duration of an effect. */

/**
 * Calls back after the next layout, and whenever one of the elements is resized. The layout is up to date at those times, so the
 * callback can measure without forcing another.
 *
 * @returns a function that stops observing
 */
export function observeSizes(elements: readonly (Element | null)[], callback: ResizeObserverCallback): () => void {
  const observer = new ResizeObserver(callback);
  for (const element of elements) if (element !== null) observer.observe(element);
  return () => observer.disconnect();
}
