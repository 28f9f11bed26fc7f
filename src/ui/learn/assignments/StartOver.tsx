/** The confirmation before a student's name and work are discarded. It offers the submission so far. */

import { Button } from '../../components/Button.tsx';
import { DialogActions } from '../../components/DialogActions.tsx';
import { useMessages } from '../../core/appContext.tsx';
import styles from './Assignments.module.css';
import type { AssignmentSession } from './assignmentSession.ts';
import { SubmissionExport } from './SubmissionExport.tsx';

export function StartOver({ session, onBack }: { readonly session: AssignmentSession; readonly onBack: () => void }) {
  const texts = useMessages().assignments;
  const confirm = () => {
    session.startOver();
    onBack();
  };
  return (
    <>
      <p className={styles.warning}>{texts.startOverWarning}</p>
      <SubmissionExport session={session} instruction={texts.keepSubmission} />
      <DialogActions>
        <Button onClick={confirm}>{texts.confirmStartOver}</Button>
        {/* Keeps this button away from where a double click on Start over would land. */}
        <span />
        <Button onClick={onBack}>{texts.backToTasks}</Button>
      </DialogActions>
    </>
  );
}
