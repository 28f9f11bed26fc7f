/** The dialog that starts a class with the run's notes, one of My lessons, a path or a built-in lesson. */

import { useState } from 'react';
import { LESSONS, lessonsOf, PATH_IDS, type PathId } from '../../../lessons/index.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogActions } from '../../components/DialogActions.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useActivity, useLanguage, useRunState } from '../../core/hooks.ts';
import { useKeyHints } from '../../core/keyboard/singleKeyShortcuts.ts';
import { FILE_LESSON_ID } from '../../core/stores/activity.ts';
import { findLesson } from '../../persistence/storedLessons.ts';
import { isSameLesson, listStoredLessons } from '../lessons/ownLessons.ts';
import type { PlayedLesson } from '../lessons/player/assignedLesson.ts';
import { chosenPath, pathChoice } from '../lessons/storedPath.ts';
import { beginClass } from './classSession.ts';
import { notesUrl, openNotes } from './notesWindow.ts';
import styles from './StartClassDialog.module.css';

type Choice = Readonly<{ key: string; text: string; lesson?: string | PlayedLesson | undefined; path?: PathId }>;

export function StartClassDialog() {
  const { keysOf } = useKeyHints();
  const { classroom: messages, catalog } = useMessages();
  const language = useLanguage();
  const app = useApp();
  const place = useActivity((activity) => (activity.type === 'lesson' ? activity.position : undefined));
  const noteCount = useRunState(({ annotations }) => (place && place.id !== FILE_LESSON_ID ? 0 : annotations.marks.length));
  const [mine] = useState(listStoredLessons);
  const [chosenKey, setChosenKey] = useState(() => {
    const own = place && findLesson(place.id, place.version?.digest);
    return noteCount > 0 ? 'notes' : (mine.find(({ lesson }) => own && isSameLesson(lesson, own))?.key ?? place?.id);
  });
  const [blocked, setBlocked] = useState<string>();
  const groups: Record<string, readonly Choice[]> = {
    [messages.thisRun]: noteCount > 0 ? [{ key: 'notes', text: messages.runNotes(noteCount) }] : [],
    [catalog.mine.title]: mine.map((row) => ({ ...row, text: `${row.lesson.title[language]} · ${catalog.mine.kinds[row.kind]}` })),
    [messages.paths]: PATH_IDS.map((path) => {
      const lessons = lessonsOf(path);
      return { key: path, path, lesson: lessons[0]?.id, text: messages.path(catalog.paths[path].name, lessons.length) };
    }),
    [catalog.lessons.title]: LESSONS.map((lesson) => {
      return { key: lesson.id, lesson: lesson.id, text: messages.lesson(lesson.title[language], lesson.minutes) };
    }),
  };
  const choices = Object.values(groups).flat();
  const chosen = choices.find(({ key }) => key === chosenKey) ?? choices.find(({ path }) => path === (chosenPath() ?? 'class'));
  const close = () => app.overlay.getState().close('startClass');
  const begin = (opensNotes: boolean) => {
    if (chosen?.path !== undefined) pathChoice.write(chosen.path);
    const name = beginClass(app, chosen?.lesson);
    if (!opensNotes || openNotes(name)) close();
    else setBlocked(notesUrl(name));
  };
  return (
    <Dialog title={messages.title} size="text" onClose={close}>
      <div className={styles.content}>
        <label>
          {messages.content}
          <select value={chosen?.key} onChange={({ target }) => setChosenKey(target.value)}>
            {Object.entries(groups)
              .filter(([, group]) => group.length > 0)
              .map(([label, group]) => (
                <optgroup key={label} label={label}>
                  {group.map(({ key, text }) => (
                    <option key={key} value={key}>
                      {text}
                    </option>
                  ))}
                </optgroup>
              ))}
          </select>
        </label>
        <p>{messages.intro}</p>
        <p>{messages.remoteKeys(keysOf('B') !== undefined)}</p>

        {blocked !== undefined && (
          <p role="alert">
            {messages.popupBlocked}{' '}
            <a href={blocked} target="_blank" rel="noreferrer" onClick={close}>
              {messages.notes}
            </a>
          </p>
        )}
      </div>
      <DialogActions>
        <Button onClick={() => begin(true)}>{messages.startWithNotes}</Button>
        <Button kind="primary" data-action="startClass" onClick={() => begin(false)}>
          {messages.start}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
