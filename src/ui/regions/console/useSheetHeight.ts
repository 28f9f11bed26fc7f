/** Fits the console's sheet on a phone to the visual viewport, so that it ends above the on-screen keyboard. */
import { useLayoutEffect } from 'react';

/** Below this viewport height, as in landscape with the keyboard open, the sheet uses its compact layout; px. */
const LOW_SHEET = 300;

export function useSheetHeight(root: React.RefObject<HTMLElement | null>, sheet: boolean): void {
  useLayoutEffect(() => {
    const element = root.current;
    const viewport = window.visualViewport;
    if (element === null || !sheet || viewport === null) return;
    const measure = () => {
      element.style.setProperty('--sheet', `${viewport.height}px`);
      element.style.setProperty('--sheet-top', `${viewport.offsetTop}px`);
      element.toggleAttribute('data-low', viewport.height < LOW_SHEET);
    };
    measure();
    viewport.addEventListener('resize', measure);
    viewport.addEventListener('scroll', measure);
    return () => {
      viewport.removeEventListener('resize', measure);
      viewport.removeEventListener('scroll', measure);
    };
  }, [root, sheet]);
}
