/** Opens a lesson's YAML file as a draft. It plays at once, unless it has a problem or the editor is open. */
import type { AppServices } from '../../core/appContext.tsx';
import type { LocalizedText } from '../../core/stores/toasts.ts';
import { playOwnLesson } from '../lessons/ownLessons.ts';
import { addDraft, changeDraft } from './lessonDrafts.ts';
import { hasEditorTools, loadEditorTools } from './loadEditorTools.ts';

/** Bytes. No encoding makes a lesson within the compiler's limit larger, so such a file is not read. */
const MAX_FILE_SIZE = 2_100_000;

export async function openLessonFile(app: AppServices, file: File, signal: AbortSignal): Promise<void> {
  const refuse = (reason: LocalizedText) =>
    app.toasts.getState().show({ text: (messages) => `${file.name}: ${reason(messages)}`, undo: undefined, tone: 'refused' });
  if (!hasEditorTools()) return refuse(({ lessonEditor }) => lessonEditor.notInThisFile);
  if (file.size > MAX_FILE_SIZE) return refuse(({ lessonEditor }) => lessonEditor.refusals.size);
  const [tools, buffer] = await Promise.all([loadEditorTools(), file.arrayBuffer().catch(() => undefined)]);
  if (buffer === undefined) return refuse(({ snapshotRestore }) => snapshotRestore.unreadable);
  const text = tools.decodeLessonFile(new Uint8Array(buffer));
  if (!text.ok) return refuse(() => text.error);

  app.toasts.getState().show({ text: ({ lessonEditor }) => lessonEditor.compiling, undo: undefined, tone: 'done' });
  const result = await tools.compileLesson(text.value, signal).catch(() => undefined);
  if (signal.aborted) return;
  app.toasts.getState().dismissAction();
  if (result === undefined) return refuse(({ lessonEditor }) => lessonEditor.unavailable);
  const {
    lesson,
    problems: [problem],
    refusal,
  } = result;
  if (refusal !== undefined) return refuse(({ lessonEditor }) => lessonEditor.refusals[refusal]);
  if (problem !== undefined && app.arrangement.getState().isPhone)
    return refuse(({ lessonEditor }) => lessonEditor.problem(problem.line, problem.message));
  const draft = addDraft(text.value, file.name);
  const { opened, open } = app.overlay.getState();
  if (lesson === undefined || 'lessonEditor' in opened) return open('lessonEditor', { draftId: draft.id });
  changeDraft(draft, { title: lesson.title[app.settings.getState().language], lessonId: lesson.id });
  await playOwnLesson(app, lesson);
}
