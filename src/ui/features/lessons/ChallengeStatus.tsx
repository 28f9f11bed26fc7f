/** Shows a lesson's challenge, and whether the user has met or missed its goal. */
import { lessonMessages } from '../../../i18n/index.ts';
import controls from '../../components/controls.module.css';
import { useMessages } from '../../core/appContext.tsx';
import { VerdictIcon } from '../annotations/AnswerButtons.tsx';
import { localize } from '../annotations/annotationHelpers.ts';
import { useLanguage } from '../annotations/useLanguage.ts';
import { InlineMarkup } from './InlineMarkup.tsx';
import { NextLesson } from './LessonEnd.tsx';
import styles from './LessonHeader.module.css';
import type { LessonState } from './lessonState.ts';
import { useLessonPlayer } from './useLessonPlayer.ts';

export function ChallengeStatus({ led: { lesson, isMet, missed } }: { readonly led: LessonState }) {
  const messages = lessonMessages(useMessages());
  const language = useLanguage();
  const leader = useLessonPlayer();
  const miss = missed === undefined ? undefined : lesson.challenge.missed?.[missed];
  return (
    <div className={styles.challenge} data-met={isMet}>
      <p>
        <InlineMarkup>{localize(language, lesson.challenge.text)}</InlineMarkup>
      </p>
      <p className={styles.met} aria-live="polite">
        {isMet && (
          <>
            <VerdictIcon isRight /> <b>{messages.met}</b>
            {lesson.challenge.why && (
              <span>
                <InlineMarkup>{localize(language, lesson.challenge.why)}</InlineMarkup>
              </span>
            )}
            <NextLesson after={lesson.id} isMain />
          </>
        )}
        {!isMet && miss && (
          <>
            <span>
              <InlineMarkup>{localize(language, miss.text)}</InlineMarkup>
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
