/** Draws the line of an open or cut link along the x axis. Uses no hooks, so that the first-paint placeholder can draw it too. */
import type { CutState } from '../../../../view/index.ts';
import type { Segment } from '../geometry/primitives.ts';
import { round } from '../geometry/svgPaths.ts';
import styles from './PeerLink.module.css';

/** The SVG `transform` that maps the x axis onto a link. */
export function linkTransform({ from, to }: Segment): string {
  const angle = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  return `translate(${round(from.x)} ${round(from.y)}) rotate(${round(angle * 10) / 10})`;
}

/** In px, at least 1. */
export function lengthOf({ from, to }: Segment): number {
  return Math.max(1, Math.hypot(to.x - from.x, to.y - from.y));
}

/** The line from x = 0, where member a is, to `length`. */
export function LinkLine({
  cut,
  walled,
  arrowAt,
  length,
  fraction = 0.5,
  showsControls,
}: {
  readonly cut: CutState;
  readonly walled: boolean;
  /** See `LinkView`. */
  readonly arrowAt?: number | undefined;
  readonly length: number;
  /** Position of the scissors or the cut bars, 0 … 1. */
  readonly fraction?: number;
  readonly showsControls: boolean;
}) {
  const middle = round(length * (cut === 'forward' ? 1 - fraction : fraction));
  const end = round(length);
  if (arrowAt !== undefined) {
    const head = cut === 'backward' ? 'm6 0l-12 -5v10z' : 'm-6 0l12 -5v10z';
    return <path className={`${styles.line} ${styles.directed}`} d={`M0 0H${end}M${round(length * arrowAt)} 0${head}`} />;
  }
  switch (cut) {
    case 'none':
      return <path className={styles.line} d={showsControls ? `M0 0H${middle - 18}M${middle + 18} 0H${end}` : `M0 0H${end}`} />;
    case 'both': {
      if (walled) return <path className={styles.dotted} d={`M0 0H${end}`} />;
      const halfGap = showsControls ? 24 : 8;
      return (
        <>
          <path className={styles.dotted} d={`M0 0H${middle - halfGap}M${end} 0H${middle + halfGap}`} />
          <path className={styles.bar} data-side="left" d={`M${middle - halfGap} -8V8`} />
          <path className={styles.bar} data-side="right" d={`M${middle + halfGap} -8V8`} />
        </>
      );
    }
    case 'forward':
    case 'backward':
      // Drawn for a cut from right to left, and rotated for the other direction.
      return (
        <g transform={cut === 'backward' ? '' : `rotate(180 ${round(length / 2)} 0)`}>
          <path className={styles.line} d={`M0 5H${end}M${end - 7} 1L${end} 5L${end - 7} 9`} />
          <path className={styles.dotted} d={`M${end} -5H${middle + 8}M0 -5H${middle - 8}`} />
          <path className={styles.bar} data-side="one" d={`M${middle + 8} -12V2`} />
          <path className={styles.head} d={`M${middle + 15} -9L${middle + 8} -5L${middle + 15} -1`} />
        </g>
      );
  }
}
