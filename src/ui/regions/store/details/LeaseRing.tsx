/** A lease's remaining TTL as a ring with a countdown, updated directly in the DOM as the playhead moves. */
import { useRef } from 'react';
import { leaseClock, type PastLease } from '../../../../view/index.ts';
import { usePainter } from '../../../core/hooks.ts';
import { writeAttribute, writeText } from '../../../core/rendering/domWrites.ts';
import styles from './LeaseRing.module.css';

/** Circumference of the ring in its 44-unit viewBox. */
const CIRCUMFERENCE = 2 * Math.PI * 17;

export function LeaseRing({ lease }: { readonly lease: PastLease }) {
  const ring = useRef<SVGSVGElement>(null);
  const remaining = useRef<SVGCircleElement>(null);
  const seconds = useRef<SVGTextElement>(null);
  usePainter((run) => {
    const clock = leaseClock(lease, run.playhead());
    const share = clock.type === 'running' ? clock.share : clock.type === 'paused' ? 1 : 0;
    writeAttribute(ring.current, 'data-clock', clock.type);
    writeAttribute(
      remaining.current,
      'stroke-dasharray',
      clock.type === 'paused' ? '3 3' : `${(share * CIRCUMFERENCE).toFixed(1)} ${CIRCUMFERENCE}`,
    );
    writeText(seconds.current, clock.type === 'running' ? shortSeconds(clock.seconds) : '');
  });
  return (
    <svg ref={ring} className={styles.ring} viewBox="-22 -22 44 44" width="44" height="44" data-lease={lease.id} aria-hidden="true">
      <circle className={styles.track} r="17" />
      <circle ref={remaining} className={styles.remaining} r="17" transform="rotate(-90)" />
      <text ref={seconds} className={styles.seconds} y="4.5" textAnchor="middle" />
      <path className={styles.pause} d="M-3.4 -5V5M3.4 -5V5" />
      <path className={styles.cross} d="M-6 -6L6 6M6 -6L-6 6" />
    </svg>
  );
}

/** Formats a TTL in about three characters, to fit inside the ring. */
function shortSeconds(seconds: number): string {
  if (seconds < 1000) return String(Math.floor(seconds));
  return seconds < 60_000 ? `${Math.floor(seconds / 60)}m` : `${Math.floor(seconds / 3600)}h`;
}
