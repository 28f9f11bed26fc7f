/** Measures the chart's box and its footer, and chooses the font size. */
import { type RefObject, useLayoutEffect, useState } from 'react';
import { deepEqual } from '../../../../base/index.ts';
import { type ChartScaling, type ChartSpace, chartFontSize } from './chartLayout.ts';

export interface MeasuredSpace extends ChartSpace {
  /** The size of an em, px. */
  readonly font: number;
  readonly maxLanes: number;
}

/** The chart's height for each watch lane that it shows, em. */
const HEIGHT_PER_LANE = 7.5;

export function useChartSpace(
  box: RefObject<HTMLElement | null>,
  footer: RefObject<HTMLElement | null>,
  { width: minWidth, height: minHeight, maxScale }: ChartScaling,
  fitsContent = false,
): MeasuredSpace {
  const [space, setSpace] = useState<MeasuredSpace>({ width: 52, height: 20, font: 12, maxLanes: 2 });
  useLayoutEffect(() => {
    const [outer, lower] = [box.current, footer.current];
    if (outer === null || lower === null) return;
    const measure = () => {
      const [width, height] = [outer.clientWidth, fitsContent ? 0 : outer.clientHeight];
      if (width === 0) return; // not laid out (yet)
      const pixelsOf = (property: string) => Number.parseFloat(getComputedStyle(outer).getPropertyValue(property)) || 0;
      const smallest = pixelsOf('--fs-0') || 12;
      const font = chartFontSize(width, height, smallest, { width: minWidth, height: minHeight, maxScale });
      const maxLanes = Math.max(1, Math.floor(height / font / HEIGHT_PER_LANE));
      const next = {
        width: width / font,
        height: fitsContent ? Number.POSITIVE_INFINITY : (height - lower.offsetHeight) / font,
        minRowHeight: (pixelsOf('--hit') * 0.6) / font,
        font,
        maxLanes,
      };
      setSpace((before) => (deepEqual(before, next) ? before : next));
    };
    const observer = new ResizeObserver(measure);
    observer.observe(outer);
    observer.observe(lower);
    measure();
    return () => observer.disconnect();
  }, [box, footer, minWidth, minHeight, maxScale, fitsContent]);
  return space;
}
