/** The teacher's dialog: the assignments in this browser, the form for a new one, and the link and file of one that is made. */

import { useState } from 'react';
import type { Assignment } from '../../../assignments/index.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogActions } from '../../components/DialogActions.tsx';
import content from '../../components/dialogContent.module.css';
import { SingleFileOffer } from '../../components/SingleFileOffer.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { thisCopy } from '../../core/hosting/thisCopy.ts';
import { safeFileName } from '../../persistence/importExport/runFile.ts';
import { hasEarlierVersion, storeAssignment } from '../../persistence/storedAssignments.ts';
import { useMayEvict } from '../../persistence/useMayEvict.ts';
import { AssignmentForm } from './AssignmentForm.tsx';
import styles from './Assignments.module.css';
import { openAssignment } from './currentAssignment.ts';
import { DocumentExport } from './DocumentExport.tsx';
import { StoredAssignmentList } from './StoredAssignmentList.tsx';

export function AssignmentsDialog() {
  const app = useApp();
  const texts = useMessages().assignments;
  const [created, setCreated] = useState<{ readonly assignment: Assignment; readonly isStored: boolean }>();
  const mayEvict = useMayEvict(created?.isStored === true);
  const close = () => app.overlay.getState().close('assignments');
  const show = (assignment: Assignment) => setCreated({ assignment, isStored: storeAssignment(assignment, true) });
  const grade = (assignment: Assignment) => {
    close();
    import('./grading/openGrading.ts')
      .then(({ openGrading }) => openGrading(app, { assignment }))
      .catch(app.actions.reportChunkError);
  };
  const title = created === undefined ? texts.assignments : created.assignment.title || texts.assignment;
  return (
    // The key reopens the dialog for the other view, which moves the focus and the scroll position to its start.
    <Dialog key={String(created === undefined)} title={title} size="page" onClose={close}>
      <div className={styles.content}>
        {created === undefined ? (
          <>
            <p className={content.intro}>{texts.intro}</p>
            <StoredAssignmentList teacher={{ onShow: show, onGrade: grade }} />
            <AssignmentForm onCreate={show} />
          </>
        ) : (
          <>
            {hasEarlierVersion(created.assignment) && <p className={styles.warning}>{texts.isNew}</p>}
            <SingleFileOffer name={safeFileName(title) || 'homework'} assignment={created.assignment} />
            <p className={content.intro}>{texts.sendToStudents(thisCopy().linkUrl !== undefined)}</p>
            <DocumentExport content={created.assignment} />
            <p className={created.isStored ? content.intro : styles.warning}>
              {created.isStored ? texts.keepFile : texts.mustKeepFile}
              {created.isStored && mayEvict && texts.mayEvictAssignment}
            </p>
            <p className={content.intro}>{texts.answersInLink}</p>
            <DialogActions>
              <Button kind="quiet" onClick={() => setCreated(undefined)}>
                {texts.back}
              </Button>
              <Button onClick={() => void openAssignment(app, created.assignment)}>{texts.tryAsStudent}</Button>
              <Button onClick={() => grade(created.assignment)}>{texts.gradeSubmissions}</Button>
            </DialogActions>
          </>
        )}
      </div>
    </Dialog>
  );
}
