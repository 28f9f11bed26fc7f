/**
 * Opens a lesson's YAML file as a draft. It plays at once, unless it has a problem or the editor is open. It asks before it
 * replaces a lesson.
 */
import type { OwnLesson } from '../../../assignments/index.ts';
import { digestOf } from '../../../base/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import type { LocalizedText } from '../../core/stores/toasts.ts';
import { normalizeLesson, ownLessons } from '../../persistence/storedLessons.ts';
import { playOwnLesson } from '../lessons/ownLessons.ts';
import { addDraft, changeDraft, listDrafts } from './lessonDrafts.ts';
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
  const source = text.value;
  async function open(): Promise<void> {
    const draft = addDraft(source, file.name);
    const overlay = app.overlay.getState();
    if (lesson === undefined || 'lessonEditor' in overlay.opened) return overlay.open('lessonEditor', { draftId: draft.id });
    changeDraft(draft, { title: lesson.title[app.settings.getState().language], lessonId: lesson.id });
    await playOwnLesson(app, lesson);
  }
  const replaced = replacedBy(source, lesson ?? result.preview);
  if (replaced === undefined) return open();
  const title = replaced.own.title[app.settings.getState().language];
  const onReplace = () => void open().catch(app.actions.reportChunkError);
  app.overlay.getState().open('replaceLesson', { title, fileName: file.name, hasDraft: replaced.hasDraft, onReplace });
}

/** The teacher's other version of this lesson. A file with errors replaces it as soon as they are fixed. */
export function replacedBy(source: string, lesson: OwnLesson | undefined) {
  const drafts = listDrafts();
  const name = nameOf(source);
  const id =
    lesson?.id ?? drafts.find(({ text, lessonId }) => lessonId && name && nameOf(text) === name)?.lessonId ?? `own:${name}`;
  const own = ownLessons.all().find((each) => each.id === id);
  const draft = drafts.find(({ lessonId }) => lessonId === id);
  const isSame = draft ? draft.text === source : own && lesson && digestOf(own) === digestOf(normalizeLesson(lesson));
  return own === undefined || isSame ? undefined : { own, hasDraft: draft !== undefined };
}

/** The `id`, or else the title, of YAML that need not compile. */
function nameOf(source: string): string | undefined {
  return (/^id: *["']?([\w-]+)/m.exec(source) ?? /^title:\s*(.+)/m.exec(source))?.[1];
}
