/** The student's name, which all tabs share. It is read-only once exercises have been drawn from it. */
import { useId } from 'react';
import { MAX_NAME_LENGTH } from '../../../assignments/index.ts';
import controls from '../../components/controls.module.css';
import { useMessages } from '../../core/appContext.tsx';
import styles from './Assignments.module.css';
import type { AssignmentSession } from './assignmentSession.ts';
import { useAssignmentState } from './currentAssignment.ts';

interface NameFieldProps {
  readonly session: AssignmentSession;
  /** DOM id of a text that says what the name is needed for. */
  readonly instructionId?: string;
}

export function NameField({ session, instructionId = '' }: NameFieldProps) {
  const texts = useMessages().assignments;
  const { name, isNameFixed } = useAssignmentState(session).progress;
  const id = useId();
  return (
    <div className={styles.field}>
      <label htmlFor={id}>{texts.name}</label>
      <input
        id={id}
        className={controls.field}
        autoComplete="name"
        maxLength={MAX_NAME_LENGTH}
        required
        pattern=".*\S.*"
        readOnly={isNameFixed}
        aria-describedby={`${id}-note ${instructionId}`}
        value={name}
        onChange={(event) => session.setName(event.currentTarget.value)}
      />
      {isNameFixed && (
        <span id={`${id}-note`} className={styles.note}>
          {texts.fixedName}
        </span>
      )}
    </div>
  );
}
