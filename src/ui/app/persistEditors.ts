/** Keeps the lesson editor and a half-typed note open across a reload. The lesson editor writes its draft and cursor itself. */
import type { AppServices } from '../core/appContext.tsx';
import { canAnnotate, whenStarted } from '../core/stores/runs.ts';
import { WEB_STORAGE } from '../persistence/storage.ts';

/** @param resumed resolves when the page has its run and lesson again; undefined: it opens a link instead */
export async function persistEditors(app: AppServices, resumed: Promise<void> | undefined): Promise<void> {
  const { overlay, pageState, runs } = app;
  const { lessonEditor, noteDraft } = WEB_STORAGE;
  const editor = lessonEditor.read();
  const note = noteDraft.read();
  overlay.subscribe(({ opened }, before) => {
    if ('lessonEditor' in before.opened && !('lessonEditor' in opened)) lessonEditor.write(undefined);
  });
  pageState.subscribe(({ annotationDraft: draft, editedAnnotation }, before) => {
    if (draft === before.annotationDraft) return;
    const marks: readonly unknown[] = runs.getState().run.state().annotations.marks;
    noteDraft.write(draft && { draft, markIndex: marks.indexOf(editedAnnotation) });
  });
  if (resumed === undefined) {
    lessonEditor.write(undefined);
    noteDraft.write(undefined);
    return;
  }
  await resumed;
  if (editor !== undefined) overlay.getState().open('lessonEditor', editor);
  await whenStarted(runs.getState().run);
  if (note === undefined || !canAnnotate(runs.getState())) return;
  const { run } = runs.getState();
  run.pause();
  pageState.setState({ editedAnnotation: run.state().annotations.marks[note.markIndex] ?? 'new', annotationDraft: note.draft });
}
