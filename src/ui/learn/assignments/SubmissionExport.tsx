/** Asks for the student's name, and offers the work so far as a submission. */
import { useId, useMemo } from 'react';
import { submissionWithStandIns } from '../../../assignments/index.ts';
import content from '../../components/dialogContent.module.css';
import { useMessages } from '../../core/appContext.tsx';
import type { AssignmentSession } from './assignmentSession.ts';
import { useAssignmentState } from './currentAssignment.ts';
import { DocumentExport } from './DocumentExport.tsx';
import { NameField } from './NameField.tsx';
import { submissionOf } from './progress.ts';

export function SubmissionExport({ session, instruction }: { readonly session: AssignmentSession; readonly instruction: string }) {
  const texts = useMessages().assignments;
  const { progress } = useAssignmentState(session);
  const instructionId = useId();
  const submission = useMemo(() => {
    const { assignment, digest } = session;
    return submissionWithStandIns(assignment, submissionOf(digest, assignment.title, progress));
  }, [session, progress]);
  return (
    <>
      <NameField session={session} instructionId={instructionId} />
      <p id={instructionId} className={content.intro}>
        {submission.name === '' ? texts.needsName : instruction}
      </p>
      {submission.name !== '' && <DocumentExport content={submission} />}
    </>
  );
}
