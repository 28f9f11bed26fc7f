/** Names the marker that the user points at, and the others at the same place. */
import { usePopups } from '../../components/popups/usePopups.ts';
import { formatClock } from '../../core/format/formatTime.ts';
import type { PlacedMarker } from './markerLayout.ts';
import styles from './Scrubber.module.css';

/** The tooltip lists this many markers on each side of the one that is pointed at. */
const MAX_NEIGHBOURS = 3;

export interface PointedMarker {
  readonly marker: PlacedMarker;
  /** The marker and those that overlap it, in order of time. */
  readonly group: readonly PlacedMarker[];
  readonly anchor: Element;
  /** In viewport px. */
  readonly area: DOMRect;
}

export function MarkerTooltip({ marker, group, anchor, area, onClose }: PointedMarker & { readonly onClose: () => void }) {
  const popups = usePopups();
  if (popups === undefined) return undefined;
  const lineOf = ({ time, name }: PlacedMarker) => `${formatClock(time)} · ${name}`;
  const lines = [...new Set(group.map(lineOf))];
  const own = lines.indexOf(lineOf(marker));
  const from = Math.max(0, own - MAX_NEIGHBOURS);
  const to = own + MAX_NEIGHBOURS + 1;
  return (
    <popups.Tooltip anchor={anchor} area={area} side="top" variant="label" onEscape={onClose} onPressOutside={onClose}>
      {from > 0 && <span>…</span>}
      {lines.slice(from, to).map((line) => (
        <span key={line} className={styles.markerName}>
          {line}
        </span>
      ))}
      {to < lines.length && <span>…</span>}
    </popups.Tooltip>
  );
}
