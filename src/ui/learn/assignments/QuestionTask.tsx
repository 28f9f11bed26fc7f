/**
 * A teacher's question in the task list. The right answer and the explanations are rendered only after the student has committed.
 */
import { useId } from 'react';
import { type Choice, indexesOf, isRightChoice, type QuestionItem } from '../../../assignments/index.ts';
import { AnswerList } from '../../components/question/AnswerList.tsx';
import { MultipleChoice } from '../../components/question/MultipleChoice.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import { FigureTable } from '../../features/logEditor/FigureTable.tsx';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { answersToExplain } from '../lessons/player/lessonState.ts';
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
  const language = useLanguage();
  const id = useId();
  const isCommitted = committed !== undefined;
  const chosen = indexesOf(committed ?? selected);
  const explained = !isCommitted ? [] : chooseAll ? [...answers.keys()] : answersToExplain(answers, chosen[0]);
  const wording = localize(language, text);
  const [heading, ...assumptions] = figure ? wording.split('\n') : [wording];
  const options = answers.map(({ text, isRight }, i) => ({
    text: localize(language, text),
    ...(explained.includes(i) && (isRight || chosen.includes(i)) && { isRight }),
  }));
  const explanations = explained.map((i) => {
    const { text = '', why = '', isRight = false } = answers[i] ?? {};
    const applies = chooseAll ? `${messages.assignments.applies(isRight, chosen.includes(i))} ` : '';
    return { text: localize(language, text), isRight, why: applies + localize(language, why) };
  });
  return (
    <div className={styles.text}>
      <MultipleChoice
        labelledBy={id}
        options={options}
        chosen={chosen}
        chooseAll={chooseAll}
        isFinal={isCommitted}
        status={isCommitted && <b>{messages.questions.verdict(isRightChoice(question, committed))}</b>}
        onChoose={(i, toggled) => onSelect(!chooseAll ? i : toggled.length > 0 ? toggled : undefined)}
        onSubmit={() => selected !== undefined && onCommit(selected)}
      >
        <p id={id} className={styles.lines}>
          <span className={styles.name}>{heading}</span>
          {assumptions.map((line) => `\n${line}`)}
        </p>
        {figure && <FigureTable figure={figure} />}
      </MultipleChoice>
      {isCommitted && <AnswerList answers={explanations.filter(({ why }) => why)} />}
    </div>
  );
}
