/** Tracks the size and the pixel ratio that a painter passes to `prepareCanvas`. */
import { type RefObject, useEffect, useRef } from 'react';
import { useApp } from '../appContext.tsx';
import { useMedia } from '../hooks.ts';
import { observeSizes } from './observeSizes.ts';
import type { CanvasSize } from './prepareCanvas.ts';

/** Renders again when the ratio changes. A move to another screen need not resize anything, so only a media query reports it. */
export function usePixelRatio(): number {
  useMedia(`(resolution: ${devicePixelRatio}dppx)`);
  return devicePixelRatio;
}

/** The size is 0 until the element is laid out. Each change gives it a new identity, and calls the painters. */
export function useCanvasSize(element: RefObject<Element | null>): RefObject<CanvasSize> {
  const { scheduler } = useApp();
  const pixelRatio = usePixelRatio();
  const size = useRef({ width: 0, height: 0, pixelRatio });
  useEffect(
    () =>
      observeSizes([element.current], ([entry]) => {
        const { width, height } = entry?.contentRect ?? size.current;
        size.current = { width, height, pixelRatio };
        scheduler.invalidate();
      }),
    [element, pixelRatio, scheduler],
  );
  return size;
}
