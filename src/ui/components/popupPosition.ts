/** Positions menus and popovers next to their anchor and inside the window. */
import { type RefObject, useLayoutEffect } from 'react';

interface Size {
  readonly width: number;
  readonly height: number;
}

/** In viewport px. */
interface Position {
  readonly x: number;
  readonly y: number;
}

type Anchor = Size & Position;

/** Minimum distance from the window's edges, px. */
const MARGIN = 8;
/** px between a button and its list. */
const GAP = 4;

/** The nearest position inside the window. A box that is too large is aligned with the top left edge. */
export function clampToWindow({ x, y }: Position, size: Size, window: Size): Position {
  return {
    x: Math.max(MARGIN, Math.min(x, window.width - size.width - MARGIN)),
    y: Math.max(MARGIN, Math.min(y, window.height - size.height - MARGIN)),
  };
}

/**
 * Below the button, or above it if the list does not fit below and there is more space above. @param toEnd align the right edges
 */
export function dropdownPosition(opener: Anchor, size: Size, window: Size, toEnd: boolean): Position {
  const x = toEnd ? opener.x + opener.width - size.width : opener.x;
  const below = opener.y + opener.height + GAP;
  const above = opener.y - GAP - size.height;
  const fitsBelow = below + size.height <= window.height - MARGIN;
  return clampToWindow({ x, y: fitsBelow || opener.y < window.height / 2 ? below : above }, size, window);
}

/** Positions an open list at its button before it is painted, and again on resize. */
export function useDropdownPosition(
  list: RefObject<HTMLElement | null>,
  opener: RefObject<HTMLElement | null>,
  open: boolean,
  toEnd: boolean,
): void {
  useLayoutEffect(() => {
    const put = () => {
      if (!open || list.current === null || opener.current === null) return;
      const { offsetWidth, offsetHeight, style } = list.current;
      const size = { width: offsetWidth, height: offsetHeight };
      const { x, y } = dropdownPosition(opener.current.getBoundingClientRect(), size, windowSize(), toEnd);
      style.left = `${x}px`;
      style.top = `${y}px`;
    };
    put();
    // Its items may load later.
    const observer = new ResizeObserver(put);
    if (list.current !== null) observer.observe(list.current);
    window.addEventListener('resize', put);
    return () => {
      observer.disconnect();
      window.removeEventListener('resize', put);
    };
  }, [list, opener, open, toEnd]);
}

export function windowSize(): Size {
  return { width: window.innerWidth, height: window.innerHeight };
}
