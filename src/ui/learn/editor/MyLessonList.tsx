/** My lessons, in Learn and in the editor. A removed row stays with its Undo button, because a dialog would cover a toast. */
import { useState } from 'react';
import { Button } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement, useLanguage } from '../../core/hooks.ts';
import styles from './MyLessonList.module.css';
import { actionsOf, type MyLesson, myLessons, removeMyLesson, titleOf } from './myLessons.ts';

export function MyLessonList() {
  const [rows] = useState(myLessons);
  useArrangement(({ isPhone }) => isPhone); // it decides the actions
  return (
    <ul className={styles.list} aria-label={useMessages().catalog.mine.title}>
      {rows.map((row) => (
        <Row key={row.key} row={row} />
      ))}
    </ul>
  );
}

function Row({ row }: { readonly row: MyLesson }) {
  const app = useApp();
  const messages = useMessages();
  const texts = messages.catalog.mine;
  const language = useLanguage();
  const [removal, setRemoval] = useState<{ readonly undo: () => void }>();
  const title = titleOf(row, messages, language);
  const date = row.draft && new Date(row.draft.savedAt).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' });
  const removeLabel = removal ? messages.chrome.undo : texts.remove;
  /** Another tab may have edited it. */
  const latest = () => myLessons().find(({ key }) => key === row.key) ?? row;

  function run(action: string): void {
    app.overlay.getState().close('catalog');
    actionsOf(app, latest())
      .find(({ id }) => id === action)
      ?.run();
  }

  function toggleRemoval(): void {
    const { opened, open } = app.overlay.getState();
    // The editor behind the dialog would store its draft again.
    if (row.draft && opened.catalog && opened.lessonEditor) open('lessonEditor', {});
    removal?.undo();
    setRemoval(removal ? undefined : { undo: removeMyLesson(latest()) });
  }

  return (
    <li data-is-removed={removal !== undefined}>
      <p>
        <span>{title}</span>
        <small aria-live="polite">{removal ? texts.removed : [texts.kinds[row.kind], date].filter(Boolean).join(' · ')}</small>
      </p>
      <div>
        {removal === undefined &&
          actionsOf(app, row).map(({ id }) => (
            <Button key={id} aria-label={texts.action(texts[id], title)} onClick={() => run(id)}>
              {texts[id]}
            </Button>
          ))}
        <Button kind={removal ? undefined : 'quiet'} aria-label={texts.action(removeLabel, title)} onClick={toggleRemoval}>
          {removeLabel}
        </Button>
      </div>
    </li>
  );
}
