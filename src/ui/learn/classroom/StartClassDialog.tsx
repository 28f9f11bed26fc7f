/** The dialog that explains classroom mode, asks for the duration and any of My lessons, and opens the presenter notes. */
import { useState } from 'react';
import { flushSync } from 'react-dom';
import { digestOf, isOwnLessonId } from '../../../base/index.ts';
import { lessonsOf } from '../../../lessons/index.ts';
import { Button } from '../../components/Button.tsx';
import controls from '../../components/controls.module.css';
import { Dialog } from '../../components/Dialog.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useActivity, useLanguage, useRunState } from '../../core/hooks.ts';
import { findLesson } from '../../persistence/storedLessons.ts';
import { openLesson } from '../lessons/openLesson.ts';
import { listStoredLessons } from '../lessons/ownLessons.ts';
import { chosenPath, pathChoice } from '../lessons/storedPath.ts';
import { DEFAULT_MINUTES, MAX_MINUTES, parseMinutes } from './classDuration.ts';
import { beginClass } from './classroomController.ts';
import { notesUrl, openNotes } from './notesWindow.ts';
import styles from './StartClassDialog.module.css';

export function StartClassDialog() {
  const allMessages = useMessages();
  const messages = allMessages.classroom;
  const language = useLanguage();
  const app = useApp();
  const [minutes, setMinutes] = useState(String(DEFAULT_MINUTES));
  const [blocked, setBlocked] = useState<string>();
  const place = useActivity((activity) => (activity.type === 'lesson' ? activity.position : undefined));
  const isOwn = isOwnLessonId(place?.id);
  const stored = place && isOwn ? findLesson(place.id, place.version?.digest) : undefined;
  const hasMarks = useRunState((state) => state.annotations.marks.length > 0);
  const hasContent = isOwn ? stored !== undefined : hasMarks || place !== undefined;
  const [mine] = useState(listStoredLessons);
  const [chosenKey, setChosenKey] = useState('');
  const chosen = mine.find(({ key }) => key === chosenKey)?.lesson;
  const close = () => app.overlay.getState().close('startClass');
  const begin = () => {
    const lesson = chosen ?? stored;
    // The editor's preview is at its cursor, has the author's answers, and may be of a version with errors.
    const isPreview = 'lessonEditor' in app.overlay.getState().opened || (stored && digestOf(stored)) !== place?.version?.digest;
    // A closing editor may open its own lesson, so that has to happen first.
    flushSync(() => app.overlay.getState().close('lessonEditor'));
    if (lesson === undefined) pathChoice.write(pathChoice.read() ?? 'class');
    if (lesson !== undefined && (chosen || isPreview)) void openLesson(app, lesson, { step: 0 });
    else if (!hasContent) void openLesson(app, lessonsOf(chosenPath())[0]?.id ?? '');
    const name = beginClass(app, parseMinutes(minutes) ?? DEFAULT_MINUTES);
    if (openNotes(name)) close();
    else setBlocked(notesUrl(name));
  };
  return (
    <Dialog title={messages.title} size="text" onClose={close}>
      <div className={styles.content}>
        <p>{messages.intro}</p>
        <p className={styles.note}>{hasContent || chosen ? messages.projectorNote : messages.annotationsNote}</p>
        {mine.length > 0 && (
          <label className={styles.minutes}>
            {messages.content}
            <select className={controls.field} value={chosenKey} onChange={({ target }) => setChosenKey(target.value)}>
              <option value="">{hasContent ? messages.openContent : messages.builtIn}</option>
              <optgroup label={allMessages.catalog.mine.title}>
                {mine.map((row) => (
                  <option key={row.key} value={row.key}>
                    {row.lesson.title[language]} · {allMessages.catalog.mine.kinds[row.kind]}
                  </option>
                ))}
              </optgroup>
            </select>
          </label>
        )}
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
