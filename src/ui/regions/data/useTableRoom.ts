/** Measures the box of the table of data. */
import { type RefObject, useEffect, useState } from 'react';
import { observeSizes } from '../../core/rendering/observeSizes.ts';

interface TableRoom {
  /** The number of keys that fit below the header. */
  readonly maxRows: number;
  /** The column of keys may be wide without crowding the values. */
  readonly isWide: boolean;
}

/** em */
const MIN_WIDE_WIDTH = 50;

export function useTableRoom(box: RefObject<HTMLElement | null>): TableRoom {
  const [room, setRoom] = useState<TableRoom>({ maxRows: 3, isWide: true });
  useEffect(() => {
    const element = box.current;
    // The header is measured because it exists even without keys, and all rows have the same height.
    const header = element?.querySelector('tr');
    if (!element || !header) return;
    return observeSizes([element, header], () => {
      if (header.offsetHeight === 0) return; // not laid out
      const maxRows = Math.max(0, Math.floor(element.clientHeight / header.offsetHeight) - 1);
      const isWide = element.clientWidth >= MIN_WIDE_WIDTH * Number.parseFloat(getComputedStyle(element).fontSize);
      setRoom((now) => (now.maxRows === maxRows && now.isWide === isWide ? now : { maxRows, isWide }));
    });
  }, [box]);
  return room;
}
