/** One exercise: what is given, the options, and after the first answer the verdict with its explanation. */

import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { indexesOf } from '../../../assignments/index.ts';
import { describeExercise, describeMistakes, describeOptions } from '../../../i18n/index.ts';
import { type Choice, type Exercise, isChooseAll, isRightAnswer, mistakesOf } from '../../../practice/index.ts';
import { scrollDialogToStart } from '../../components/Dialog.tsx';
import { DialogActions } from '../../components/DialogActions.tsx';
import { GlossaryText } from '../../components/glossary/GlossaryText.tsx';
import { MultipleChoice } from '../../components/question/MultipleChoice.tsx';
import { announce } from '../../core/announcer/announcer.ts';
import { useMessages } from '../../core/appContext.tsx';
import { isFocusFree } from '../../core/focus/focusRecovery.ts';
import { useKeptState } from '../../core/keptState.ts';
import styles from './ExerciseCard.module.css';
import { Explanation } from './Explanation.tsx';
import { Given, InlineLog } from './Given.tsx';
import { ValueVerdicts } from './HistoryExercise.tsx';
import { StoreSolution } from './StoreSolution.tsx';

interface ExerciseCardProps {
  readonly exercise: Exercise;
  /** The first answer. While it is undefined, nothing that depends on the right answer is rendered. */
  readonly choice: Choice | undefined;
  readonly onAnswer: (choice: Choice) => void;
  /** Buttons such as Next, shown with the verdict. */
  readonly children?: ReactNode;
}

/**
 * The focus goes to the verdict after an answer, and to the question of a new exercise. Neither is a button, so a second press of
 * Enter does not skip the explanation or answer the next exercise.
 */
export function ExerciseCard(props: ExerciseCardProps) {
  return <Card key={`${props.exercise.kind} ${props.exercise.seed}`} {...props} />;
}

function Card({ exercise, choice, onAnswer, children }: ExerciseCardProps) {
  const messages = useMessages();
  const { question, assumptions } = describeExercise(messages, exercise);
  const id = useId();
  const heading = useRef<HTMLHeadingElement>(null);
  const columns = useRef<HTMLDivElement>(null);
  const verdict = useRef<HTMLDivElement>(null);
  const isAnswered = choice !== undefined;
  const [wasAnswered] = useState(isAnswered);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each exercise has a card of its own
  useEffect(() => {
    // Orca misses a move of the focus from a control that has gone, such as the previous exercise's Next.
    if (isFocusFree()) announce(question);
    // The focus is free if its button is gone, and on Close in a new dialog. Any other control keeps it.
    if (!isFocusFree() && !document.activeElement?.matches('dialog header button')) return;
    if (heading.current !== null) scrollDialogToStart(heading.current);
    heading.current?.focus();
  }, []);
  const hasCharts = 'store' in exercise || exercise.kind === 'history';
  useEffect(() => {
    if (!isAnswered || wasAnswered) return;
    verdict.current?.focus();
    if (!hasCharts) return;
    // A chart has its final height only after it has measured itself.
    const frame = requestAnimationFrame(() => columns.current?.scrollIntoView({ block: 'nearest' }));
    return () => cancelAnimationFrame(frame);
  }, [isAnswered, wasAnswered, hasCharts]);
  /** Tab goes from the question to the options. Shift+Tab then reaches the terms in between. */
  function skipTerms(event: KeyboardEvent): void {
    if (event.key !== 'Tab' || event.shiftKey || event.target !== heading.current) return;
    event.preventDefault();
    columns.current?.querySelector<HTMLElement>('[data-answer]:enabled')?.focus();
  }
  /** Tab goes from the verdict to the dialog's primary button. Shift+Tab then reaches the explanation in between. */
  function skipExplanation(event: KeyboardEvent): void {
    if (event.key !== 'Tab' || event.shiftKey || event.target !== verdict.current) return;
    const next = event.currentTarget.closest('dialog')?.querySelector<HTMLElement>('footer [data-kind="primary"]');
    if (next == null) return;
    event.preventDefault();
    next.focus();
  }
  return (
    <section className={styles.card} aria-labelledby={id} data-exercise={exercise.kind} onKeyDown={skipExplanation}>
      <h3 ref={heading} id={id} className={styles.question} tabIndex={-1} onKeyDown={skipTerms}>
        <GlossaryText>{question}</GlossaryText>
      </h3>
      <p className={styles.assumptions}>
        <GlossaryText>{assumptions}</GlossaryText>
      </p>
      <div
        ref={columns}
        className={styles.columns}
        data-store={'store' in exercise || undefined}
        data-charts={hasCharts || undefined}
      >
        <div className={styles.given}>
          <Given exercise={exercise} isAnswered={isAnswered} />
        </div>
        <div className={styles.answering}>
          <Options exercise={exercise} choice={choice} onAnswer={onAnswer} labelledBy={id} />
          {isAnswered && (
            <>
              <div className={styles.result}>
                <div ref={verdict} className={styles.verdict} tabIndex={-1} data-result>
                  <Verdict exercise={exercise} choice={choice} />
                </div>
                {children && <DialogActions>{children}</DialogActions>}
              </div>
              {!hasCharts && <Explanation exercise={exercise} choice={choice} />}
            </>
          )}
        </div>
        {isAnswered && 'store' in exercise && (
          <div className={styles.given}>
            <StoreSolution exercise={exercise} />
          </div>
        )}
        {isAnswered && exercise.kind === 'history' && <ValueVerdicts history={exercise.question} />}
      </div>
    </section>
  );
}

function Options({ exercise, choice, onAnswer, labelledBy }: ExerciseCardProps & { readonly labelledBy: string }) {
  const [selected, setSelected] = useKeptState<readonly number[]>('exercise.selected', []);
  const chooseAll = isChooseAll(exercise.kind);
  const isAnswered = choice !== undefined;
  const chosen = indexesOf(choice ?? selected);
  const options = describeOptions(useMessages(), exercise).map(({ text, label, log, lines }, i) => {
    const isRight = isAnswered && indexesOf(exercise.answer).includes(i);
    return {
      text,
      picture: lines ? (
        <code className={styles.lines} translate="no">
          {lines.join('\n')}
        </code>
      ) : (
        log && (
          <>
            {label} <InlineLog log={log} />
          </>
        )
      ),
      isRight: isRight || (isAnswered && chosen.includes(i) ? false : undefined),
    };
  });
  return (
    <MultipleChoice
      labelledBy={labelledBy}
      options={options}
      chosen={chosen}
      chooseAll={chooseAll}
      isFinal={isAnswered}
      onChoose={(i, toggled) => (chooseAll ? setSelected(toggled) : onAnswer(i))}
      onSubmit={chooseAll && !isAnswered ? () => onAnswer(selected) : undefined}
    />
  );
}

function Verdict({ exercise, choice }: { readonly exercise: Exercise; readonly choice: Choice }) {
  const messages = useMessages();
  const texts = messages.practice;
  const isRight = isRightAnswer(exercise, choice);
  const options = describeOptions(messages, exercise);
  const textsOf = (each: Choice) => indexesOf(each).map((i) => options[i]?.text ?? '');
  return (
    <>
      <p>
        <b>{messages.questions.verdict(isRight)}</b> {!isRight && texts.rightAnswer(textsOf(exercise.answer))}{' '}
        {!isRight && isChooseAll(exercise.kind) && texts.yourAnswer(textsOf(choice))}
      </p>
      {describeMistakes(messages, exercise, mistakesOf(exercise, choice)).map(({ title, text, values }) => (
        <p key={title}>
          <b>{title}</b> {text} <span className={styles.values}>{values}</span>
        </p>
      ))}
    </>
  );
}
