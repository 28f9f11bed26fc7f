/** A lesson question: the user locks in an answer, playback shows the result, and only then is it explained. */

import { useRef } from 'react';
import { lessonMessages } from '../../../i18n/index.ts';
import type { Mark } from '../../../workers/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import { useShortcut } from '../../core/keyboardShortcuts.ts';
import answers from '../../regions/annotations/AnswerButtons.module.css';
import { VerdictIcon } from '../../regions/annotations/AnswerButtons.tsx';
import { answerLetter, localize } from '../../regions/annotations/annotationHelpers.ts';
import { InlineMarkup, stripMarkup } from '../../regions/annotations/InlineMarkup.tsx';
import { useHideExplanation } from '../../regions/annotations/useHideExplanation.ts';
import { answerAt, answersToExplain, type LessonState } from './lessonState.ts';
import styles from './StepContent.module.css';
import { useLessonPlayer } from './useLessonPlayer.ts';

interface QuestionProps {
  readonly current: LessonState;
  readonly question: Extract<Mark, { readonly type: 'question' }>;
}

export function AnswerChoices({ current, question }: QuestionProps) {
  const messages = lessonMessages(useMessages());
  const language = useLanguage();
  const player = useLessonPlayer();
  const container = useRef<HTMLDivElement>(null);
  useHideExplanation(container, 'lesson');
  useLetterKeys(question.answers.length, player.choose);
  const final = current.assigned && answerAt(current);
  const note =
    current.assigned === undefined
      ? messages.choose
      : final === undefined
        ? messages.firstCounts
        : messages.recorded(answerLetter(final));
  return (
    <div ref={container} className={answers.question}>
      <fieldset className={answers.answers} aria-label={messages.answers}>
        {question.answers.map((answer, i) => {
          const letter = answerLetter(i);
          return (
            <button
              key={letter}
              type="button"
              className={answers.answer}
              data-answer={letter}
              aria-pressed={i === answerAt(current)}
              disabled={final !== undefined && i !== final}
              onClick={() => player.choose(i)}
            >
              <b className={answers.letter}>{letter}</b>
              <span>{stripMarkup(localize(language, answer.text))}</span>
            </button>
          );
        })}
      </fieldset>
      <p className={answers.why}>{note}</p>
    </div>
  );
}

/** Explains only the chosen answer and the correct one. */
export function AnswerExplanation({ current, question }: QuestionProps) {
  const messages = lessonMessages(useMessages());
  const language = useLanguage();
  const chosen = answerAt(current);
  return (
    <ul className={styles.reasons}>
      {answersToExplain(question.answers, chosen).map((i) => {
        const { text = '', why = '', isRight = false } = question.answers[i] ?? {};
        return (
          <li key={i} data-verdict={isRight ? 'right' : 'wrong'}>
            <b className={answers.letter}>
              <VerdictIcon isRight={isRight} />
            </b>
            <p>
              {i === chosen && <span className="visually-hidden">{isRight ? messages.right : messages.wrong} </span>}
              <b>{messages.answer(stripMarkup(localize(language, text)))}</b> <InlineMarkup>{localize(language, why)}</InlineMarkup>
            </p>
          </li>
        );
      })}
    </ul>
  );
}

/** The keys A, B, … choose an answer. */
function useLetterKeys(count: number, choose: (answer: number) => void): void {
  useShortcut('chooseAnswer', ({ key }) => {
    const answer = key.toUpperCase().charCodeAt(0) - 'A'.charCodeAt(0);
    return answer < count && choose(answer);
  });
}
