/** The last step of a lesson: offers its challenge and the next lesson. */

import { Button } from '../../components/Button.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import said from '../../regions/annotations/Annotations.module.css';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { ContinueButton } from '../challenge/ContinueButton.tsx';
import type { LessonState } from './lessonState.ts';
import styles from './StepContent.module.css';
import { StepHeading } from './StepHeading.tsx';
import { nextLessonAfter } from './storedPath.ts';
import { useLessonPlayer } from './useLessonPlayer.ts';

export function LessonEnd({ current: { lesson, assigned } }: { readonly current: LessonState }) {
  const messages = useMessages().lessons;
  const language = useLanguage();
  const player = useLessonPlayer();
  if (lesson.challenge === undefined)
    return (
      <div className={said.current} data-marked="end">
        <StepHeading>{messages.ended(localize(language, lesson.title))}</StepHeading>
        <div className={styles.actions}>{assigned && <ContinueButton next={assigned.backToTasks} />}</div>
      </div>
    );
  return (
    <div className={said.current} data-marked="end">
      <p className={styles.intro}>
        {messages.ended(localize(language, lesson.title))} {messages.challenge}
      </p>
      <StepHeading>{localize(language, lesson.challenge.text)}</StepHeading>
      <div className={styles.actions}>
        <Button kind="primary" data-action="tryIt" onClick={() => void player.startChallenge()}>
          {messages.tryIt}
        </Button>
        <ContinueButton next={nextLessonAfter(lesson.id, player.open)} isPrimary={false} />
      </div>
    </div>
  );
}
