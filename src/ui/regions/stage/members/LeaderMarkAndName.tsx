/** A member's crown and name. They use no hooks, so that the first-paint placeholder can draw them before React loads. */
import type { RingLayout } from '../geometry/layoutTypes.ts';
import { leaderMarkWidth } from '../geometry/memberBounds.ts';
import { leaderMarkPath, round } from '../geometry/svgPaths.ts';
import styles from './MemberNode.module.css';
import type { MemberView } from './memberView.ts';

export function LeaderMark({ view, layout }: { readonly view: Pick<MemberView, 'leaderMark'>; readonly layout: RingLayout }) {
  const { radius } = layout;
  return (
    <path
      className={styles.leaderMark}
      d={leaderMarkPath(leaderMarkWidth(layout))}
      transform={`translate(0 ${round(-radius * 0.95)})`}
      strokeWidth={view.leaderMark === 'stale' ? Math.max(1.6, radius * 0.05) : Math.max(2, radius * 0.09)}
    />
  );
}

/** The baseline of a member's name above its term, relative to the centre, px. */
export function nameBaseline({ radius, scale }: RingLayout): number {
  return round(radius * 0.14 - 4 * scale);
}

export function Name({ view, layout }: { readonly view: Pick<MemberView, 'name'>; readonly layout: RingLayout }) {
  const { radius, small, scale } = layout;
  const smallName = Math.max(scale === 1 ? 12 : 16, radius * 0.7);
  return (
    <text
      className={styles.name}
      y={small ? round(smallName * 0.36) : nameBaseline(layout)}
      fontSize={small ? smallName : Math.max(14 * scale, radius * 0.5)}
    >
      {view.name}
    </text>
  );
}
