/** The last step of a lesson: offers its challenge and the next lesson. */
import { lessonWords } from '../../../i18n/index.ts';
import { lessonAfter } from '../../../lessons/index.ts';
import { useWords } from '../../core/appContext.tsx';
import controls from '../../components/controls.module.css';
import { useLanguage } from '../annotations/useLanguage.ts';
import said from '../annotations/Annotations.module.css';
import { sayIn } from '../annotations/annotationHelpers.ts';
import type { Led } from './lessonState.ts';
import styles from './StepContent.module.css';
import { Text } from './StepHeading.tsx';
import { useLeader } from './useLessonPlayer.ts';

export function Ending({ led: { lesson } }: { readonly led: Led }) {
  const messages = lessonWords(useWords());
  const language = useLanguage();
  const leader = useLeader();
  return (
    <div className={said.here} data-marked="end">
      <p className={styles.lead}>
        {messages.ended(sayIn(language, lesson.title))} {messages.challenge}
      </p>
      <Text>{sayIn(language, lesson.challenge.text)}</Text>
      <div className={styles.ways}>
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
  const messages = lessonWords(useWords());
  const language = useLanguage();
  const leader = useLeader();
  const next = lessonAfter(after);
  if (next === undefined) return <span>{messages.last}</span>;
  return (
    <button
      type="button"
      className={controls.button}
      data-kind={isMain ? 'primary' : undefined}
      data-action="nextLesson"
      onClick={() => void leader.open(next.id)}
    >
      {messages.nextLesson(sayIn(language, next.title))}
    </button>
  );
}
