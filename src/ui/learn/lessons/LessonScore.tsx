/** At a lesson's ending, says how many answers were right, and leads back to each missed question. */

import { Button } from '../../components/Button.tsx';
import { Icon } from '../../components/Icon.tsx';
import { KeptDetails } from '../../components/KeptDetails.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useArrangement } from '../../core/hooks.ts';
import { resultOf } from './player/lessonResult.ts';
import type { LessonState } from './player/lessonState.ts';
import styles from './StepContent.module.css';
import { useLessonPlayer } from './useLessonPlayer.ts';

interface LessonScoreProps {
  readonly current: LessonState;
  readonly canReview: boolean;
  /** The missed questions appear only when the user expands the score. */
  readonly isCollapsed: boolean;
}

export function LessonScore({ current, canReview, isCollapsed }: LessonScoreProps) {
  const messages = useMessages().lessons;
  const player = useLessonPlayer();
  // A class votes on only some of the questions, so it gets no score.
  const isProjected = useArrangement((shown) => shown.isProjected);
  const result = resultOf(current);
  if (result.questionCount === 0 || isProjected) return undefined;
  const missed = canReview && result.missed.length > 0 && (
    <div className={styles.missed}>
      <span aria-hidden="true">{messages.review(result.missed.length)}</span>
      {result.missed.map(({ number, step }) => (
        <Button key={step} aria-label={messages.reviewQuestion(number)} onClick={() => player.review(step)}>
          {number}
        </Button>
      ))}
    </div>
  );
  if (missed && isCollapsed)
    return (
      <KeptDetails stateName="lessonScore.isOpen" data-score>
        <summary className={styles.score}>{messages.score(result)}</summary>
        {missed}
      </KeptDetails>
    );
  return (
    <div data-score>
      <p className={styles.score}>
        {result.missed.length === 0 && <Icon name="check" />}
        {messages.score(result)}
      </p>
      {missed}
    </div>
  );
}
