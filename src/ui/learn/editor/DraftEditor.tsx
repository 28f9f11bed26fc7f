/** One draft: its toolbar, its YAML, and whether it compiles and is stored. Every change is stored at once. */
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { Button } from '../../components/Button.tsx';
import { Icon } from '../../components/Icon.tsx';
import { Menu } from '../../components/popups/Menu.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { downloadBlob } from '../../core/files/downloadFile.ts';
import { safeFileName } from '../../persistence/importExport/runFile.ts';
import { findLesson } from '../../persistence/storedLessons.ts';
import { useMayEvict } from '../../persistence/useMayEvict.ts';
import { playOwnLesson } from '../lessons/ownLessons.ts';
import styles from './LessonEditor.module.css';
import { changeDraft, isStored, type LessonDraft } from './lessonDrafts.ts';
import type { EditorTools } from './loadEditorTools.ts';
import { endPreview, playWithErrors } from './playPreview.ts';
import { createPreview, type PreviewStatus } from './preview.ts';
import { insertionAt } from './stepLines.ts';
import type { CodeEditor } from './tools/codeEditor.ts';

interface DraftEditorProps {
  readonly tools: EditorTools;
  readonly initial: LessonDraft;
  /** The cursor's offset after a reload. Otherwise the draft opens at its first error, or at its start. */
  readonly cursor: number | undefined;
  /** How a lesson that was made from a run differs from it. */
  readonly remarks: readonly string[];
}

export function DraftEditor({ tools, initial, cursor, remarks }: DraftEditorProps) {
  const app = useApp();
  const texts = useMessages().lessonEditor;
  const host = useRef<HTMLDivElement>(null);
  const [editor, setEditor] = useState<CodeEditor>();
  const [draft, setDraft] = useState(initial);
  const [status, setStatus] = useState<PreviewStatus>('compiling');
  const mayEvict = useMayEvict(true);

  const mount = useEffectEvent((element: HTMLElement) => {
    let current = initial;
    function save(change: Partial<LessonDraft>): void {
      current = changeDraft(current, change);
      setDraft(current);
    }
    // A reload opens the editor with its props.
    const saveCursor = () =>
      app.overlay.getState().open('lessonEditor', { draftId: current.id, cursor: created.cursor(), remarks });
    const created = tools.createCodeEditor(element, {
      text: initial.text,
      cursor: cursor ?? 0,
      labels: texts,
      onChange() {
        save({ text: created.text() });
        saveCursor();
        preview.textChanged();
      },
      onCursorMove() {
        saveCursor();
        preview.cursorMoved();
      },
    });
    const preview = createPreview(created, {
      compile: tools.compileLesson,
      show: (lesson, step, hasErrors) =>
        void (hasErrors
          ? playWithErrors(app, lesson, step, current.lessonId)
          : playOwnLesson(app, lesson, { step, isPreview: true })),
      onStatus(next) {
        setStatus(next);
        if (typeof next === 'string') return;
        created.showProblems(next.problems);
        if (current === initial && cursor === undefined && next.problems[0]) created.goToLine(next.problems[0].line);
        const title = (next.lesson ?? next.preview)?.title[app.settings.getState().language];
        if (title !== undefined) save({ title, ...(next.lesson && { lessonId: next.lesson.id }) });
      },
    });
    setEditor(created);
    saveCursor();
    preview.textChanged();
    return () => {
      preview.cancel();
      created.destroy();
      endPreview(app);
    };
  });
  useEffect(() => (host.current === null ? undefined : mount(host.current)), []);

  const hasErrors = typeof status !== 'string' && status.lesson === undefined;
  const lesson = typeof status === 'string' ? undefined : (status.lesson ?? findLesson(draft.lessonId ?? ''));
  const snippets = Object.entries(texts.snippets).map(([id, { name, yaml }]) => ({
    id,
    text: name,
    chosen: undefined,
    choose: () => editor?.insert(insertionAt(editor.text(), editor.cursorLine(), yaml)),
  }));

  function saveYaml(): void {
    downloadBlob(
      `${safeFileName(draft.title).replace(/\.ya?ml$/i, '') || 'lesson'}.yaml`,
      new Blob([draft.text], { type: 'application/yaml' }),
    );
  }

  function play(): void {
    if (lesson === undefined) return;
    app.overlay.getState().close('lessonEditor');
    void playOwnLesson(app, lesson, { step: 0 });
  }

  return (
    <>
      <div className={styles.row}>
        <Menu
          name="insert"
          kind="plain"
          label={texts.insert}
          button={
            <>
              {texts.insert} <Icon name="down" />
            </>
          }
          choices={snippets}
        />
        <Button onClick={saveYaml}>{texts.saveYaml}</Button>
        <Button aria-disabled={!lesson} onClick={() => lesson && app.overlay.getState().open('shareLesson', { lesson, hasErrors })}>
          {texts.share}
        </Button>
        <Button aria-disabled={!lesson} onClick={play}>
          {texts.play}
        </Button>
      </div>
      <div ref={host} className={styles.code} data-code-editor />
      <div className={styles.status}>
        <div role="status" data-compiled={lesson !== undefined && !hasErrors}>
          <CompileStatus status={status} onGoToLine={(line) => editor?.goToLine(line)} />
          {hasErrors && <p>{lesson ? texts.usesLastGood : texts.noGoodVersion}</p>}
        </div>
        {draft.text === initial.text && remarks.map((remark) => <p key={remark}>{remark}</p>)}
        <p>{texts.keys}</p>
        {isStored(draft) ? (
          <p>{mayEvict ? texts.mayEvict : texts.stored}</p>
        ) : (
          <p className={styles.problem} role="alert">
            {texts.notStored}
          </p>
        )}
      </div>
    </>
  );
}

function CompileStatus({ status, onGoToLine }: { readonly status: PreviewStatus; readonly onGoToLine: (line: number) => void }) {
  const texts = useMessages().lessonEditor;
  if (typeof status === 'string') return texts[status];
  const [problem] = status.problems;
  if (status.refusal !== undefined) return <p className={styles.problem}>{texts.refusals[status.refusal]}</p>;
  if (problem === undefined) return texts.ready;
  return (
    <>
      <button type="button" className={styles.problem} onClick={() => onGoToLine(problem.line)}>
        {texts.problem(problem.line, problem.message)}
      </button>
      <p>{texts[status.preview ? 'playsWithErrors' : 'notUpdated'](status.problems.length)}</p>
    </>
  );
}
