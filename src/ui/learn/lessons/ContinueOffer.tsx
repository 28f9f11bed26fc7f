/** At a lesson's first step, offers to continue where the user left off. */
import { isOwnLessonId } from '../../../base/index.ts';
import { Button } from '../../components/Button.tsx';
import { useMessages } from '../../core/appContext.tsx';
import type { LessonState } from './player/lessonState.ts';
import { storedPlace } from './player/storedPosition.ts';
import styles from './StepContent.module.css';
import { useLessonPlayer } from './useLessonPlayer.ts';

export function ContinueOffer({ current: { lesson, assigned } }: { readonly current: LessonState }) {
  const messages = useMessages().lessons;
  const player = useLessonPlayer();
  const { step } = storedPlace(lesson, assigned);
  if (step === 0) return undefined;
  return (
    <Button
      className={styles.continue}
      data-action="continueLesson"
      onClick={() => void player.open(isOwnLessonId(lesson.id) ? lesson : lesson.id, { step: 'stored' })}
    >
      {messages.continueAt(step + 1)}
    </Button>
  );
}
