/** Small icons of the log: crown, snapshot, learner, progress, zoom and the dots that count towards a quorum. */

import type { LeaderMarkStyle } from '../../../view/index.ts';
import { termHue } from '../../core/theme/termHue.ts';
import styles from './icons.module.css';

/** A leader's crown beside its name. */
export function LeaderIcon({ leaderMark, term }: { readonly leaderMark: LeaderMarkStyle; readonly term: number }) {
  if (leaderMark === 'none') return undefined;
  return (
    <svg
      className={styles.leaderMark}
      data-leader-mark={leaderMark}
      data-hue={termHue(term)}
      viewBox="-7 -9 14 10"
      aria-hidden="true"
    >
      <path d="M-4.9 0L-6 -5.4L-2.6 -2.7L0 -7.4L2.6 -2.7L6 -5.4L4.9 0Z" />
    </svg>
  );
}

/** Marks the boundary between the snapshot and the entries after it. */
export function SnapshotIcon() {
  return (
    <svg className={styles.snapshot} viewBox="-12 -12 24 24" aria-hidden="true">
      <path d="M0 -10.5L9.1 -5.25V5.25L0 10.5L-9.1 5.25V-5.25Z" />
    </svg>
  );
}

/** The dotted ring beside a learner's name. */
export function LearnerIcon() {
  return (
    <svg className={styles.learner} viewBox="-6 -6 12 12" aria-hidden="true">
      <circle r={4.4} pathLength={10} />
    </svg>
  );
}

/** A leader's marker for a follower: a triangle for nextIndex, a hollow one for its former value, a dot for matchIndex. */
export function ProgressIcon({ marker }: { readonly marker: 'next' | 'former' | 'match' }) {
  return (
    <svg className={styles.marker} viewBox="0 0 12 12" aria-hidden="true" data-is-hollow={marker === 'former' || undefined}>
      {marker === 'match' ? <circle cx={6} cy={6} r={4.4} /> : <path d="M6 1L11.5 11H0.5Z" />}
    </svg>
  );
}

/** A magnifying glass with a plus or a minus. */
export function ZoomIcon({ direction }: { readonly direction: 'in' | 'out' }) {
  return (
    <svg className={styles.zoom} viewBox="0 0 16 16" aria-hidden="true">
      <circle cx={7} cy={7} r={5.5} />
      <path d={`M11 11l4 4M4.6 7h4.8${direction === 'in' ? 'M7 4.6v4.8' : ''}`} />
    </svg>
  );
}

/** Progress towards a quorum: `needed` dots, of which `have` are filled. */
export function QuorumDots({ have, needed, term, label, small = false }: QuorumDotsProps) {
  const filled = Math.min(have, needed);
  return (
    <span
      className={styles.dots}
      data-hue={termHue(term)}
      data-size={small ? 'small' : 'large'}
      data-have={filled}
      data-needed={needed}
      role="img"
      aria-label={label}
    >
      {Array.from({ length: needed }, (_, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: dots have no identity other than their position
        <i key={at} data-filled={at < filled} />
      ))}
    </span>
  );
}

interface QuorumDotsProps {
  readonly have: number;
  readonly needed: number;
  /** The term that gives the dots their hue; 0 = the text colour. */
  readonly term: number;
  readonly label: string;
  readonly small?: boolean;
}
