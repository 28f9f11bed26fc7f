/** A question's answer buttons, with feedback on the chosen one. Hides the page's explanations until a correct one is chosen. */
import { useRef } from 'react';
import { annotationMessages } from '../../../i18n/index.ts';
import type { Mark } from '../../../workers/index.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useLanguage, usePageState } from '../../core/hooks.ts';
import styles from './AnswerButtons.module.css';
import { answerLetter, localize } from './annotationHelpers.ts';
import { useHideExplanation } from './useHideExplanation.ts';

type Question = Extract<Mark, { readonly type: 'question' }>;

const NONE: readonly number[] = [];

export function AnswerButtons({ question }: { readonly question: Question }) {
  const messages = annotationMessages(useMessages());
  const language = useLanguage();
  const { pageState } = useApp();
  const chosen = usePageState((state) => state.answered.get(question) ?? NONE);
  const { answers } = question;
  const last = answers[chosen.at(-1) ?? -1];
  const isUnsolved = !chosen.some((answer) => answers[answer]?.isRight);
  const container = useRef<HTMLDivElement>(null);
  useHideExplanation(container, isUnsolved ? 'marks' : undefined);
  return (
    <div ref={container} className={styles.question}>
      <fieldset className={styles.answers} aria-label={messages.answers}>
        {answers.map((answer, i) => {
          const letter = answerLetter(i);
          const isChosen = chosen.includes(i);
          return (
            <button
              key={letter}
              type="button"
              className={styles.answer}
              data-answer={letter}
              data-verdict={isChosen ? (answer.isRight ? 'right' : 'wrong') : undefined}
              aria-pressed={answer === last}
              onClick={() => pageState.getState().answer(question, i)}
            >
              <b className={styles.letter}>{isChosen ? <VerdictIcon isRight={answer.isRight} /> : letter}</b>
              {localize(language, answer.text)}
            </button>
          );
        })}
      </fieldset>
      <p className={styles.why} aria-live="polite">
        {last === undefined ? (
          messages.choose
        ) : (
          <>
            <b>{last.isRight ? messages.right : messages.wrong}</b> {localize(language, last.why)}
          </>
        )}
      </p>
    </div>
  );
}

export function VerdictIcon({ isRight }: { readonly isRight: boolean }) {
  return (
    <svg viewBox="0 0 16 16" width="1em" height="1em" aria-hidden="true" focusable="false">
      <path
        d={isRight ? 'M3 8.4l3.4 3.4L13 4.6' : 'M4 4l8 8M12 4l-8 8'}
        fill="none"
        stroke="currentColor"
        strokeWidth={2.4}
        strokeLinecap="round"
        strokeLinejoin="round"
      />
    </svg>
  );
}
