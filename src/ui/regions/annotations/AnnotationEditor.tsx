/** Editor for a caption or question. It appears inline, where the annotation will be shown, so that the stage stays visible. */

import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { MAX_ANSWERS, type Mark } from '../../../workers/index.ts';
import { Button, CloseButton } from '../../components/Button.tsx';
import controls from '../../components/controls.module.css';
import { answerLetter } from '../../components/question/answerLetters.ts';
import { useAnnouncedElement } from '../../core/announcer/useAnnouncement.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import { useLanguage, usePageState, useRun, useRunState, useTimedFrame } from '../../core/hooks.ts';
import { useKeptState } from '../../core/keptState.ts';
import {
  type AnnotationDraft,
  annotationFromDraft,
  type DraftAnswer,
  type DraftError,
  draftOf,
  isBilingual,
  withAnswer,
} from '../../core/run/annotationDraft.ts';
import { indexOfAnnotation, shownTime } from '../../core/run/annotationNavigation.ts';
import { subjectOf } from '../../core/views/subject.ts';
import { useTextForm } from '../../core/views/textForm.ts';
import styles from './AnnotationEditor.module.css';
import { withAnnotation } from './annotationHelpers.ts';
import { BilingualField } from './BilingualField.tsx';

export function AnnotationEditor({ mark }: { readonly mark: Mark | 'new' }) {
  const messages = useMessages().annotations;
  const announceNote = useAnnouncedElement('changed');
  const language = useLanguage();
  const { actions, arrangement, pageState } = useApp();
  const run = useRun();
  const form = useTextForm();
  const marks = useRunState((state) => state.annotations.marks);
  const before = marks[indexOfAnnotation(marks, mark)];
  const [initial] = useState(() => draftOf(mark, language));
  const draft = usePageState((page) => page.annotationDraft) ?? initial;
  const [showsBothLanguages, setShowsBothLanguages] = useKeptState('noteEditor.showsBothLanguages', isBilingual(draft));
  const view = mark === 'new' ? undefined : mark.show;
  const openedStore = subjectOf({ show: view })?.region === 'store';
  const [opensStore, setOpensStore] = useKeptState(
    'noteEditor.opensStore',
    mark === 'new' ? arrangement.getState().view === 'store' : openedStore,
  );
  const [error, setError] = useKeptState<DraftError | undefined>('noteEditor.error', undefined);
  const now = useTimedFrame(() => shownTime(run));
  const [chosen, setChosen] = useKeptState('noteEditor.time', mark === 'new' ? undefined : mark.at);
  // A new annotation follows the playhead.
  const at = chosen ?? now;
  const first = useRef<HTMLTextAreaElement>(null);
  useEffect(() => {
    first.current?.focus();
    first.current?.setSelectionRange(first.current.value.length, first.current.value.length);
  }, []);

  const change = (next: AnnotationDraft) => {
    pageState.setState({ annotationDraft: next });
    setError(undefined);
  };
  const close = () => pageState.getState().setEditedAnnotation(undefined);
  const save = () => {
    const written = annotationFromDraft(draft, at);
    if (typeof written === 'string') return setError(written);
    const show = opensStore === openedStore ? view : opensStore ? ({ view: 'store' } as const) : undefined;
    const kept = before?.type === written.type ? before : { of: before?.of, draw: before?.draw };
    actions.setAnnotations(
      ['annotation', before === undefined ? 'saved' : 'changed', at],
      withAnnotation(marks, { ...kept, ...written, show }, before),
    );
    close();
  };
  const remove = () => {
    actions.setAnnotations(
      ['annotation', 'removed', at],
      marks.filter((other) => other !== before),
    );
    close();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const saves = event.key === 'Enter' && !event.shiftKey && isTextField(event.target);
    if (!saves && event.key !== 'Escape') return;
    event.preventDefault();
    if (saves) save();
    else close();
  };
  const isQuestion = draft.answers.length > 0;
  const errorText = error === 'text' ? messages.needsText : messages.needsAnswers;
  return (
    <section
      className={styles.writer}
      data-region="writer"
      data-form={form}
      aria-label={messages.editorTitle(formatClock(at))}
      onKeyDown={onKeyDown}
    >
      <BilingualField
        isMultiline
        textareaRef={first}
        label={isQuestion ? messages.questionLabel : messages.noteLabel}
        value={draft.text}
        showsBothLanguages={showsBothLanguages}
        onChange={(text) => change({ ...draft, text })}
      />
      {isQuestion && <AnswerFields draft={draft} showsBothLanguages={showsBothLanguages} onChange={change} />}
      <p className={styles.choices}>
        <Checkbox isOn={isQuestion} onChange={(on) => change(on ? withAnswer(withAnswer(draft)) : { ...draft, answers: [] })}>
          {messages.isQuestion}
        </Checkbox>
        <Checkbox isOn={showsBothLanguages} onChange={setShowsBothLanguages}>
          {messages.bilingual}
        </Checkbox>
        <Checkbox isOn={opensStore} onChange={setOpensStore}>
          {messages.opensStore}
        </Checkbox>
        {isQuestion && draft.answers.length < MAX_ANSWERS && (
          <Button onClick={() => change(withAnswer(draft))}>{messages.add}</Button>
        )}
      </p>
      <footer className={controls.actions}>
        <span className={styles.note} ref={announceNote}>
          {error === undefined ? messages.editorTitle(formatClock(at)) : errorText}
        </span>
        {at !== now && <Button onClick={() => setChosen(now)}>{messages.moveHere(formatClock(now))}</Button>}
        {before !== undefined && <Button onClick={remove}>{messages.remove}</Button>}
        <Button onClick={close}>{messages.cancel}</Button>
        <Button kind="primary" onClick={save}>
          {messages.save}
        </Button>
      </footer>
    </section>
  );
}

interface AnswerFieldsProps {
  readonly draft: AnnotationDraft;
  readonly showsBothLanguages: boolean;
  readonly onChange: (draft: AnnotationDraft) => void;
}

export function AnswerFields({ draft, showsBothLanguages, onChange }: AnswerFieldsProps) {
  const messages = useMessages().annotations;
  const { answers } = draft;
  const change = (id: number, changes: Partial<DraftAnswer>) =>
    onChange({ ...draft, answers: answers.map((answer) => (answer.id === id ? { ...answer, ...changes } : answer)) });
  return (
    <ol className={styles.answers}>
      {answers.map(({ id, text, isRight, why }, i) => {
        const letter = answerLetter(i);
        return (
          <li key={id} className={styles.answer}>
            <input
              type="checkbox"
              aria-label={messages.isRight(letter)}
              title={messages.isRight(letter)}
              checked={isRight}
              onChange={(event) => change(id, { isRight: event.currentTarget.checked })}
            />
            <BilingualField
              label={messages.answer(letter)}
              value={text}
              showsBothLanguages={showsBothLanguages}
              onChange={(value) => change(id, { text: value })}
            />
            <BilingualField
              label={messages.explanation(letter)}
              value={why}
              showsBothLanguages={showsBothLanguages}
              onChange={(value) => change(id, { why: value })}
            />
            <CloseButton
              label={messages.removeAnswer(letter)}
              onClick={() => onChange({ ...draft, answers: answers.filter((answer) => answer.id !== id) })}
            />
          </li>
        );
      })}
    </ol>
  );
}

interface CheckboxProps {
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
  readonly children: string;
}

function Checkbox({ isOn, onChange, children }: CheckboxProps) {
  return (
    <label className={styles.choice}>
      <input type="checkbox" checked={isOn} onChange={(event) => onChange(event.currentTarget.checked)} />
      {children}
    </label>
  );
}

function isTextField(target: EventTarget): boolean {
  return target instanceof HTMLTextAreaElement || (target instanceof HTMLInputElement && target.type === 'text');
}
