/** A compact strip of a member's older entries, a few px each, with the same fills as the full cells. */
import type { StripCell } from '../../../view/index.ts';
import { termHue } from '../../core/theme/termHue.ts';
import { STRIP_PITCH } from './layout.ts';
import styles from './OlderEntriesStrip.module.css';

const HEIGHT = 12;
const HEXAGON = 'M0 -5L4.33 -2.5V2.5L0 5L-4.33 2.5V-2.5Z';

/** @param slots capacity of the strip; fewer cells are right-aligned, next to the columns */
export function OlderEntriesStrip({
  cells,
  slots,
  label,
}: {
  readonly cells: readonly StripCell[];
  readonly slots: number;
  readonly label: string;
}) {
  const width = slots * STRIP_PITCH;
  const from = slots - cells.length;
  /** The last compacted cell, after which the snapshot icon is drawn. */
  const end = cells.findLastIndex((cell) => cell.compacted);
  const snapshot = end < cells.length - 1 ? end : -1;
  return (
    <svg className={styles.strip} width={width} height={HEIGHT} role="img" aria-label={label}>
      {cells.map((cell, at) =>
        cell.fill === undefined && !cell.compacted ? undefined : (
          <rect
            // biome-ignore lint/suspicious/noArrayIndexKey: cells are fixed slots that entries move through
            key={at}
            data-fill={cell.compacted ? 'compacted' : cell.fill}
            data-hue={cell.compacted ? undefined : termHue(cell.term)}
            x={(from + at) * STRIP_PITCH + 0.5}
            y={0.5}
            width={STRIP_PITCH - 2}
            height={HEIGHT - 1}
            rx={1}
          />
        ),
      )}
      {snapshot >= 0 && (
        <path className={styles.snapshot} transform={`translate(${(from + snapshot + 1) * STRIP_PITCH - 0.5} 6)`} d={HEXAGON} />
      )}
    </svg>
  );
}
