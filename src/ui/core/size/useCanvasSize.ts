/** Tracks the size and the pixel ratio that a painter passes to `prepareCanvas`. */
import { type RefObject, useCallback, useEffect, useRef, useState, useSyncExternalStore } from 'react';
import { useApp } from '../appContext.tsx';
import type { Scheduler } from '../rendering/frameScheduler.ts';
import { observeSizes } from '../rendering/observeSizes.ts';
import type { CanvasSize } from '../rendering/prepareCanvas.ts';

/** Renders again when the ratio changes. */
export function usePixelRatio(): number {
  const { scheduler } = useApp();
  const subscribe = useCallback((onChange: () => void) => subscribeToPixelRatio(scheduler, onChange), [scheduler]);
  return useSyncExternalStore(subscribe, () => devicePixelRatio);
}

/** A move to another screen need not resize the window. A media query reports that, but only for the ratio that it names. */
function subscribeToPixelRatio(scheduler: Scheduler, onChange: () => void): () => void {
  const subscription = new AbortController();
  const { signal } = subscription;
  function watch(): void {
    matchMedia(`(resolution: ${devicePixelRatio}dppx)`).addEventListener('change', watch, { signal, once: true });
    onChange();
  }
  watch();
  window.addEventListener('resize', onChange, { signal });
  // A browser that sends neither event is noticed at the next paint.
  signal.addEventListener('abort', scheduler.register(onChange, 'publish'));
  return () => subscription.abort();
}

/**
 * Counts the contexts that the browser has restored to the page's canvases, as after sleep. Such a canvas is blank, and must be
 * painted again although its inputs are the same.
 */
export function useRestoredContexts(): number {
  const [count, setCount] = useState(0);
  useEffect(() => {
    const onRestored = (): void => setCount((before) => before + 1);
    // The event does not bubble.
    window.addEventListener('contextrestored', onRestored, true);
    return () => window.removeEventListener('contextrestored', onRestored, true);
  }, []);
  return count;
}

/** The size is 0 until the element is laid out. A change or a restored context gives it a new identity, and calls the painters. */
export function useCanvasSize(element: RefObject<Element | null>): RefObject<CanvasSize> {
  const { scheduler } = useApp();
  const pixelRatio = usePixelRatio();
  const restoredContexts = useRestoredContexts();
  const size = useRef({ width: 0, height: 0, pixelRatio });
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new observation reports the size at once
  useEffect(
    () =>
      observeSizes([element.current], ([entry]) => {
        const { width, height } = entry?.contentRect ?? size.current;
        size.current = { width, height, pixelRatio };
        scheduler.invalidate();
      }),
    [element, pixelRatio, restoredContexts, scheduler],
  );
  return size;
}
