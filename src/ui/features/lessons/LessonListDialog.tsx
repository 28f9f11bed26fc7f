/** The dialog that lists the lessons with the user's progress in each. */
import { useState } from 'react';
import { helpMessages, lessonMessages } from '../../../i18n/index.ts';
import { LESSONS } from '../../../lessons/index.ts';
import controls from '../../components/controls.module.css';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogHeader } from '../../components/DialogHeader.tsx';
import { GlossaryText } from '../../components/glossary/GlossaryText.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { localize } from '../annotations/annotationHelpers.ts';
import { useLanguage } from '../annotations/useLanguage.ts';
import { CopyLinkButton, usePageUrl } from './CopyLinkButton.tsx';
import styles from './LessonListDialog.module.css';
import { startLesson } from './openLesson.ts';
import { readProgress } from './storedProgress.ts';

export function LessonListDialog() {
  const all = useMessages();
  const messages = lessonMessages(all);
  const language = useLanguage();
  const app = useApp();
  const [progress] = useState(readProgress);
  const pageUrl = usePageUrl();
  const close = () => app.overlay.getState().close('lessons');
  const open = (id: string, step: number) => {
    close();
    void startLesson(app, id, step);
  };
  const next = LESSONS.find(({ id }) => progress[id]?.isDone !== true);
  return (
    <Dialog labelledBy="lessons-title" size="page" onClose={close}>
      <DialogHeader id="lessons-title" title={messages.list} close={messages.close} onClose={close} />
      {next === LESSONS[0] && (
        <p className={styles.lead}>
          <GlossaryText>{helpMessages(all).etcd}</GlossaryText>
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
                <span className={styles.title}>{localize(language, title)}</span>
                <span className={styles.about}>{notes.filter(Boolean).join(' · ')}</span>
              </button>
              <span className={styles.link}>
                <CopyLinkButton link={`${pageUrl}?lesson=${id}`} />
              </span>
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
        onClick={() => app.overlay.getState().open('startClass')}
      >
        {messages.inClass}
      </button>
    </Dialog>
  );
}
