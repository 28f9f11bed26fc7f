/** The last step of a lesson: offers its challenge and the next lesson. */
import { lessonWords } from '../../i18n/index.ts';
import { lessonAfter } from '../../lessons/index.ts';
import { useWords } from '../frame/context.tsx';
import controls from '../frame/controls.module.css';
import { useLanguage } from '../marks/language.ts';
import said from '../marks/Said.module.css';
import { sayIn } from '../marks/say.ts';
import type { Led } from './led.ts';
import styles from './StepWords.module.css';
import { Text } from './Text.tsx';
import { useLeader } from './useLed.ts';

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
