/** Fits the console's sheet on a phone between the banners or the task above it and the on-screen keyboard. */
import { useLayoutEffect } from 'react';
import { PORTRAIT } from '../../core/theme/mediaQueries.ts';

/** With less room than this, as in landscape with the keyboard open, the sheet uses its compact layout; px. */
const LOW_SHEET = 300;

/** The compact layout with two lines of output. With less room, the sheet covers the end of the task; px. */
const MIN_SHEET = 180;

/**
 * The sheet's top edge, and the room from there to the keyboard; px.
 *
 * @param slotTop the top edge that leaves banners and task uncovered
 */
export function placeSheet(
  { offsetTop, height }: Pick<VisualViewport, 'offsetTop' | 'height'>,
  slotTop: number,
): { readonly top: number; readonly availableHeight: number } {
  const bottom = offsetTop + height;
  const top = Math.max(offsetTop, Math.min(slotTop, bottom - MIN_SHEET));
  return { top, availableHeight: bottom - top };
}

export function useSheetHeight(root: React.RefObject<HTMLElement | null>, sheet: boolean): void {
  useLayoutEffect(() => {
    const element = root.current;
    const viewport = window.visualViewport;
    if (element === null || !sheet || viewport === null) return;
    const slot = element.closest('[data-sheet-slot]');
    const measure = () => {
      const { top, availableHeight } = placeSheet(
        viewport,
        slot !== null && matchMedia(PORTRAIT).matches ? slot.getBoundingClientRect().top : 0,
      );
      element.style.setProperty('--sheet', `${availableHeight}px`);
      element.style.setProperty('--sheet-top', `${top}px`);
      element.toggleAttribute('data-low', availableHeight < LOW_SHEET);
    };
    measure();
    // The slot moves when a banner resizes its parent, or when the task grows by a verdict.
    const observer = new ResizeObserver(measure);
    for (const box of [slot?.parentElement, slot?.parentElement?.firstElementChild]) if (box) observer.observe(box);
    viewport.addEventListener('resize', measure);
    viewport.addEventListener('scroll', measure);
    return () => {
      observer.disconnect();
      viewport.removeEventListener('resize', measure);
      viewport.removeEventListener('scroll', measure);
    };
  }, [root, sheet]);
}
