/** Handing in: lists what is still open, asks for the student's name, and offers the submission as a file and a link. */
import { useMemo } from 'react';
import { assignmentMessages } from '../../../i18n/index.ts';
import { Button } from '../../components/Button.tsx';
import content from '../../components/dialogContent.module.css';
import { useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import { thisCopy } from '../../core/thisCopy.ts';
import styles from './Assignments.module.css';
import type { AssignmentSession } from './assignmentSession.ts';
import { useAssignmentState } from './currentAssignment.ts';
import { DocumentExport } from './DocumentExport.tsx';
import { describeItem, describeProgress } from './describeItem.ts';
import { NameField } from './NameField.tsx';
import { submissionOf, unfinishedItems } from './progress.ts';

export function HandIn({ session, onBack }: { readonly session: AssignmentSession; readonly onBack: () => void }) {
  const messages = useMessages();
  const texts = assignmentMessages(messages);
  const language = useLanguage();
  const { progress, selected } = useAssignmentState(session);
  const { assignment, digest } = session;
  const submission = useMemo(() => submissionOf(digest, assignment.title, progress), [digest, assignment, progress]);
  const unfinished = unfinishedItems(assignment, progress);
  return (
    <>
      <p className={content.intro}>{unfinished.length === 0 ? texts.allDone : texts.stillOpen}</p>
      {unfinished.length > 0 && (
        <ol className={styles.unfinished} aria-label={texts.stillOpen}>
          {assignment.items.map(
            (item, i) =>
              unfinished.includes(i) && (
                // biome-ignore lint/suspicious/noArrayIndexKey: an assignment's items never change
                <li key={i} value={i + 1}>
                  {describeItem(messages, item, language)}{' '}
                  {selected[i] === undefined ? (
                    <span className={styles.note}>{describeProgress(texts, item, progress.items[i] ?? { answers: [] })}</span>
                  ) : (
                    <b>{texts.notCommitted}</b>
                  )}
                </li>
              ),
          )}
        </ol>
      )}
      <NameField session={session} />
      <p className={content.intro}>
        {submission.name === '' ? texts.needsName : texts.sendToTeacher(thisCopy().linkUrl !== undefined)}
      </p>
      {submission.name !== '' && <DocumentExport content={submission} />}
      <footer className={styles.foot}>
        <span />
        <Button onClick={onBack}>{texts.backToTasks}</Button>
      </footer>
    </>
  );
}
