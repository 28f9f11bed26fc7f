/** Chooses the parts of `PhoneLesson.module.css` that apply. */
import { useActivity, useArrangement, usePageState } from '../core/hooks.ts';
import styles from './PhoneLesson.module.css';

/** Class names for the root of the phone layout. */
export function usePhoneLesson(): string {
  const where = useActivity((activity) => (activity.type === 'lesson' ? activity.where : undefined));
  const isOnStage = useArrangement(({ phoneTab }) => phoneTab === 'stage');
  const isCovered = usePageState((page) => !isOnStage || page.editedAnnotation !== undefined);
  const showsControls = usePageState((page) => page.showsControls);
  const isTakenOver = useArrangement(({ drawn }) => drawn.quickActions);
  if (where === undefined || isCovered) return '';
  return [(where === 'step' || where === 'between') && !isTakenOver && styles.steps, !showsControls && styles.noControls]
    .filter(Boolean)
    .join(' ');
}
