/** The last step of a lesson: offers its challenge and the next lesson. */
import { lessonMessages } from '../../../i18n/index.ts';
import controls from '../../components/controls.module.css';
import { useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import said from '../../regions/annotations/Annotations.module.css';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import type { LessonState } from './lessonState.ts';
import styles from './StepContent.module.css';
import { StepHeading } from './StepHeading.tsx';
import { nextOnPath } from './storedPath.ts';
import { useLessonPlayer } from './useLessonPlayer.ts';

export function LessonEnd({ led: { lesson, assigned } }: { readonly led: LessonState }) {
  const messages = lessonMessages(useMessages());
  const language = useLanguage();
  const leader = useLessonPlayer();
  if (lesson.challenge === undefined)
    return (
      <div className={said.current} data-marked="end">
        <StepHeading>{messages.ended(localize(language, lesson.title))}</StepHeading>
        <div className={styles.actions}>{assigned && <assigned.TasksButton />}</div>
      </div>
    );
  return (
    <div className={said.current} data-marked="end">
      <p className={styles.lead}>
        {messages.ended(localize(language, lesson.title))} {messages.challenge}
      </p>
      <StepHeading>{localize(language, lesson.challenge.text)}</StepHeading>
      <div className={styles.actions}>
        <button
          type="button"
          className={controls.button}
          data-kind="primary"
          data-action="tryIt"
          onClick={() => void leader.startChallenge()}
        >
          {messages.tryIt}
        </button>
        <NextLesson after={lesson.id} />
      </div>
    </div>
  );
}

/** @param isMain render it as the primary button */
export function NextLesson({ after, isMain = false }: { readonly after: string; readonly isMain?: boolean }) {
  const messages = lessonMessages(useMessages());
  const language = useLanguage();
  const leader = useLessonPlayer();
  const next = nextOnPath(after);
  if (next === undefined) return <span>{messages.last}</span>;
  return (
    <button
      type="button"
      className={controls.button}
      data-kind={isMain ? 'primary' : undefined}
      data-action="nextLesson"
      onClick={() => void leader.open(next.id)}
    >
      {messages.nextLesson(localize(language, next.title))}
    </button>
  );
}
