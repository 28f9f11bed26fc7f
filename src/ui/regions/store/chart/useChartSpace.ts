/**
 * Measures the chart's box and its footer, and chooses the font size. The height is that of the box's parent, which also holds the
 * fields of a selected version. Selecting a bar therefore leaves the rows as they are, and the box scrolls if they no longer fit.
 */
import { type RefObject, useLayoutEffect, useMemo, useState } from 'react';
import { deepEqual } from '../../../../base/index.ts';
import { observeSizes } from '../../../core/rendering/observeSizes.ts';
import { lengthAt } from '../../../core/theme/cssTokens.ts';
import { type ChartScaling, type ChartSpace, chartFontSize } from './chartLayout.ts';

export interface MeasuredSpace extends ChartSpace {
  /** The size of an em, px. */
  readonly font: number;
  readonly maxLanes: number;
  /** The footer is low enough to stay in view while the rows scroll. */
  readonly isFooterSticky: boolean;
}

/** The chart's height for each watch lane that it shows, em. */
const HEIGHT_PER_LANE = 7.5;
/** The share of the chart's height that a sticky footer may cover. */
const MAX_STICKY_SHARE = 1 / 3;

/** The sizes of the chart's box and its footer, and of two tokens; px. */
interface Measured {
  readonly width: number;
  readonly height: number;
  readonly footerHeight: number;
  readonly smallestFont: number;
  readonly hit: number;
}

const UNMEASURED: MeasuredSpace = { width: 52, height: 20, font: 12, maxLanes: 2, isFooterSticky: false };

export function useChartSpace(
  box: RefObject<HTMLElement | null>,
  footer: RefObject<HTMLElement | null>,
  { width: minWidth, height: minHeight, maxScale }: ChartScaling,
  fitsContent = false,
): MeasuredSpace {
  const [measured, setMeasured] = useState<Measured>();
  useLayoutEffect(() => {
    const outer = box.current;
    const lower = footer.current;
    const parent = outer?.parentElement;
    if (!outer || !lower || !parent) return;
    const measure = () => {
      const width = outer.clientWidth;
      if (width === 0) return; // not laid out (yet)
      const pixelsOf = (property: string) => lengthAt(outer, property);
      const height = fitsContent ? 0 : parent.clientHeight - pixelsOf('margin-top') - pixelsOf('margin-bottom');
      const footerHeight = fitsContent ? 0 : lower.offsetHeight;
      const next = { width, height, footerHeight, smallestFont: pixelsOf('--fs-0') || 12, hit: pixelsOf('--hit') };
      setMeasured((before) => (deepEqual(before, next) ? before : next));
    };
    measure();
    return observeSizes([outer, lower, parent], measure);
  }, [box, footer, fitsContent]);

  // The scaling changes with the chart's data, which needs no new measurement.
  return useMemo(() => {
    if (measured === undefined) return UNMEASURED;
    const { width, height, footerHeight, smallestFont, hit } = measured;
    const font = chartFontSize(width, height, smallestFont, { width: minWidth, height: minHeight, maxScale });
    return {
      width: width / font,
      height: fitsContent ? Number.POSITIVE_INFINITY : (height - footerHeight) / font,
      minRowHeight: (hit * 0.6) / font,
      font,
      maxLanes: Math.max(1, Math.floor(height / font / HEIGHT_PER_LANE)),
      isFooterSticky: footerHeight < height * MAX_STICKY_SHARE,
    };
  }, [measured, minWidth, minHeight, maxScale, fitsContent]);
}
