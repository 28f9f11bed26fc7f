/** Lists the assignments that were made or opened in this browser. */
import { useState } from 'react';
import type { Assignment } from '../../../assignments/index.ts';
import { Button } from '../../components/Button.tsx';
import { Icon } from '../../components/Icon.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import { thisCopy } from '../../core/hosting/thisCopy.ts';
import { loadAssignment, removeAssignment, storedAssignments } from '../../persistence/storedAssignments.ts';
import styles from './Assignments.module.css';
import { openAssignment } from './currentAssignment.ts';

interface TeacherActions {
  /** Shows its link and file. */
  readonly onShow: (assignment: Assignment) => void;
  readonly onGrade: (assignment: Assignment) => void;
}

/** @param teacher omitted: only the assignments that were received */
export function StoredAssignmentList({ teacher }: { readonly teacher?: TeacherActions }) {
  const app = useApp();
  const texts = useMessages().assignments;
  const dates = new Intl.DateTimeFormat(useLanguage(), { dateStyle: 'medium', timeStyle: 'short' });
  const read = () => storedAssignments().filter(({ isOwn }) => teacher !== undefined || !isOwn);
  const [all, setAll] = useState(read);
  const [removed, setRemoved] = useState<string>();
  const [unreadable, setUnreadable] = useState<string>();
  const button = (digest: string, label: string, use: (assignment: Assignment) => unknown) => {
    const onClick = () => {
      const assignment = loadAssignment(digest);
      if (assignment === undefined) setUnreadable(digest);
      else use(assignment);
    };
    return <Button onClick={onClick}>{label}</Button>;
  };
  const remove = (digest: string) => {
    if (removed !== digest) return setRemoved(digest);
    removeAssignment(digest);
    setAll(read());
  };
  if (all.length === 0) return undefined;
  return (
    <ul className={styles.list} aria-label={texts.inThisBrowser}>
      {all.map(({ digest, title, isOwn, storedAt }) => (
        <li key={digest} className={styles.row}>
          <div className={styles.text}>
            <p className={styles.name}>{title || texts.assignment}</p>
            <p className={styles.note} aria-live="polite">
              {digest === unreadable ? texts.unreadable : (isOwn ? texts.createdAt : texts.receivedAt)(dates.format(storedAt))}
            </p>
          </div>
          {isOwn && teacher
            ? button(digest, thisCopy().linkUrl === undefined ? texts.showFile : texts.showLink, teacher.onShow)
            : button(digest, texts.open, (each) => openAssignment(app, each))}
          {isOwn && teacher && button(digest, texts.grade, teacher.onGrade)}
          <Button
            kind={removed === digest ? undefined : 'quiet'}
            data-icon={removed === digest ? undefined : 'only'}
            aria-label={removed === digest ? undefined : texts.remove(title || texts.assignment)}
            onClick={() => remove(digest)}
            onBlur={() => setRemoved(undefined)}
          >
            {removed === digest ? texts.confirmRemove : <Icon name="close" />}
          </Button>
        </li>
      ))}
    </ul>
  );
}
