/** The last step of a lesson: its summary, any things to try, and its challenge or else the next lesson. */

import { Button } from '../../components/Button.tsx';
import { Icon } from '../../components/Icon.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import said from '../../regions/annotations/Annotations.module.css';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { InlineMarkup } from '../../regions/annotations/InlineMarkup.tsx';
import { ContinueButton } from '../challenge/ContinueButton.tsx';
import { FILE_LESSON_ID } from './fileLesson.ts';
import type { LessonState } from './lessonState.ts';
import styles from './StepContent.module.css';
import { StepHeading } from './StepHeading.tsx';
import { nextLessonAfter } from './storedPath.ts';
import { useLessonPlayer } from './useLessonPlayer.ts';

export function LessonEnd({ current: { lesson, assigned } }: { readonly current: LessonState }) {
  const messages = useMessages().lessons;
  const language = useLanguage();
  const player = useLessonPlayer();
  const { challenge, summary } = lesson;
  const explore = { id: 'explore' as const, label: () => messages.explore, run: () => void player.leave() };
  const next = assigned?.backToTasks ?? (lesson.id === FILE_LESSON_ID ? explore : nextLessonAfter(lesson.id, player.open));
  return (
    <div className={`${said.current} ${styles.ending}`} data-marked="end" tabIndex={-1}>
      <p className={styles.success}>
        <Icon name="check" /> {messages.ended(localize(language, lesson.title))}
      </p>
      {summary !== undefined && (
        <p className={styles.summary}>
          <InlineMarkup>{localize(language, summary)}</InlineMarkup>
        </p>
      )}
      {lesson.try !== undefined && (
        <div className={styles.thingsToTry}>
          <h2>{messages.thingsToTry}</h2>
          <ol>
            {lesson.try.map((text) => (
              <li key={text.en}>
                <InlineMarkup>{localize(language, text)}</InlineMarkup>
              </li>
            ))}
          </ol>
        </div>
      )}
      {challenge !== undefined && (
        <>
          <p className={styles.intro}>{messages.challenge}</p>
          <StepHeading>{localize(language, challenge.text)}</StepHeading>
        </>
      )}
      <div className={styles.actions}>
        {challenge !== undefined && (
          <Button kind="primary" data-action="tryIt" onClick={() => void player.startChallenge()}>
            {messages.tryIt}
          </Button>
        )}
        <ContinueButton next={next} isPrimary={challenge === undefined} />
      </div>
    </div>
  );
}
