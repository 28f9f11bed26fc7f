/** The dialog that lists the lessons with the user's progress in each. */
import { useState } from 'react';
import { lessonWords } from '../../../i18n/index.ts';
import { LESSONS } from '../../../lessons/index.ts';
import { useHouse, useWords } from '../../core/appContext.tsx';
import controls from '../../components/controls.module.css';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogHead } from '../../components/DialogHeader.tsx';
import { useLanguage } from '../annotations/useLanguage.ts';
import { sayIn } from '../annotations/annotationHelpers.ts';
import { browserShelf } from '../../core/stores/settings.ts';
import { Glossed } from '../../components/glossary/GlossaryText.tsx';
import styles from './LessonListDialog.module.css';
import { openLesson } from './openLesson.ts';
import { readProgress } from './storedProgress.ts';

export function Lessons() {
  const all = useWords();
  const messages = lessonWords(all);
  const language = useLanguage();
  const app = useHouse();
  const [progress] = useState(() => readProgress(browserShelf()));
  const close = () => app.arrivals.getState().open(undefined);
  const open = (id: string, step: number) => {
    close();
    // Choosing a lesson here ends the tutorial.
    app.desk.setState({ tutorial: undefined });
    void openLesson(app, id, step);
  };
  const next = LESSONS.find(({ id }) => progress[id]?.isDone !== true);
  return (
    <Dialog labelledBy="lessons-title" size="text" onClose={close}>
      <DialogHead id="lessons-title" title={messages.list} close={messages.close} onClose={close} />
      {next === LESSONS[0] && (
        <p className={styles.lead}>
          <Glossed>{all.help.etcd}</Glossed>
        </p>
      )}
      <p className={styles.lead}>{messages.lead}</p>
      <ol className={styles.list}>
        {LESSONS.map(({ id, title, minutes }, i) => {
          const { step = 0, isDone = false, isMet = false } = progress[id] ?? {};
          const isBegun = !isDone && step > 0;
          const notes = [
            messages.minutes(minutes),
            isDone && messages.isDone,
            isMet && messages.isMet,
            isBegun && messages.isBegun,
          ];
          return (
            <li key={id}>
              <button
                type="button"
                className={styles.lesson}
                data-lesson={id}
                data-next={id === next?.id}
                onClick={() => open(id, isBegun ? step : 0)}
              >
                <b className={styles.number}>{i + 1}</b>
                <span className={styles.title}>{sayIn(language, title)}</span>
                <span className={styles.about}>{notes.filter(Boolean).join(' · ')}</span>
              </button>
              {isBegun && (
                <button type="button" className={styles.again} data-again={id} onClick={() => open(id, 0)}>
                  {messages.again}
                </button>
              )}
            </li>
          );
        })}
      </ol>
      <button
        type="button"
        className={controls.button}
        data-kind="quiet"
        data-action="class"
        onClick={() => app.arrivals.getState().open('class')}
      >
        {messages.inClass}
      </button>
    </Dialog>
  );
}
