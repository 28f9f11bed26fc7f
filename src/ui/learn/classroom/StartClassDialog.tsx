/** The dialog that explains classroom mode, asks for the duration, and opens the presenter notes. */
import { useState } from 'react';
import { isOwnLessonId } from '../../../base/index.ts';
import { lessonsOf } from '../../../lessons/index.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useActivity, useRunState } from '../../core/hooks.ts';
import { openLesson } from '../lessons/openLesson.ts';
import { chosenPath, pathChoice } from '../lessons/storedPath.ts';
import { MAX_MINUTES, parseMinutes } from './classDuration.ts';
import { beginClass } from './classroomController.ts';
import { notesUrl, openNotes } from './notesWindow.ts';
import styles from './StartClassDialog.module.css';

/** One school period. */
const DEFAULT_MINUTES = 45;

export function StartClassDialog() {
  const messages = useMessages().classroom;
  const app = useApp();
  const [minutes, setMinutes] = useState(String(DEFAULT_MINUTES));
  const [blocked, setBlocked] = useState<string>();
  const lessonId = useActivity((activity) => (activity.type === 'lesson' ? activity.position?.id : undefined));
  const hasContent = useRunState((state) => state.annotations.marks.length > 0) || lessonId !== undefined;
  const close = () => app.overlay.getState().close('startClass');
  const begin = () => {
    pathChoice.write(pathChoice.read() ?? 'class');
    if (!hasContent) void openLesson(app, lessonsOf(chosenPath())[0]?.id ?? '');
    // The editor's preview is at its cursor, and has the author's answers.
    else if ('lessonEditor' in app.overlay.getState().opened && isOwnLessonId(lessonId))
      void openLesson(app, lessonId, { step: 0 });
    const name = beginClass(app, parseMinutes(minutes) ?? DEFAULT_MINUTES);
    if (openNotes(name)) close();
    else setBlocked(notesUrl(name));
  };
  return (
    <Dialog title={messages.title} size="text" onClose={close}>
      <div className={styles.content}>
        <p>{messages.intro}</p>
        <p className={styles.note}>{hasContent ? messages.projectorNote : messages.annotationsNote}</p>
        <label className={styles.minutes}>
          {messages.minutes}
          <input type="number" min={1} max={MAX_MINUTES} value={minutes} onChange={({ target }) => setMinutes(target.value)} />
        </label>
        {blocked === undefined ? (
          <Button kind="primary" onClick={begin}>
            {messages.openNotes}
          </Button>
        ) : (
          <p role="alert">
            {messages.popupBlocked}{' '}
            <a href={blocked} target="_blank" rel="noreferrer" onClick={close}>
              {messages.notes}
            </a>
          </p>
        )}
      </div>
    </Dialog>
  );
}
