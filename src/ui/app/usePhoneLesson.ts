/** Chooses the parts of `PhoneLesson.module.css` that apply. */
import { useActivity, usePageState } from '../core/hooks.ts';
import styles from './PhoneLesson.module.css';

/** Class names for the root of the phone layout. */
export function usePhoneLesson(): string {
  const where = useActivity((activity) => (activity.type === 'lesson' ? activity.where : undefined));
  const isCovered = usePageState((page) => page.tab !== 'stage' || page.editedAnnotation !== undefined);
  const showsControls = usePageState((page) => page.showsControls);
  const isTakenOver = usePageState((page) => page.drawn.quickActions);
  if (where === undefined || isCovered) return '';
  return [(where === 'step' || where === 'between') && !isTakenOver && styles.steps, !showsControls && styles.noControls]
    .filter(Boolean)
    .join(' ');
}
