/** A member's commit marker: a bar in its row of the log, after the last entry that it knows to be committed. */
import { m } from 'framer-motion';
import { CHANGE_TRANSITION } from '../../core/playhead/useAnimatesChanges.ts';
import styles from './MemberRow.module.css';

interface CommitMarkerProps {
  /** From the left edge of the row: px, or a CSS length. */
  readonly x: number | string;
  /** The distance over which it glides to `x` when it mounts, px. */
  readonly glide?: number;
}

export function CommitMarker({ x, glide = 0 }: CommitMarkerProps) {
  const props = { className: styles.marker, style: { left: x }, 'data-commit-marker': true };
  return glide === 0 ? <i {...props} /> : <m.i {...props} animate={{ x: [-glide, 0] }} transition={CHANGE_TRANSITION} />;
}
