/** Scrolls the chart's box just far enough to show the whole selected bar, which the fields of its version may hide. */
import { type RefObject, useEffect } from 'react';
import { observeSizes } from '../../../core/rendering/observeSizes.ts';

/** @param selection identifies the selected bar and the rows in view; undefined if no bar is selected */
export function useRevealSelectedBar(
  box: RefObject<HTMLElement | null>,
  footer: RefObject<HTMLElement | null>,
  selection: string | undefined,
): void {
  useEffect(() => {
    const element = box.current;
    if (element === null || selection === undefined) return;
    const reveal = () => {
      const bar = element.querySelector('[data-bar][aria-selected="true"]')?.getBoundingClientRect();
      if (bar === undefined) return;
      const { top, bottom } = element.getBoundingClientRect();
      const visibleBottom = Math.min(bottom, footer.current?.getBoundingClientRect().top ?? bottom);
      element.scrollTop += Math.max(0, bar.bottom - visibleBottom) - Math.max(0, top - bar.top);
    };
    reveal();
    return observeSizes([element, ...element.children], reveal);
  }, [box, footer, selection]);
}
