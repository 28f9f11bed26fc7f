/**
 * Renders a long list as a window of rows that slides as the user scrolls. Rows keep their natural height, so sentences wrap, and
 * the list has no limit on its length.
 */
import { type RefObject, useRef, useState } from 'react';
import { useAfterLayout } from '../../core/rendering/useAfterLayout.ts';

/** The window is three blocks long and moves by whole blocks. A block is higher than any list. */
const BLOCK_SIZE = 60;

interface RowWindow {
  /** Positions of the first row and one past the last. The list's children must be exactly these rows. */
  readonly start: number;
  readonly end: number;
  /** Scrolls a row into view, with a few rows after it. */
  reveal(position: number): void;
  /** False from a render with other rows until the list has scrolled to them. Meanwhile its scroll position is meaningless. */
  isPlaced(): boolean;
  isVisible(position: number): boolean;
  onScroll(): void;
}

export function useRowWindow(list: RefObject<HTMLElement | null>, count: number): RowWindow {
  const startAround = (position: number) => Math.max(0, Math.floor(Math.min(position, count - 1) / BLOCK_SIZE) - 1) * BLOCK_SIZE;
  /** The row that the window surrounds. `offset` keeps it that far below the list's top; undefined scrolls it into view. */
  const [anchor, setAnchor] = useState<{ readonly position: number; readonly offset?: number }>({ position: 0 });
  const start = startAround(anchor.position);
  const end = Math.min(count, start + 3 * BLOCK_SIZE);
  const rowAt = (position: number) => {
    const row = list.current?.children[position - start];
    return row instanceof HTMLElement ? row : undefined;
  };

  const placed = useRef(anchor);
  function place(element: HTMLElement): void {
    const row = rowAt(anchor.position);
    if (placed.current === anchor) return;
    placed.current = anchor;
    if (row === undefined) return;
    if (anchor.offset !== undefined) element.scrollTop = row.offsetTop - anchor.offset;
    else {
      const margin = Math.max(0, element.clientHeight - row.offsetHeight) / 4;
      const least = row.offsetTop + row.offsetHeight + margin - element.clientHeight;
      element.scrollTop = Math.min(Math.max(element.scrollTop, least), row.offsetTop - margin);
    }
  }
  useAfterLayout(list, place, [anchor]);

  return {
    start,
    end,
    reveal: (position) => setAnchor({ position: Math.max(0, position) }),
    isPlaced: () => placed.current === anchor,
    isVisible(position) {
      const element = list.current;
      const row = rowAt(Math.max(0, position));
      if (element === null || row === undefined) return false;
      return row.offsetTop + row.offsetHeight > element.scrollTop && row.offsetTop < element.scrollTop + element.clientHeight;
    },
    onScroll() {
      const element = list.current;
      if (element === null) return;
      const { scrollTop, scrollHeight, clientHeight } = element;
      const margin = scrollHeight / 10;
      const isNearEdge = (start > 0 && scrollTop < margin) || (end < count && scrollTop + clientHeight > scrollHeight - margin);
      if (!isNearEdge) return;
      let position = start;
      while (position < end - 1 && (rowAt(position)?.offsetTop ?? 0) < scrollTop + clientHeight / 2) position++;
      if (startAround(position) !== start) setAnchor({ position, offset: (rowAt(position)?.offsetTop ?? 0) - scrollTop });
    },
  };
}
