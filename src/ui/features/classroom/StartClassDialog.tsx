/** The dialog that explains classroom mode, asks for the duration, and opens the presenter notes. */
import { useState } from 'react';
import { classWords } from '../../../i18n/index.ts';
import { LESSONS } from '../../../lessons/index.ts';
import { useHouse, useWords } from '../../core/appContext.tsx';
import controls from '../../components/controls.module.css';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogHead } from '../../components/DialogHeader.tsx';
import { useRunState } from '../../core/hooks.ts';
import { openLesson } from '../lessons/openLesson.ts';
import styles from './StartClassDialog.module.css';
import { beginClass } from './classroomController.ts';
import { notesAddress, openNotes } from './notesWindow.ts';
import { MOST_MINUTES, readMinutes } from './classDuration.ts';

/** One school period. */
const DEFAULT_MINUTES = 45;

export function ClassDialog() {
  const messages = classWords(useWords());
  const app = useHouse();
  const [minutes, setMinutes] = useState(String(DEFAULT_MINUTES));
  const [blocked, setBlocked] = useState<string>();
  const hasMarks = useRunState((state) => state.about.marks.length > 0);
  const close = () => app.arrivals.getState().open(undefined);
  const begin = () => {
    if (!hasMarks) void openLesson(app, LESSONS[0]?.id ?? '');
    const name = beginClass(app, readMinutes(minutes) ?? DEFAULT_MINUTES);
    if (openNotes(name)) close();
    else setBlocked(notesAddress(name));
  };
  return (
    <Dialog labelledBy="class-title" size="text" onClose={close}>
      <DialogHead id="class-title" title={messages.title} close={messages.close} onClose={close} />
      <div className={styles.content}>
        <p>{messages.lead}</p>
        <p className={styles.note}>{hasMarks ? messages.wall : messages.marks}</p>
        <label className={styles.minutes}>
          {messages.minutes}
          <input type="number" min={1} max={MOST_MINUTES} value={minutes} onChange={({ target }) => setMinutes(target.value)} />
        </label>
        {blocked === undefined ? (
          <button type="button" className={controls.button} data-kind="primary" onClick={begin}>
            {messages.begin}
          </button>
        ) : (
          <p role="alert">
            {messages.blocked}{' '}
            <a href={blocked} target="_blank" rel="noreferrer" onClick={close}>
              {messages.notes}
            </a>
          </p>
        )}
      </div>
    </Dialog>
  );
}
