/** A teacher's question in the task list. The right answer and the explanations are rendered only after the student has committed. */
import { useId } from 'react';
import { type Choice, indexesOf, isRightChoice, type QuestionItem } from '../../../assignments/index.ts';
import { assignmentMessages, lessonMessages } from '../../../i18n/index.ts';
import { Button } from '../../components/Button.tsx';
import { FigurePicture } from '../../components/figure/FigurePicture.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import { VerdictIcon } from '../../regions/annotations/AnswerButtons.tsx';
import { answerLetter, localize } from '../../regions/annotations/annotationHelpers.ts';
import { answersToExplain } from '../lessons/lessonState.ts';
import styles from './Assignments.module.css';

interface QuestionTaskProps {
  readonly question: QuestionItem;
  readonly selected: Choice | undefined;
  readonly committed: Choice | undefined;
  readonly onSelect: (choice: Choice | undefined) => void;
  readonly onCommit: (choice: Choice) => void;
}

export function QuestionTask({ question, selected, committed, onSelect, onCommit }: QuestionTaskProps) {
  const { text, answers, figure, chooseAll = false } = question;
  const messages = useMessages();
  const texts = assignmentMessages(messages);
  const { right, wrong } = lessonMessages(messages);
  const language = useLanguage();
  const group = useId();
  const isCommitted = committed !== undefined;
  const checked = indexesOf(committed ?? selected);
  const verdict = isRightChoice(question, committed) ? right : wrong;
  const explained = !isCommitted ? [] : chooseAll ? [...answers.keys()] : answersToExplain(answers, checked[0]);
  const wording = localize(language, text);
  const [heading, ...assumptions] = figure ? wording.split('\n') : [wording];

  function toggle(index: number): void {
    const indexes = [...answers.keys()].filter((i) => checked.includes(i) !== (i === index));
    onSelect(indexes.length === 0 ? undefined : indexes);
  }

  function labelOf(index: number, isRight: boolean): string {
    if (chooseAll) return texts.applies(isRight, checked.includes(index));
    return checked.includes(index) ? verdict : texts.rightAnswer;
  }

  return (
    <fieldset className={styles.question}>
      <legend className={styles.name}>
        {heading}
        {assumptions.length > 0 && <span className={styles.assumptions}>{assumptions.join('\n')}</span>}
      </legend>
      {figure && <FigurePicture figure={figure} />}
      {chooseAll && <p className={styles.note}>{texts.chooseAll}</p>}
      {answers.map((answer, i) => (
        <label key={answerLetter(i)} className={styles.choice}>
          <input
            type={chooseAll ? 'checkbox' : 'radio'}
            name={group}
            checked={checked.includes(i)}
            disabled={isCommitted}
            onChange={() => (chooseAll ? toggle(i) : onSelect(i))}
          />
          <span>
            {answerLetter(i)}. {localize(language, answer.text)}
            {explained.includes(i) && (
              <span className={styles.why}>
                <VerdictIcon isRight={chooseAll ? answer.isRight === checked.includes(i) : answer.isRight} />{' '}
                <b>{labelOf(i, answer.isRight)}</b> {localize(language, answer.why)}
              </span>
            )}
          </span>
        </label>
      ))}
      {chooseAll && isCommitted && <p className={styles.name}>{verdict}</p>}
      {/* The button stays after the commit, so that it keeps the keyboard focus. */}
      <Button
        kind={isCommitted ? 'quiet' : undefined}
        aria-disabled={isCommitted || selected === undefined}
        onClick={() => selected !== undefined && onCommit(selected)}
      >
        {isCommitted ? texts.committed : texts.commit}
      </Button>
      <span className="visually-hidden" role="status">
        {isCommitted && selected !== undefined && verdict}
      </span>
    </fieldset>
  );
}
