/** The badges of a member whose disk or clock has a fault. */
import type { StageLayout } from '../geometry/layout.ts';
import { CLOCK_PATH, DISK_PATH, round } from '../geometry/svgPaths.ts';
import styles from './MemberNode.module.css';

const BADGES = {
  slowDisk: { x: -1, y: 1, path: `${DISK_PATH}M6.4 11H6.5M9 11.4H9.1M11.6 11H11.7` },
  stalledDisk: { x: -1, y: 1, path: `${DISK_PATH}M7.2 9.2L10.8 12.8M10.8 9.2L7.2 12.8` },
  clock: { x: -1, y: -1, path: CLOCK_PATH },
} as const;

/** A disk at the lower left, or a clock at the upper left. */
export function MachineBadge({ fault, layout }: { readonly fault: keyof typeof BADGES; readonly layout: StageLayout }) {
  const { x, y, path } = BADGES[fault];
  const size = layout.small ? 0.75 : Math.max(1, layout.radius / 44);
  // Outside the timer's ring, which the canvas paints on top. A small member has no ring.
  const at = round(layout.small ? layout.radius * 0.82 : (layout.outer + 12 * size) * Math.SQRT1_2);
  return (
    <g className={styles.badge} transform={`translate(${x * at} ${y * at}) scale(${round(size)})`} data-badge={fault}>
      <circle className={styles.clear} r={10} />
      <path className={styles.faultIcon} d={path} transform="scale(1.2) translate(-9 -9)" />
    </g>
  );
}
