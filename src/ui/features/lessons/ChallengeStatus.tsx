/** Shows a lesson's challenge, and whether the user has met or missed its goal. */
import { lessonWords } from '../../../i18n/index.ts';
import { useWords } from '../../core/appContext.tsx';
import controls from '../../components/controls.module.css';
import { Verdict } from '../annotations/AnswerButtons.tsx';
import { useLanguage } from '../annotations/useLanguage.ts';
import { sayIn } from '../annotations/annotationHelpers.ts';
import { NextLesson } from './LessonEnd.tsx';
import styles from './LessonHeader.module.css';
import type { Led } from './lessonState.ts';
import { Spoken } from './InlineMarkup.tsx';
import { useLeader } from './useLessonPlayer.ts';

export function Challenge({ led: { lesson, isMet, missed } }: { readonly led: Led }) {
  const messages = lessonWords(useWords());
  const language = useLanguage();
  const leader = useLeader();
  const miss = missed === undefined ? undefined : lesson.challenge.missed?.[missed];
  return (
    <div className={styles.challenge} data-met={isMet}>
      <p>
        <Spoken>{sayIn(language, lesson.challenge.text)}</Spoken>
      </p>
      <p className={styles.met} aria-live="polite">
        {isMet && (
          <>
            <Verdict isRight /> <b>{messages.met}</b>
            {lesson.challenge.why && (
              <span>
                <Spoken>{sayIn(language, lesson.challenge.why)}</Spoken>
              </span>
            )}
            <NextLesson after={lesson.id} isMain />
          </>
        )}
        {!isMet && miss && (
          <>
            <span>
              <Spoken>{sayIn(language, miss.text)}</Spoken>
            </span>
            <button type="button" className={controls.button} data-action="beginAgain" onClick={() => void leader.startChallenge()}>
              {messages.beginAgain}
            </button>
          </>
        )}
      </p>
    </div>
  );
}
