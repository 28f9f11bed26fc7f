/** The ways to start a lesson, each of which adds a draft, and My lessons. */
import { useEffect, useMemo, useRef, useState } from 'react';
import { INTRO_ID, LESSONS } from '../../../lessons/index.ts';
import { Button } from '../../components/Button.tsx';
import { chooseFile } from '../../components/chooseFile.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useActivity, useLanguage, useOverlay } from '../../core/hooks.ts';
import { exportWholeRun } from '../../persistence/importExport/exportRun.ts';
import { beginOpenRequest } from '../../session/openRequests.ts';
import styles from './LessonEditor.module.css';
import { addDraft, randomId } from './lessonDrafts.ts';
import type { EditorTools } from './loadEditorTools.ts';
import { MyLessonList } from './MyLessonList.tsx';
import { myLessons } from './myLessons.ts';
import { openLessonFile } from './openLessonFile.ts';

type Start = (signal: AbortSignal) => Promise<{ readonly text: string; readonly remarks?: readonly string[] }>;

export function StartChoices({ tools }: { readonly tools: EditorTools }) {
  const app = useApp();
  const messages = useMessages();
  const texts = messages.lessonEditor;
  const language = useLanguage();
  const openLessonId = useActivity((activity) => (activity.type === 'lesson' ? activity.position?.id : undefined));
  const [original, setOriginal] = useState(LESSONS.find(({ id }) => id === openLessonId)?.id ?? INTRO_ID);
  const [status, setStatus] = useState('');
  // Learn has the same list, and may change it.
  const isLearnOpen = useOverlay(({ opened }) => 'catalog' in opened);
  const hasList = useMemo(() => !isLearnOpen && myLessons().length > 0, [isLearnOpen]);
  const request = useRef<AbortController>(undefined);
  useEffect(() => () => request.current?.abort(), []);

  async function start(write: Start): Promise<void> {
    request.current?.abort();
    request.current = new AbortController();
    const { signal } = request.current;
    setStatus(texts.compiling);
    try {
      const { text, remarks = [] } = await write(signal);
      if (!signal.aborted) app.overlay.getState().open('lessonEditor', { draftId: addDraft(text).id, remarks });
    } catch (error) {
      if (!signal.aborted) setStatus(texts.cannotStart(error instanceof Error ? error.message : String(error)));
    }
  }
  const fromExample: Start = async () => ({ text: tools.exampleLesson(randomId(), language) });
  const fromCopy: Start = async () => ({ text: await tools.copyOfLesson(original, randomId(), language) });
  const fromRun: Start = (signal) => {
    const { run } = app.runs.getState();
    return tools.lessonFromRun(exportWholeRun(run, app.sessions(run), messages), randomId(), language, signal);
  };
  const openFile = (file: File) => void openLessonFile(app, file, beginOpenRequest(app)).catch(app.actions.reportChunkError);

  return (
    <div className={styles.choices}>
      <div className={styles.starts}>
        <Button kind="primary" autoFocus onClick={() => start(fromExample)}>
          {texts.example}
        </Button>
        <p>{texts.exampleNote}</p>
        <Button onClick={() => start(fromCopy)}>{texts.copy}</Button>
        <select aria-label={texts.original} value={original} onChange={({ target }) => setOriginal(target.value)}>
          {LESSONS.map((lesson) => (
            <option key={lesson.id} value={lesson.id}>
              {lesson.title[language]}
            </option>
          ))}
        </select>
        <Button aria-disabled={openLessonId !== undefined} onClick={() => openLessonId === undefined && start(fromRun)}>
          {texts.fromRun}
        </Button>
        <p>{openLessonId === undefined ? texts.fromRunNote : texts.leaveLessonFirst}</p>
        <Button onClick={() => chooseFile(openFile)}>{texts.openFile}</Button>
        <p role="status">{status}</p>
      </div>
      {hasList && (
        <>
          <h3>{messages.catalog.mine.title}</h3>
          <MyLessonList />
        </>
      )}
    </div>
  );
}
