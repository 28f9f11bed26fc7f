/** The form for a new assignment. Every change is saved as the draft, and the form follows changes in other tabs. */

import { type ReactNode, useEffect, useState } from 'react';
import { type Assignment, MAX_EXERCISES, MAX_ITEMS } from '../../../assignments/index.ts';
import { LANGUAGES } from '../../../i18n/index.ts';
import { MAX_TITLE_LENGTH } from '../../../workers/index.ts';
import { Button } from '../../components/Button.tsx';
import { ChunkError } from '../../components/ChunkError.tsx';
import controls from '../../components/controls.module.css';
import { DialogActions } from '../../components/DialogActions.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { thisCopy } from '../../core/hosting/thisCopy.ts';
import { type AssignmentDraft, draftRecord, EMPTY_DRAFT, loadDraft, saveDraft } from '../../persistence/storedDraft.ts';
import styles from './Assignments.module.css';
import { buildAssignment, practiceFromDraft, questionFromDraft, sizeOf } from './assignmentDraft.ts';
import { Exercises, FigureQuestions, LessonsAndDrills, OwnChallenges, OwnQuestions } from './DraftSections.tsx';

export function AssignmentForm({ onCreate }: { readonly onCreate: (assignment: Assignment) => void }) {
  const texts = useMessages().assignments;
  const [draft, setDraft] = useState(loadDraft);
  const [cleared, setCleared] = useState<AssignmentDraft>();
  const [error, setError] = useState<ReactNode>();
  const { count, minutes } = sizeOf(draft);

  useEffect(
    () =>
      draftRecord.subscribe(() => {
        setDraft(loadDraft());
        setCleared(undefined); // Undo would overwrite the other tab's change
      }),
    [],
  );

  function change(part: Partial<AssignmentDraft>): void {
    saveDraft(part);
    setDraft(loadDraft());
    setError(undefined);
    setCleared(part === EMPTY_DRAFT ? draft : undefined);
  }

  function create(): void {
    const invalid = draft.questions.findIndex((question) => questionFromDraft(question) === undefined);
    if (count === 0 || count > MAX_ITEMS) setError(texts.needsTasks(MAX_ITEMS));
    else if (invalid !== -1) setError(texts.invalidQuestion(invalid + 1));
    else if (draft.exerciseKinds.length > 0 && practiceFromDraft(draft) === undefined)
      setError(texts.invalidCount(draft.exerciseKinds.length, MAX_EXERCISES));
    else if (draft.title.trim() === '') setError(texts.needsTitle);
    else buildAssignment(draft).then(onCreate, () => setError(<ChunkError />));
  }

  return (
    <>
      <h3 className={styles.heading}>{texts.newAssignment}</h3>
      {!draftRecord.isStored() && (
        <p className={styles.warning} role="alert">
          {texts.draftNotStored}
        </p>
      )}
      <div className={styles.fields}>
        <label className={styles.field}>
          {texts.title}
          <input
            className={controls.field}
            maxLength={MAX_TITLE_LENGTH}
            value={draft.title}
            onChange={(event) => change({ title: event.currentTarget.value })}
          />
        </label>
        <label className={styles.field} title={texts.languageNote}>
          {texts.language}
          <select
            value={draft.language}
            onChange={({ currentTarget: { value } }) =>
              change({ language: LANGUAGES.find(({ language }) => language === value)?.language ?? 'both' })
            }
          >
            <option value="both">{texts.bothLanguages}</option>
            {LANGUAGES.map(({ language, name }) => (
              <option key={language} value={language}>
                {name}
              </option>
            ))}
          </select>
        </label>
      </div>
      <LessonsAndDrills draft={draft} onChange={change} />
      <OwnChallenges draft={draft} onChange={change} />
      <OwnQuestions draft={draft} onChange={change} />
      <FigureQuestions draft={draft} onChange={change} />
      <Exercises draft={draft} onChange={change} />
      <p className={styles.note}>{texts.startOverNote}</p>
      <DialogActions>
        <span role="status">{error === undefined ? texts.size(count, minutes) : <b>{error}</b>}</span>
        {(cleared !== undefined || draft !== EMPTY_DRAFT) && (
          <Button kind="quiet" onClick={() => change(cleared ?? EMPTY_DRAFT)}>
            {cleared === undefined ? texts.clear : texts.undoClear}
          </Button>
        )}
        <Button kind="primary" onClick={create}>
          {thisCopy().linkUrl === undefined ? texts.createFile : texts.create}
        </Button>
      </DialogActions>
    </>
  );
}
