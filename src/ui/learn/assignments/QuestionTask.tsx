/** A teacher's question in the task list. The right answer and the explanations are rendered only after the student has committed. */
import { useId, useState } from 'react';
import type { QuestionItem } from '../../../assignments/index.ts';
import { assignmentMessages, lessonMessages } from '../../../i18n/index.ts';
import { Button } from '../../components/Button.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import { VerdictIcon } from '../../regions/annotations/AnswerButtons.tsx';
import { answerLetter, localize } from '../../regions/annotations/annotationHelpers.ts';
import { answersToExplain } from '../lessons/lessonState.ts';
import styles from './Assignments.module.css';

interface QuestionTaskProps {
  readonly question: QuestionItem;
  readonly committed: number | undefined;
  readonly onCommit: (answer: number) => void;
}

export function QuestionTask({ question: { text, answers }, committed, onCommit }: QuestionTaskProps) {
  const messages = useMessages();
  const texts = assignmentMessages(messages);
  const { right, wrong } = lessonMessages(messages);
  const language = useLanguage();
  const group = useId();
  const [selected, select] = useState<number>();
  const isCommitted = committed !== undefined;
  const explained = isCommitted ? answersToExplain(answers, committed) : [];
  return (
    <fieldset className={styles.question}>
      <legend className={styles.name}>{localize(language, text)}</legend>
      {answers.map((answer, i) => (
        <label key={answerLetter(i)} className={styles.choice}>
          <input
            type="radio"
            name={group}
            checked={i === (committed ?? selected)}
            disabled={isCommitted}
            onChange={() => select(i)}
          />
          <span>
            {answerLetter(i)}. {localize(language, answer.text)}
            {explained.includes(i) && (
              <span className={styles.why}>
                <VerdictIcon isRight={answer.isRight} />{' '}
                <b>{i !== committed ? texts.rightAnswer : answer.isRight ? right : wrong}</b> {localize(language, answer.why)}
              </span>
            )}
          </span>
        </label>
      ))}
      {/* The button stays after the commit, so that it keeps the keyboard focus. */}
      <Button
        kind={isCommitted ? 'quiet' : undefined}
        aria-disabled={isCommitted || selected === undefined}
        onClick={() => selected !== undefined && onCommit(selected)}
      >
        {isCommitted ? texts.committed : texts.commit}
      </Button>
      <span className="visually-hidden" role="status">
        {isCommitted && selected !== undefined && (answers[committed]?.isRight ? right : wrong)}
      </span>
    </fieldset>
  );
}
