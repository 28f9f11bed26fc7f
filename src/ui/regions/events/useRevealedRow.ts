/** Scrolls the event list to a row, once that row and its neighbours have been rendered. */
import { type RefObject, useRef, useState } from 'react';
import { useAfterLayout } from '../../core/rendering/useAfterLayout.ts';

/** No list shows more rows than this on one side of the revealed row. */
const NEIGHBOUR_COUNT = 50;

interface RevealedRow {
  /** Scrolls a row into view, with a few rows after it. */
  reveal(position: number): void;
  /** Whether some of the rows from `start` up to `end` may be in view beside the revealed row. */
  isNear(start: number, end: number): boolean;
  /** False from the render of a revealed row until the list has scrolled to it. Meanwhile its scroll position is meaningless. */
  isPlaced(): boolean;
  isVisible(position: number): boolean;
}

export function useRevealedRow(list: RefObject<HTMLElement | null>): RevealedRow {
  // Each request is a new object, so that the same row can be revealed again.
  const [request, setRequest] = useState({ position: 0 });
  const placed = useRef(request);
  const rowAt = (position: number) => list.current?.querySelector<HTMLElement>(`[aria-posinset="${Math.max(0, position) + 1}"]`);

  function place(element: HTMLElement): void {
    if (placed.current === request) return;
    placed.current = request;
    const row = rowAt(request.position);
    if (row == null) return;
    const margin = Math.max(0, element.clientHeight - row.offsetHeight) / 4;
    const least = row.offsetTop + row.offsetHeight + margin - element.clientHeight;
    element.scrollTop = Math.min(Math.max(element.scrollTop, least), row.offsetTop - margin);
  }
  useAfterLayout(list, place, [request]);

  return {
    reveal: (position) => setRequest({ position }),
    isNear: (start, end) => start <= request.position + NEIGHBOUR_COUNT && end > request.position - NEIGHBOUR_COUNT,
    isPlaced: () => placed.current === request,
    isVisible(position) {
      const element = list.current;
      const row = rowAt(position);
      if (element === null || row == null) return false;
      return row.offsetTop + row.offsetHeight > element.scrollTop && row.offsetTop < element.scrollTop + element.clientHeight;
    },
  };
}
