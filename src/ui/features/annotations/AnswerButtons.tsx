/** A question's answer buttons, with feedback on the chosen one. Hides the page's explanations until a correct one is chosen. */
import { useRef } from 'react';
import { marksWords } from '../../../i18n/index.ts';
import type { Mark } from '../../../workers/index.ts';
import { useHouse, useWords } from '../../core/appContext.tsx';
import { useDesk } from '../../core/hooks.ts';
import styles from './AnswerButtons.module.css';
import { useLanguage } from './useLanguage.ts';
import { letterOf, sayIn } from './annotationHelpers.ts';
import { useVeil } from './useHideExplanation.ts';

type Question = Extract<Mark, { readonly type: 'question' }>;

const NONE: readonly number[] = [];

export function Answers({ question }: { readonly question: Question }) {
  const messages = marksWords(useWords());
  const language = useLanguage();
  const { desk } = useHouse();
  const chosen = useDesk((state) => state.answered.get(question) ?? NONE);
  const { answers } = question;
  const last = answers[chosen.at(-1) ?? -1];
  const isUnsolved = !chosen.some((answer) => answers[answer]?.isRight);
  const container = useRef<HTMLDivElement>(null);
  useVeil(container, isUnsolved ? 'marks' : undefined);
  return (
    <div ref={container} className={styles.question}>
      <fieldset className={styles.answers} aria-label={messages.answers}>
        {answers.map((answer, i) => {
          const letter = letterOf(i);
          const isChosen = chosen.includes(i);
          return (
            <button
              key={letter}
              type="button"
              className={styles.answer}
              data-answer={letter}
              data-verdict={isChosen ? (answer.isRight ? 'right' : 'wrong') : undefined}
              aria-pressed={answer === last}
              onClick={() => desk.getState().answer(question, i)}
            >
              <b className={styles.letter}>{isChosen ? <Verdict isRight={answer.isRight} /> : letter}</b>
              {sayIn(language, answer.text)}
            </button>
          );
        })}
      </fieldset>
      <p className={styles.why} aria-live="polite">
        {last === undefined ? (
          messages.choose
        ) : (
          <>
            <b>{last.isRight ? messages.right : messages.wrong}</b> {sayIn(language, last.why)}
          </>
        )}
      </p>
    </div>
  );
}

export function Verdict({ isRight }: { readonly isRight: boolean }) {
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
