/** A member's crown and name. They use no hooks, so that the first-paint placeholder can draw them before React loads. */
import type { StageLayout } from '../geometry/layout.ts';
import { crownPath, round } from '../geometry/svgPaths.ts';
import styles from './MemberNode.module.css';
import type { MemberView } from './memberView.ts';

export function Crown({ view, layout }: { readonly view: Pick<MemberView, 'crown'>; readonly layout: StageLayout }) {
  const { radius, small } = layout;
  return (
    <path
      className={styles.crown}
      d={crownPath(small ? Math.max(14, radius * 0.7) : radius * 0.86)}
      transform={`translate(0 ${round(small ? -radius + 1 : -radius * 0.95)})`}
      strokeWidth={view.crown === 'hollow' ? Math.max(1.6, radius * 0.05) : Math.max(2, radius * 0.09)}
    />
  );
}

export function Name({ view, layout }: { readonly view: Pick<MemberView, 'name'>; readonly layout: StageLayout }) {
  const { radius, small, scale } = layout;
  const smallName = Math.max(12 * scale, radius * 0.6);
  return (
    <text
      className={styles.name}
      y={small ? smallName * 0.36 : radius * 0.06}
      fontSize={small ? smallName : Math.max(16, radius * 0.5)}
    >
      {view.name}
    </text>
  );
}
