/** Passes the log's layout to its style sheets, as the custom properties that size rows and cells. */
import type { CSSProperties } from 'react';
import { CELL_PADDING, GAP } from './columnWidths.ts';
import type { LargeCells } from './largeCells.ts';

type SizeProperties = CSSProperties & Record<`--${string}`, string | number>;

export function sizeProperties(font: number, scale: number, large: LargeCells | undefined): SizeProperties {
  const sizes = { '--cell-gap': `${GAP}px`, '--cell-padding': `${CELL_PADDING}px`, '--fs-0': `${font}px`, '--scale': scale };
  if (large === undefined) return sizes;
  return {
    ...sizes,
    '--large-row-h': `${large.rowHeight}px`,
    '--row-gap': `${large.rowGap}px`,
    '--term-size': `${large.termFont}px`,
  };
}
