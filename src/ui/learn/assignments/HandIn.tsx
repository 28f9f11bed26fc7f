/** Handing in: lists what is still open, asks for the student's name, and offers the submission as a file and a link. */

import { Button } from '../../components/Button.tsx';
import { DialogActions } from '../../components/DialogActions.tsx';
import content from '../../components/dialogContent.module.css';
import { useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import { thisCopy } from '../../core/hosting/thisCopy.ts';
import styles from './Assignments.module.css';
import type { AssignmentSession } from './assignmentSession.ts';
import { useAssignmentState } from './currentAssignment.ts';
import { describeItem, describeProgress } from './describeItem.ts';
import { unfinishedItems } from './progress.ts';
import { SubmissionExport } from './SubmissionExport.tsx';

export function HandIn({ session, onBack }: { readonly session: AssignmentSession; readonly onBack: () => void }) {
  const messages = useMessages();
  const texts = messages.assignments;
  const language = useLanguage();
  const { progress, selected } = useAssignmentState(session);
  const { assignment } = session;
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
      <SubmissionExport session={session} instruction={texts.sendToTeacher(thisCopy().linkUrl !== undefined)} />
      <DialogActions>
        <Button onClick={onBack}>{texts.backToTasks}</Button>
      </DialogActions>
    </>
  );
}
