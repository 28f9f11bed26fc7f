/**
 * The sections of the assignment form: lessons and drills, the teacher's own challenges and questions, questions about figures, and
 * exercises.
 */

import { type ReactNode, useMemo, useState } from 'react';
import { formatItemTitle } from '../../../i18n/index.ts';
import { challengeOf, DRILLS, INTRO_ID, LESSONS, type LessonSummary } from '../../../lessons/index.ts';
import { EXERCISE_KINDS } from '../../../practice/index.ts';
import { MAX_ANSWERS } from '../../../workers/index.ts';
import { Button, CloseButton } from '../../components/Button.tsx';
import controls from '../../components/controls.module.css';
import { KeptDetails } from '../../components/KeptDetails.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useLanguage, useRun, useRunState, useRuns } from '../../core/hooks.ts';
import { draftOf, isBilingual, withAnswer } from '../../core/run/annotationDraft.ts';
import { FigureTable } from '../../features/logEditor/FigureTable.tsx';
import type { AssignmentDraft, DraftQuestion, PickType } from '../../persistence/storedDraft.ts';
import { ownLessons } from '../../persistence/storedLessons.ts';
import { AnswerFields } from '../../regions/annotations/AnnotationEditor.tsx';
import { localize, plainText } from '../../regions/annotations/annotationHelpers.ts';
import { BilingualField } from '../../regions/annotations/BilingualField.tsx';
import styles from './Assignments.module.css';
import { estimateMinutes, itemsIn, ownChallengeOf, sortedOwnLessons } from './assignmentDraft.ts';

type LessonRow = Omit<LessonSummary, 'chapter'> & { readonly hasChallenge: boolean };

interface SectionProps {
  readonly draft: AssignmentDraft;
  readonly onChange: (part: Partial<AssignmentDraft>) => void;
}

/** @param count how many of its tasks or kinds are in the draft; it starts open if there are any */
function Section({ name, count, children }: { readonly name: string; readonly count: number; readonly children: ReactNode }) {
  const texts = useMessages().assignments;
  return (
    <KeptDetails stateName={`draftSection.isOpen ${name}`} className={styles.section} open={count > 0}>
      <summary>
        {name} <span className={styles.note}>{count > 0 && texts.chosenCount(count)}</span>
      </summary>
      {children}
    </KeptDetails>
  );
}

export function LessonsAndDrills({ draft: { picks }, onChange }: SectionProps) {
  const messages = useMessages();
  const texts = messages.assignments;
  const duration = messages.catalog.minutes;
  const language = useLanguage();
  const checkbox = (type: PickType, id: string, label: ReactNode, name?: string) => {
    const others = picks[type].filter((other) => other !== id);
    return (
      <label className={styles.choice}>
        <input
          type="checkbox"
          aria-label={name}
          data-pick={`${type} ${id}`}
          checked={picks[type].includes(id)}
          onChange={(event) => onChange({ picks: { ...picks, [type]: event.currentTarget.checked ? [...others, id] : others } })}
        />
        <span>{label}</span>
      </label>
    );
  };
  const withMinutes = (title: string, minutes: number) => (
    <>
      {title} <span className={styles.note}>{duration(minutes)}</span>
    </>
  );
  const countPicks = (rows: readonly LessonRow[]) =>
    rows.filter(({ id }) => picks.lesson.includes(id)).length +
    rows.filter(({ id, hasChallenge }) => hasChallenge && picks.challenge.includes(id)).length;
  const lessonRow = ({ id, title, minutes, hasChallenge }: LessonRow) => (
    <div key={id} className={styles.pick}>
      {checkbox('lesson', id, withMinutes(title[language], minutes))}
      {hasChallenge && checkbox('challenge', id, texts.challenge, texts.types.challenge + title[language])}
    </div>
  );
  const builtIn = LESSONS.map((lesson) => ({ ...lesson, hasChallenge: lesson.id !== INTRO_ID }));
  const own = sortedOwnLessons().map((lesson) => ({
    ...lesson,
    minutes: estimateMinutes(lesson),
    hasChallenge: lesson.challenge !== undefined,
  }));
  return (
    <>
      <Section name={texts.lessons} count={countPicks(builtIn)}>
        {builtIn.map(lessonRow)}
      </Section>
      {own.length > 0 && (
        <Section name={texts.ownLessons} count={countPicks(own)}>
          {own.map(lessonRow)}
          {!ownLessons.isStored() && <p className={styles.warning}>{texts.ownLessonsNotStored}</p>}
        </Section>
      )}
      <Section name={texts.drills} count={picks.drill.length}>
        {DRILLS.map(({ id, title, minutes }) => (
          <div key={id}>{checkbox('drill', id, withMinutes(title[language], minutes))}</div>
        ))}
      </Section>
    </>
  );
}

export function OwnChallenges({ draft: { challenges }, onChange }: SectionProps) {
  const texts = useMessages().assignments;
  const language = useLanguage();
  const { scenario } = useRun();
  const annotations = useRunState((state) => state.annotations);
  const current = useMemo(() => {
    const challenge = challengeOf({ ...annotations, scenario });
    return challenge && ownChallengeOf(challenge, annotations.title);
  }, [annotations, scenario]);
  // A challenge that is unchecked stays listed, so that it can be checked again.
  const [listed] = useState(challenges);
  const all = [...new Map([...listed, ...challenges, ...(current ? [current] : [])].map((each) => [each.file, each])).values()];
  const isChosen = (file: string) => challenges.some((each) => each.file === file);
  return (
    <Section name={texts.ownChallenges} count={challenges.length}>
      {all.map(({ text, file }) => (
        <label key={file} className={styles.choice}>
          <input
            type="checkbox"
            checked={isChosen(file)}
            onChange={() => onChange({ challenges: all.filter((each) => isChosen(each.file) !== (each.file === file)) })}
          />
          <span>
            {text[language]} <span className={styles.note}>{file === current?.file && texts.ofCurrentRun}</span>
          </span>
        </label>
      ))}
      {current === undefined && <p className={styles.note}>{texts.noOwnChallenge}</p>}
    </Section>
  );
}

export function OwnQuestions({ draft: { questions }, onChange }: SectionProps) {
  const messages = useMessages();
  const texts = messages.assignments;
  const labels = messages.annotations;
  const language = useLanguage();
  // Text in the other language must stay visible, also after the page's language has changed.
  const [showsBothLanguages, setShowsBothLanguages] = useState(() =>
    questions.some((question) => isBilingual(question) || question.text[language === 'en' ? 'zh' : 'en'] !== ''),
  );
  const add = () => onChange({ questions: [...questions, withAnswer(withAnswer(draftOf('new', language)))] });
  return (
    <Section name={texts.ownQuestions} count={questions.length}>
      {questions.map((question, i) => {
        const change = (part: Partial<DraftQuestion>) => onChange({ questions: questions.with(i, { ...question, ...part }) });
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: the fields are controlled, and hold no state of their own
          <fieldset key={i} className={styles.draftQuestion} aria-label={texts.question(i + 1)}>
            <div className={styles.actions}>
              <BilingualField
                label={texts.question(i + 1)}
                value={question.text}
                isMultiline
                showsBothLanguages={showsBothLanguages}
                onChange={(text) => change({ text })}
              />
              <CloseButton
                label={texts.remove(texts.question(i + 1))}
                onClick={() => onChange({ questions: questions.toSpliced(i, 1) })}
              />
            </div>
            <AnswerFields draft={question} showsBothLanguages={showsBothLanguages} onChange={change} />
            <p className={styles.actions}>
              {question.answers.length < MAX_ANSWERS && <Button onClick={() => change(withAnswer(question))}>{labels.add}</Button>}
              <label className={styles.choice}>
                <input
                  type="checkbox"
                  checked={question.chooseAll === true}
                  onChange={(event) => change({ chooseAll: event.currentTarget.checked })}
                />
                {messages.questions.chooseAll}
              </label>
              <span className={styles.note}>{question.chooseAll ? texts.checkAllRight : texts.checkRight}</span>
            </p>
          </fieldset>
        );
      })}
      <p className={styles.actions}>
        <Button onClick={add}>{texts.addQuestion}</Button>
        {questions.length > 0 && (
          <label className={styles.choice}>
            <input
              type="checkbox"
              checked={showsBothLanguages}
              onChange={(event) => setShowsBothLanguages(event.currentTarget.checked)}
            />
            {labels.bilingual}
          </label>
        )}
      </p>
    </Section>
  );
}

export function FigureQuestions({ draft: { figureQuestions }, onChange }: SectionProps) {
  const { overlay } = useApp();
  const isInAssignment = useRuns((runs) => runs.isInAssignment);
  const messages = useMessages();
  const texts = messages.assignments;
  const language = useLanguage();
  const questions = useMemo(
    () => figureQuestions.flatMap((file) => itemsIn(file).flatMap((item) => (item.type === 'question' ? { file, item } : []))),
    [figureQuestions],
  );
  return (
    <Section name={texts.figureQuestions} count={figureQuestions.length}>
      {questions.length > 1 && <p className={styles.note}>{texts.figureHint}</p>}
      {questions.map(({ file, item }) => (
        <div key={file} className={styles.task}>
          <div className={styles.text}>
            <p className={styles.lines}>{plainText(language, item.text)}</p>
            {item.figure && <FigureTable figure={item.figure} />}
            <p className={styles.note}>
              {texts.rightAnswers(item.answers.filter(({ isRight }) => isRight).map(({ text }) => localize(language, text)))}
            </p>
          </div>
          <CloseButton
            label={texts.remove(formatItemTitle(messages, item, language))}
            onClick={() => onChange({ figureQuestions: figureQuestions.filter((other) => other !== file) })}
          />
        </div>
      ))}
      <p className={styles.note}>{texts.howToAddFigure}</p>
      {!isInAssignment && <Button onClick={() => overlay.getState().open('logEditor')}>{texts.openLogEditor}</Button>}
    </Section>
  );
}

export function Exercises({ draft: { exerciseKinds, exerciseCount }, onChange }: SectionProps) {
  const messages = useMessages();
  const texts = messages.assignments;
  return (
    <Section name={texts.exercises} count={exerciseKinds.length}>
      <p className={styles.note}>{texts.exercisesNote}</p>
      {EXERCISE_KINDS.map((kind) => (
        <label key={kind} className={styles.choice}>
          <input
            type="checkbox"
            checked={exerciseKinds.includes(kind)}
            onChange={() =>
              onChange({ exerciseKinds: EXERCISE_KINDS.filter((each) => exerciseKinds.includes(each) !== (each === kind)) })
            }
          />
          {messages.practice.kinds[kind]}
        </label>
      ))}
      <label className={styles.choice}>
        {texts.exerciseCount}
        <input
          className={controls.field}
          inputMode="numeric"
          size={3}
          value={exerciseCount}
          onChange={(event) => onChange({ exerciseCount: event.currentTarget.value })}
        />
      </label>
    </Section>
  );
}
