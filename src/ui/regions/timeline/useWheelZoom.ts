/** Zooms the scrubber or the timeline chart with the mouse wheel. */
import { type RefObject, useEffect, useEffectEvent } from 'react';
import { useApp } from '../../core/appContext.tsx';

/** @param zoom receives the factor for the length of the visible span */
export function useWheelZoom(element: RefObject<HTMLElement | null>, zoom: (factor: number) => void): void {
  const { scheduler } = useApp();
  const onWheel = useEffectEvent((event: WheelEvent) => {
    // A chart that is too high for its box must still scroll.
    const box = element.current?.parentElement;
    if (box && !event.ctrlKey && getComputedStyle(box).overflowY === 'auto' && box.scrollHeight > box.clientHeight + 1) return;
    event.preventDefault();
    zoom(Math.exp(event.deltaY * 0.0015));
    scheduler.invalidate();
  });
  // React's wheel listener is passive and cannot prevent the page from zooming.
  useEffect(() => {
    const subscription = new AbortController();
    element.current?.addEventListener('wheel', (event) => onWheel(event), { passive: false, signal: subscription.signal });
    return () => subscription.abort();
  }, [element]);
}
