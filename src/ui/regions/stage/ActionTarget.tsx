/** Points at the member or link that a lesson's next action affects. Pressing either does what the primary button does. */
import type { SyntheticEvent } from 'react';
import { isCut } from '../../../view/index.ts';
import { memberOfAction } from '../../core/actions/stepAction.ts';
import { useApp } from '../../core/appContext.tsx';
import { useFrame, usePageState } from '../../core/hooks.ts';
import styles from './ActionTarget.module.css';
import { isPlaced, positionOf, type StageLayout, scissorsPosition } from './geometry/layout.ts';

/** px */
const BELOW_CUT = 30;

export function ActionTarget({ layout }: { readonly layout: StageLayout }) {
  const action = usePageState((page) => page.stepAction);
  const link = useFrame((frame) =>
    action !== undefined && 'links' in action
      ? action.links.find(([a, b]) => isPlaced(layout, a) && isPlaced(layout, b) && isCut(frame, a, b) === (action.type === 'heal'))
      : undefined,
  );
  const member = action && memberOfAction(action);
  const isMember = member !== undefined && isPlaced(layout, member);
  const at = isMember ? positionOf(layout, member) : link && scissorsPosition(layout, Math.min(...link), Math.max(...link));
  if (at === undefined) return undefined;
  // On the member's inner edge, clear of its name, its value and its client's line; below a cut, clear of its bars.
  const dx = isMember ? (at.x < layout.box.width / 2 - 1 ? 1 : -1) * (layout.radius + 6) : 0;
  const dy = isMember ? 0.3 * layout.radius : action?.type === 'heal' ? BELOW_CUT : 0;
  return (
    <span className={styles.target} style={{ left: at.x + dx, top: at.y + dy }} data-action-target>
      <PointerIcon />
    </span>
  );
}

/** Returns a capturing handler that advances the lesson if the event is on the pointer, its member or that member's client. */
export function useActionTarget(): (event: SyntheticEvent) => boolean {
  const { pageState } = useApp();
  return (event) => {
    const { stepAction, navigateLesson } = pageState.getState();
    if (stepAction === undefined || !(event.target instanceof Element)) return false;
    const member = memberOfAction(stepAction);
    const client = stepAction.type === 'call' ? `, [data-client-at="${member}"]` : '';
    if (event.target.closest(`[data-action-target], [data-stage-member="${member}"]${client}`) === null) return false;
    event.preventDefault();
    event.stopPropagation();
    return navigateLesson('next');
  };
}

/** A pointing hand. The primary button has it too. */
export function PointerIcon() {
  return (
    <svg className={styles.icon} viewBox="0 0 16 16" aria-hidden="true">
      <path d="M5.5 9.5V2.7a1.2 1.2 0 0 1 2.4 0v3.8l4.2.8a1.7 1.7 0 0 1 1.4 1.9l-.8 5.3H6L2.4 10a1.1 1.1 0 0 1 1.6-1.5z" />
    </svg>
  );
}
