/** Measures the box of the table of data. */
import { type RefObject, useEffect, useState } from 'react';
import { deepEqual } from '../../../base/index.ts';
import { observeSizes } from '../../core/rendering/observeSizes.ts';

interface TableRoom {
  /** The number of keys that fit below the header. */
  readonly maxRows: number;
  /** The column of keys may be wide without crowding the values. */
  readonly isWide: boolean;
  /** The number of columns that fit with a short value and the word "old" beside it. */
  readonly maxFullColumns: number;
}

/** em */
const MIN_WIDE_WIDTH = 50;
/** The column of keys with the table's padding, and a column that fits a value and a word; em. */
const WIDTHS = { narrowKeys: 10, wideKeys: 15, fullColumn: 5 };

export function useTableRoom(box: RefObject<HTMLElement | null>): TableRoom {
  const [room, setRoom] = useState<TableRoom>({ maxRows: 3, isWide: true, maxFullColumns: 7 });
  useEffect(() => {
    const element = box.current;
    // The header is measured because it exists even without keys, and all rows have the same height.
    const header = element?.querySelector('tr');
    if (!element || !header) return;
    return observeSizes([element, header], () => {
      if (header.offsetHeight === 0) return; // not laid out
      const maxRows = Math.max(0, Math.floor(element.clientHeight / header.offsetHeight) - 1);
      const width = element.clientWidth / Number.parseFloat(getComputedStyle(element).fontSize);
      const isWide = width >= MIN_WIDE_WIDTH;
      const maxFullColumns = Math.floor((width - (isWide ? WIDTHS.wideKeys : WIDTHS.narrowKeys)) / WIDTHS.fullColumn);
      const next = { maxRows, isWide, maxFullColumns };
      setRoom((now) => (deepEqual(now, next) ? now : next));
    });
  }, [box]);
  return room;
}
